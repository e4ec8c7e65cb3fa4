/* What libcmapsim_fuzz_host.so offers to the part that is linked into a fuzz target
 * (testing/fuzz.c). The number in a name changes with the layout of its arguments. */
#ifndef CMAPSIM_FUZZ_HOST_H
#define CMAPSIM_FUZZ_HOST_H

#include "testing/include/cmapsim/fuzz.h"

#ifdef __cplusplus
extern "C" {
#endif

/* Runs the client once, with the plan that this input of the fuzzer encodes. An input without a
 * header has format 1. */
void cmapsim_fuzz_input_1(const uint8_t* data, size_t size,
                          const struct cmapsim_fuzz_target* target);
/* The same, but an input without a header has format 2. */
void cmapsim_fuzz_input_2(const uint8_t* data, size_t size,
                          const struct cmapsim_fuzz_target* target);
/* LLVMFuzzerCustomMutator, which gets LLVMFuzzerMutate. */
size_t cmapsim_fuzz_mutate_1(uint8_t* data, size_t size, size_t most, unsigned seed,
                             size_t (*mutate_bytes)(uint8_t*, size_t, size_t));
/* Prints the finding, the trace and the plan before a sanitizer ends the process. From now on this
 * thread's calls bypass the virtual host. */
void cmapsim_fuzz_report_1(const char* finding);
/* Gets all that a sanitizer prints. */
void cmapsim_fuzz_printed_1(const char* text);
/* Prints a sanitizer's SUMMARY line. `save_input` is libFuzzer's death callback, or NULL. */
void cmapsim_fuzz_summary_1(const char* line, void (*save_input)(void));
/* cmapsim_fail, with the kind of finding for the SUMMARY line. */
__attribute__((noreturn)) void cmapsim_fuzz_fail_1(const char* kind, const char* file, int line,
                                                   const char* message);
/* Says what the inputs have tested, and exits with the status 2 if that is nothing. */
void cmapsim_fuzz_conclude_1(void);
/* Exits with the status 2 if no input has connected. */
void cmapsim_fuzz_conclude_files_1(void);
/* Calls `function(a, b, c)` of a sanitizer so that its C library calls bypass the virtual host. */
void cmapsim_fuzz_outside_1(void (*function)(void*, void*, void*), void* a, void* b, void* c);

/* What cmapsim-cc links into each program (testing/cc/start.c). */
struct cmapsim_program_1 {
  /* Where the variables of the sanitizer, the fuzzer and a profile begin and end. */
  char* kept[3][2];
  /* Where the code that writes a profile begins and ends. */
  char* profiler[2];
  /* The hand-written fuzz target, or NULL if the program has a main. */
  int (*target)(const uint8_t* data, size_t size);
  int (*run_driver)(int* argc, char*** argv, int (*run)(const uint8_t* data, size_t size));
};
/* Call these before all constructors, before those of the program's own code, and in place of main. */
void cmapsim_fuzz_load_1(const struct cmapsim_program_1* program);
void cmapsim_fuzz_construct_1(void);
int cmapsim_fuzz_main_1(int (*program_main)(int, char**, char**), int argc, char** argv);

#ifdef __cplusplus
}
#endif

#endif /* CMAPSIM_FUZZ_HOST_H */
