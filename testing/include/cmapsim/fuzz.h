/* Fuzzes a client of CMAP with libFuzzer or AFL++. The fuzzer's bytes choose the changes of keys,
 * their values and times, and the delays, signals, errors and deaths of the service.
 *
 *   #include <cmapsim/fuzz.h>
 *
 *   static const char *const keys[] = {"app.a=uint32:1", "app.name=string:\"x\"", NULL};
 *
 *   int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
 *     static const struct cmapsim_fuzz_target target = {.keys = keys, .run = run};
 *     return cmapsim_fuzz(data, size, &target);
 *   }
 *
 * Link with `pkg-config --libs cmapsim-fuzz libcmap`. docs/guides/fuzzing.md is the guide.
 *
 * The client runs in this process and in virtual time, with the genuine libcmap and a simulated
 * service. Of cmapsim/test.h, a fuzz target has CMAPSIM_CHECK, cmapsim_fail, cmapsim_get and
 * cmapsim_trace. The texts of cmapsim_get are valid until the next input. After cmapsim_fuzz has
 * returned, cmapsim_trace gives that input's trace, or its end if it was longer than 64 MiB.
 */
#ifndef CMAPSIM_FUZZ_H
#define CMAPSIM_FUZZ_H

#include "test.h"

/* C++ compilers warn about a field that has no default and is left out. */
#if defined(__cplusplus) && __cplusplus >= 201402L
#define CMAPSIM_ZERO = {}
#else
#define CMAPSIM_ZERO
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* NOLINTBEGIN(modernize-redundant-void-arg): (void) has a meaning in C */

/* As `faults`: keys change, and nothing else happens. */
#define CMAPSIM_NO_FAULTS 0x100
/* Among `faults`: allocations of the client's own code fail. This needs cmapsim-cc. */
#define CMAPSIM_ALLOCATIONS 0x200
/* Among `faults`: other members of the client's CPG groups send messages. This needs cmapsim-cc. */
#define CMAPSIM_MESSAGES 0x400

struct cmapsim_fuzz_target {
  /* The keys that the service begins with and that inputs change, each as "NAME=VALUE" with a value
   * as in cmapsim_set. NULL ends the list, of at most 10,000. Inputs also add keys of their own. */
  const char* const* keys CMAPSIM_ZERO;

  /* The client's whole life. When it returns, it must have ended its threads, closed its
   * connections and descriptors, and reset its global variables. */
  void (*run)(void) CMAPSIM_ZERO;

  /* Optional. It is called on a thread of its own, when the input's plan is over, the service has
   * been well for a quiet time, and all threads of the client wait. It checks what it likes, and
   * makes `run` return. It is not called if `run` returns first. Without it the service dies for
   * good at that time, so a client that reconnects for ever needs one. */
  void (*settled)(void) CMAPSIM_ZERO;

  /* The kinds of faults: CMAPSIM_DELAYS, CMAPSIM_SIGNALS and CMAPSIM_ERRORS, joined with |. The
   * errors include the death of the service. 0 means all kinds. */
  unsigned faults CMAPSIM_ZERO;

  /* The longest time that the client takes to notice a lost connection and to connect again, such
   * as 30 * CMAPSIM_SECOND, and at most a day. 0 means 10 s. The quiet time is 5 s longer. */
  int64_t reconnect_ns CMAPSIM_ZERO;
};

/* Runs the client with the plan that the bytes describe, and returns 0. At a finding it prints the
 * end of the trace and the plan, and aborts. It exits with the status 2 if the target is wrong, or
 * if the client makes a call that is neither simulated nor harmless. */
int cmapsim_fuzz(const uint8_t* data, size_t size, const struct cmapsim_fuzz_target* target);

/* The header of an input names its format, and cmapsim's mutator always writes one. An input without
 * a header has format 1, unless CMAPSIM_FUZZ_FORMAT is 2. */
int cmapsim_fuzz_format_2(const uint8_t* data, size_t size,
                          const struct cmapsim_fuzz_target* target);
#if defined(CMAPSIM_FUZZ_FORMAT) && CMAPSIM_FUZZ_FORMAT + 0 == 2
#define cmapsim_fuzz cmapsim_fuzz_format_2
#elif defined(CMAPSIM_FUZZ_FORMAT) && CMAPSIM_FUZZ_FORMAT + 0 != 1
#error "CMAPSIM_FUZZ_FORMAT must be 1 or 2"
#endif

/* NOLINTEND(modernize-redundant-void-arg) */

#ifdef __cplusplus
}
#endif

#undef CMAPSIM_ZERO

#endif /* CMAPSIM_FUZZ_H */
