/* Fuzzes a CMAP client with libFuzzer or AFL++. Each input selects key changes, with their values
 * and times, and faults such as delays, signals, errors and the death of corosync.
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
 * Link with `pkg-config --libs cmapsim-fuzz libcmap`. See docs/guides/fuzzing.md for a guide.
 *
 * The client runs in the fuzzer's process, in virtual time, with the real libcmap and a simulated
 * corosync. From cmapsim/test.h, a fuzz target can use CMAPSIM_CHECK, cmapsim_fail, cmapsim_get and
 * cmapsim_trace. Strings from cmapsim_get are valid until the next input. After cmapsim_fuzz
 * returns, cmapsim_trace returns the input's trace, or only its last part if it exceeded 64 MiB.
 */
#ifndef CMAPSIM_FUZZ_H
#define CMAPSIM_FUZZ_H

#include "test.h"

/* C++ compilers warn if an initialiser omits a field that has no default. */
#if defined(__cplusplus) && __cplusplus >= 201402L
#define CMAPSIM_ZERO = {}
#else
#define CMAPSIM_ZERO
#endif

#ifdef __cplusplus
extern "C" {
#endif

/* NOLINTBEGIN(modernize-redundant-void-arg): (void) has a meaning in C */

/* As the value of `faults`, this disables all faults. Inputs still change keys. */
#define CMAPSIM_NO_FAULTS 0x100
/* A flag for `faults`: allocations in the client's own code fail. Requires cmapsim-cc. */
#define CMAPSIM_ALLOCATIONS 0x200
/* A flag for `faults`: peers in the client's CPG groups send messages. Requires cmapsim-cc. */
#define CMAPSIM_MESSAGES 0x400

struct cmapsim_fuzz_target {
  /* The initial keys, which the fuzzer mutates: a NULL-terminated list of at most 10,000 strings.
   * Each has the form "NAME=VALUE", with a value as in cmapsim_set. Inputs also add other keys. */
  const char* const* keys CMAPSIM_ZERO;

  /* Called once per input to start the client, run it and clean up. Before it returns, it must
   * join its threads, close its connections and descriptors, and reset its global variables. With
   * cmapsim-cc, that cleanup is not necessary, because each input starts from fresh state. */
  void (*run)(void) CMAPSIM_ZERO;

  /* Optional. Checks the client's state, and makes `run` return. It is called in a separate thread
   * after the last key change and fault, once the client has had time to recover and all its
   * threads are waiting. No faults are injected from then on. It is not called if `run` returns
   * first.
   *
   * To wake the client's event loop, use a pipe, an eventfd, g_main_loop_quit or raise(SIGTERM).
   * qb_loop_stop does not wake a waiting loop, and cmap_finalize does not wake a thread that is
   * blocked in CS_DISPATCH_BLOCKING.
   *
   * If this is NULL, cmapsim kills corosync instead and does not restart it, so a client that
   * reconnects forever needs this function. */
  void (*settled)(void) CMAPSIM_ZERO;

  /* The kinds of faults to inject: CMAPSIM_DELAYS, CMAPSIM_SIGNALS, CMAPSIM_ERRORS and the flags
   * above, combined with |. The errors include the death of corosync. 0 means all available kinds.
   * The environment variable CMAPSIM_FUZZ_FAULTS can remove kinds, but cannot add any. */
  unsigned faults CMAPSIM_ZERO;

  /* The longest time that the client needs to notice a lost connection and reconnect, such as
   * 30 * CMAPSIM_SECOND. The maximum is one day, and 0 means 10 s. cmapsim waits 5 s longer than
   * this before it calls `settled`. */
  int64_t reconnect_ns CMAPSIM_ZERO;
};

/* Runs the client with the key changes and faults that the input describes, and returns 0. On a
 * finding, it prints the end of the trace and the plan, and aborts. It exits with status 2 if the
 * target is invalid, or if the client makes an unsupported call. */
int cmapsim_fuzz(const uint8_t* data, size_t size, const struct cmapsim_fuzz_target* target);

/* A whole program that is built with cmapsim-cc may define this function to check its state, like
 * `settled` of a fuzz target. cmapsim sends SIGTERM after it has returned. */
__attribute__((visibility("default"))) void cmapsim_settled(void);

/* An input's header specifies its format, and cmapsim's mutator always writes a header. An input
 * without one has format 1, unless you define CMAPSIM_FUZZ_FORMAT as 2 before you include this
 * file. */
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
