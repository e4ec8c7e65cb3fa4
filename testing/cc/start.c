/* What cmapsim-cc links into each program, behind the fuzzer and before the program's own code. */
#include "testing/fuzz/engine/host.h"

/* NOLINTBEGIN(bugprone-reserved-identifier): the linker and the sanitizer choose the names */
int __real_main(int argc, char** argv, char** variables);
int LLVMFuzzerRunDriver(int* argc, char*** argv, int (*run)(const uint8_t*, size_t));
__attribute__((weak)) int cmapsim_hand_written(const uint8_t* data, size_t size);
extern char cmapsim_kept_data[], cmapsim_kept_data_end[], cmapsim_kept_bss[],
    cmapsim_kept_bss_end[];
extern char cmapsim_profiler[], cmapsim_profiler_end[];
extern __attribute__((weak)) char __start___llvm_prf_cnts[], __stop___llvm_prf_cnts[];

static void load(void) {
  static const struct cmapsim_program_1 program = {
      {{cmapsim_kept_data, cmapsim_kept_data_end},
       {cmapsim_kept_bss, cmapsim_kept_bss_end},
       {__start___llvm_prf_cnts, __stop___llvm_prf_cnts}},
      {cmapsim_profiler, cmapsim_profiler_end},
      cmapsim_hand_written,
      LLVMFuzzerRunDriver};
  cmapsim_fuzz_load_1(&program);
}
__attribute__((used, section(".preinit_array"))) static void (*const g_load)(void) = load;

__attribute__((constructor)) static void construct(void) { cmapsim_fuzz_construct_1(); }

int __wrap_main(int argc, char** argv) { return cmapsim_fuzz_main_1(__real_main, argc, argv); }

/* LeakSanitizer is off, because memory that a program holds at its end is no finding, and must not
 * fail a test of `configure`. The sanitizer must not track thread-local blocks either, because its
 * list of them would be lost with each input. */
const char* __lsan_default_options(void) { return "detect_leaks=0:intercept_tls_get_addr=0"; }
/* NOLINTEND(bugprone-reserved-identifier) */
