/* The library that test programs are linked with: it starts them again under `cmapsim run`, and
 * passes each call on to the host that is preloaded there (host_table.h).
 *
 * It is in C and needs nothing but the C library, so that any project can link it. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/world/nesting/nesting.h"
#include "testing/sanitizer_hook.h"
#include "testing/unit/host_table.h"

/* `cmapsim run` knows test programs by this section (conformance/programs/runner/program_kind.cc). */
__attribute__((section(".cmapsim.tests"), used)) static const char g_mark[] = "1";

static const struct cmapsim_host* g_host;
static void (*g_on_wrong_use)(const char* message);
static bool g_has_failure; /* the running body has reported one */
static bool g_has_skip;    /* likewise */
static bool g_was_skipped; /* GoogleTest's test, before the body */
static bool g_collects_gtest_result;

static int is_program(const char* path) { return access(path, X_OK) == 0; }

/* Finds the command among a test's runfiles. Its path there depends on the name of cmapsim's
 * repository, so a rule writes it into a file (tools/bazel/for_user.bzl). */
static int find_in_runfiles(const char* directory, const char* behind, char* path, size_t size) {
  if (directory == NULL || directory[0] == '\0') return 0;
  snprintf(path, size, "%s%s/cmapsim.path", directory, behind);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return 0;
  char place[NAME_MAX + sizeof "/tools/cmapsim"] = "";
  const ssize_t got = read(fd, place, sizeof place - 1);
  close(fd);
  const int length = snprintf(path, size, "%s%s/%s", directory, behind, place);
  return got > 0 && length > 0 && (size_t)length < size && is_program(path);
}

static const char* find_command(const char* self, char* path, size_t size) {
  const char* named = getenv("CMAPSIM");
  if (named != NULL && named[0] != '\0') return named;
  if (find_in_runfiles(getenv("RUNFILES_DIR"), "", path, size) ||
      find_in_runfiles(getenv("TEST_SRCDIR"), "", path, size) ||
      find_in_runfiles(self, ".runfiles", path, size)) {
    return path;
  }
  return "cmapsim"; /* in PATH */
}

/* A debugger loses its breakpoints when the process executes another program. So with
 * CMAPSIM_NO_FORK only a child goes through `cmapsim run`. It writes the environment that it gets
 * there into the descriptor that this variable names, and the parent executes itself with that. */
static const char g_environment_fd[] = "CMAPSIM_ENVIRONMENT_FD";

static void pass_environment_to_parent(void) {
  const char* const named = getenv(g_environment_fd);
  if (named == NULL) return;
  const int fd = atoi(named);
  unsetenv(g_environment_fd);
  for (char** each = environ; *each != NULL; ++each) {
    if (write(fd, *each, strlen(*each) + 1) < 0) _exit(2);
  }
  _exit(0);
}

/* As `cmapsim run` does for a test program. */
static void reset_signals(void) {
  for (int number = 1; number < NSIG; ++number) signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, NULL);
}

/* `arguments` are those of `cmapsim run`. Returns only after an error, with errno set. */
static void exec_with_environment_of(char** arguments, char** program) {
  const int fd = memfd_create("cmapsim-environment", 0);
  if (fd < 0) return;
  char number[16];
  snprintf(number, sizeof number, "%d", fd);
  setenv(g_environment_fd, number, 1);
  pid_t child = 0;
  errno = posix_spawnp(&child, arguments[0], NULL, NULL, arguments, environ);
  if (errno != 0) return;
  TEMP_FAILURE_RETRY(waitpid(child, NULL, 0));
  struct stat status;
  if (fstat(fd, &status) != 0) return;
  const size_t size = (size_t)status.st_size;
  if (size == 0) _exit(2); /* the child has said why */
  char* const text = mmap(NULL, size, PROT_READ, MAP_PRIVATE, fd, 0);
  char** const variables = calloc(size + 1, sizeof *variables);
  close(fd);
  if (text != MAP_FAILED && variables != NULL) {
    for (size_t at = 0, n = 0; at < size; at += strlen(text + at) + 1) variables[n++] = text + at;
    reset_signals();
    execve(program[0], program, variables);
  }
  free(variables);
}

static void reexec_under_cmapsim(int argc, char** argv) {
  char self[PATH_MAX];
  char path[PATH_MAX];
  const ssize_t length = readlink("/proc/self/exe", self, sizeof self - 1);
  if (length <= 0) return;
  self[length] = '\0';
  /* Use argv[0] if it is a path: frameworks print it and look for files beside it. */
  const char* program =
      argc > 0 && strchr(argv[0], '/') != NULL && is_program(argv[0]) ? argv[0] : self;
  const char* command = find_command(self, path, sizeof path);
  char** arguments = calloc((size_t)argc + 6, sizeof *arguments);
  if (arguments == NULL) return;
  int n = 0;
  arguments[n++] = (char*)command;
  arguments[n++] = (char*)"run";
  arguments[n++] = (char*)"--env=CMAPSIM_TESTS=1"; /* this library may be in another file */
  arguments[n++] = (char*)"--";
  char** const own_arguments = arguments + n;
  arguments[n++] = (char*)program;
  for (int i = 1; i < argc; ++i) arguments[n++] = argv[i];
  if (getenv("CMAPSIM_NO_FORK") != NULL) {
    exec_with_environment_of(arguments, own_arguments);
  } else {
    execvp(command, arguments);
  }
  fprintf(stderr,
          "cmapsim: these tests need the cmapsim command, but %s cannot be started: %s; install "
          "cmapsim, or set the environment variable CMAPSIM to its path\n",
          command, strerror(errno));
  _exit(2);
}

/* GoogleTest takes any early end of a death test's process for the expected death. So this writes
 * "L" (lived) to the pipe whose descriptor ends the flag, to report that the statement has not
 * died. */
static void refuse_death_test(int argc, char** argv) {
  static const char flag[] = "--gtest_internal_run_death_test=";
  for (int i = 1; i < argc; ++i) {
    if (strncmp(argv[i], flag, sizeof flag - 1) != 0 || strchr(argv[i], '|') == NULL) continue;
    fputs(
        "cmapsim: the death test was not run, because the test selects the \"threadsafe\" death "
        "test style; include <cmapsim/gtest.hpp>, which switches to the \"fast\" style\n",
        stderr);
    dprintf(atoi(strrchr(argv[i], '|') + 1), "L");
    _exit(2);
  }
}

/* A test program cannot run inside a world. If the world has preloaded its library, as it does for
 * most programs, that library ends the world. Otherwise the program can only refuse to run. */
static void leave_world(void) {
  void (*const end_world)(void) =
      (void (*)(void))dlsym(RTLD_DEFAULT, "cmapsim_end_world_for_tests");
  if (end_world != NULL) end_world();
  fputs("cmapsim: " CMAPSIM_TESTS_IN_WORLD "\n", stderr);
  _exit(2);
}

/* NOLINTBEGIN(bugprone-reserved-identifier): the sanitizers choose the names. Name none of their
 * init functions here, because cmapsim recognises a sanitized program by those. */
__attribute__((weak)) int __sanitizer_install_malloc_and_free_hooks(
    void (*on_allocation)(const volatile void*, size_t), void (*on_free)(const volatile void*));
__attribute__((weak)) int __lsan_do_recoverable_leak_check(void);
__attribute__((weak)) void __lsan_ignore_object(const void* block);
__attribute__((weak)) void __tsan_acquire(void* address);
__attribute__((weak)) void __tsan_release(void* address);
__attribute__((weak)) const char* __tsan_default_options(void);
__attribute__((weak)) void __msan_unpoison(const volatile void* address, size_t size);
/* NOLINTEND(bugprone-reserved-identifier) */

bool gtest_is_death_test(void) __asm__("_ZN7testing8internal16InDeathTestChildEv")
    __attribute__((weak));

static void exit_process(int status) { _exit(status); }

static struct cmapsim_program g_program = {
    .exit = exit_process,
    .install_hooks = __sanitizer_install_malloc_and_free_hooks,
    .lsan_check = __lsan_do_recoverable_leak_check,
    .lsan_ignore = __lsan_ignore_object,
    .tsan_acquire = __tsan_acquire,
    .tsan_release = __tsan_release,
    .tsan_default_options = __tsan_default_options,
    .is_death_test = gtest_is_death_test,
};

/* The constructors of shared libraries allocate before the host can watch that. Their blocks must
 * not count as the leaks of a test (unit/leaks/leaked_memory.h).
 * NOLINTNEXTLINE(bugprone-reserved-identifier): the sanitizers choose the name */
__attribute__((visibility("default"))) void __sanitizer_malloc_hook(const volatile void* block,
                                                                    size_t size) {
  (void)size;
  if (g_host == NULL && __lsan_ignore_object != NULL) __lsan_ignore_object((const void*)block);
}

/* cmapsim/rapidcheck.hpp defines it. */
__attribute__((weak)) extern char cmapsim_has_properties;

/* Before main, and before constructors of C++: those without a priority come later. */
__attribute__((constructor(101))) static void begin(int argc, char** argv) {
  if (__msan_unpoison != NULL) {
    fputs(
        "cmapsim: MemorySanitizer is not supported in tests, because it would need instrumented "
        "builds of cmapsim, libcmap and libqb\n",
        stderr);
    _exit(2);
  }
  g_host = (const struct cmapsim_host*)dlsym(RTLD_DEFAULT, CMAPSIM_HOST_SYMBOL);
  if (g_host == NULL) {
    const bool is_under_command = getenv("CMAPSIM_TESTS") != NULL;
    if (is_under_command) refuse_death_test(argc, argv);
    if (cmapsim_is_in_world()) leave_world();
    if (!is_under_command) reexec_under_cmapsim(argc, argv);
  }
  if (g_host == NULL || g_host->version != CMAPSIM_HOST_VERSION) {
    fputs(
        "cmapsim: this program was linked with an incompatible version of libcmapsim_test; relink "
        "it with the library that was installed with the cmapsim command\n",
        stderr);
    _exit(2);
  }
  pass_environment_to_parent();
  g_program.argv = argv;
  cmapsim_on_sanitizer_output = (void (*)(const char*))dlsym(RTLD_DEFAULT, CMAPSIM_SANITIZER_SYMBOL);
  g_host->prepare_sanitizers(&g_program);
  if (&cmapsim_has_properties != NULL) g_host->prepare_cases(argv);
  /* Keeps the section through --gc-sections. */
  __asm__ volatile("" : : "r"(g_mark));
}

/* Members of testing::Test. They are null unless the program contains GoogleTest. */
bool gtest_has_fatal(void) __asm__("_ZN7testing4Test15HasFatalFailureEv") __attribute__((weak));
bool gtest_has_other(void) __asm__("_ZN7testing4Test18HasNonfatalFailureEv") __attribute__((weak));
bool gtest_is_skipped(void) __asm__("_ZN7testing4Test9IsSkippedEv") __attribute__((weak));

/* Null without GoogleMock. */
bool gmock_verify(void* mock) __asm__("_ZN7testing4Mock26VerifyAndClearExpectationsEPv")
    __attribute__((weak));

static bool can_verify_mocks(void) {
  return gmock_verify != NULL && gtest_is_skipped != NULL;
}

struct call {
  void (*body)(void* context);
  void* context;
};

/* GoogleTest's failures stay in the body's process if no source has its adapter
 * (cmapsim/gtest_adapter.hpp). They must still fail the body. */
static void collect_gtest_result(void) {
  if (!g_host->in_body()) return; /* at the exit of a program with CMAPSIM_NO_FORK */
  const bool has_failed = gtest_has_fatal() || gtest_has_other();
  const bool skips = !g_was_skipped && gtest_is_skipped != NULL && gtest_is_skipped();
  if (g_has_failure || (!has_failed && (g_has_skip || !skips))) return;
  cmapsim_note(CMAPSIM_NOTE_GOOGLETEST, "!", 1);
  const enum cmapsim_kind failure = gtest_has_fatal() ? CMAPSIM_FATAL : CMAPSIM_FAILED;
  g_host->report(
      has_failed ? failure : CMAPSIM_SKIPPED, "", 0,
      has_failed ? "A GoogleTest assertion failed in the test body; its message was printed above."
                 : "The test was skipped.");
}

static void call_and_collect_gtest_result(void* given) {
  const struct call* call = given;
  g_was_skipped = gtest_is_skipped != NULL && gtest_is_skipped();
  g_has_failure = g_has_skip = false;
  g_collects_gtest_result = true;
  if (can_verify_mocks()) {
    g_host->call_with_mocks(call->body, call->context);
  } else {
    call->body(call->context);
  }
  collect_gtest_result();
}

static const struct cmapsim_result* run_with(__typeof__(&cmapsim_run) run, const char* name,
                                             void (*body)(void* context), void* context) {
  if (gtest_has_fatal == NULL || gtest_has_fatal() || gtest_has_other()) {
    return run(name, body, context);
  }
  if (can_verify_mocks()) g_host->find_mocks(gmock_verify);
  struct call call = {body, context};
  return run(name, call_and_collect_gtest_result, &call);
}

const struct cmapsim_result* cmapsim_run(const char* name, void (*body)(void* context),
                                         void* context) {
  return run_with(g_host->run, name, body, context);
}

void cmapsim_on_wrong_use(void (*handler)(const char* message)) { g_on_wrong_use = handler; }

/* The host, for a function that works only in a body. */
static const struct cmapsim_host* host_requiring_body(const char* function) {
  static char message[512];
  if (g_host->in_body()) return g_host;
  snprintf(message, sizeof message,
           "%s can be called only inside a cmapsim test; use CMAPSIM_TEST instead of TEST "
           "(likewise CMAPSIM_TEST_F and CMAPSIM_TEST_P), CMAPSIM_START_TEST with Check, "
           "cmapsim_unit_test with cmocka, or cmapsim_run",
           function);
  if (g_on_wrong_use != NULL) g_on_wrong_use(message);
  fprintf(stderr, "cmapsim: %s\n", message);
  abort();
}

void cmapsim_fail(const char* file, int line, const char* message) {
  host_requiring_body(__func__)->fail(file, line, message);
  __builtin_unreachable();
}
void cmapsim_report(enum cmapsim_kind kind, const char* file, int line, const char* message) {
  host_requiring_body(__func__)->report(kind, file, line, message);
  if (kind == CMAPSIM_SKIPPED) {
    g_has_skip = true;
  } else {
    g_has_failure = true;
  }
}
void cmapsim_set(const char* key, const char* value) {
  host_requiring_body(__func__)->set(key, value);
}
void cmapsim_set_string(const char* key, const char* text) {
  host_requiring_body(__func__)->set_string(key, text);
}
void cmapsim_delete(const char* key) { host_requiring_body(__func__)->delete_key(key); }
const char* cmapsim_get(const char* key) { return host_requiring_body(__func__)->get(key); }
void cmapsim_kill(void) { host_requiring_body(__func__)->kill(); }
void cmapsim_start(void) { host_requiring_body(__func__)->start(); }
void cmapsim_stop(void) { host_requiring_body(__func__)->stop(); }
void cmapsim_continue(void) { host_requiring_body(__func__)->continue_service(); }
void cmapsim_inject(const char* fault, int64_t nth) {
  host_requiring_body(__func__)->inject(fault, nth);
}
int64_t cmapsim_now(void) { return host_requiring_body(__func__)->now(); }
void cmapsim_advance(int64_t duration_ns) { host_requiring_body(__func__)->advance(duration_ns); }
void cmapsim_after(int64_t delay_ns, void (*function)(void* context), void* context) {
  host_requiring_body(__func__)->after(delay_ns, function, context);
}
void cmapsim_load_plan(const char* path) { host_requiring_body(__func__)->load_plan(path); }
void cmapsim_use_plan(const char* plan) { host_requiring_body(__func__)->use_plan(plan); }
const char* cmapsim_trace(void) { return host_requiring_body(__func__)->trace(); }
void cmapsim_allow_leaks(void) { host_requiring_body(__func__)->allow_leaks_of(CMAPSIM_LEAK_ALL); }
void cmapsim_allow_leaks_of(int kinds) { host_requiring_body(__func__)->allow_leaks_of(kinds); }
void cmapsim_allow_exit(int status) {
  host_requiring_body(__func__)->allow_exit(status);
  if (g_collects_gtest_result) atexit(collect_gtest_result);
}

enum cmapsim_service_state cmapsim_state(void) {
  return host_requiring_body(__func__)->state();
}
const struct cmapsim_fault_row* cmapsim_fair_fault(size_t index) {
  return g_host->fair_fault(index);
}
const struct cmapsim_result* cmapsim_run_case(const char* name, void (*body)(void* context),
                                              void* context) {
  return run_with(g_host->run_case, name, body, context);
}
const struct cmapsim_result* cmapsim_run_case_in_world(const char* name,
                                                       void (*body)(void* context), void* context) {
  return run_with(g_host->run_case_in_world, name, body, context);
}
const struct cmapsim_result* cmapsim_run_case_after_hang(const char* name,
                                                         void (*body)(void* context), void* context) {
  return run_with(g_host->run_case_after_hang, name, body, context);
}
void cmapsim_inject_now(const char* fault) {
  host_requiring_body(__func__)->inject_now(fault);
}
void cmapsim_allow_unreached_faults(void) {
  host_requiring_body(__func__)->allow_unreached_faults();
}
void cmapsim_end(void) {
  host_requiring_body(__func__)->end();
  __builtin_unreachable();
}
void cmapsim_note(enum cmapsim_topic topic, const char* text, size_t size) {
  host_requiring_body(__func__)->note(topic, text, size);
}
const char* cmapsim_noted(enum cmapsim_topic topic, size_t* size) {
  return g_host->noted(topic, size);
}
void cmapsim_count_calls(int counts) { host_requiring_body(__func__)->count_calls(counts); }
void cmapsim_fail_call(const char* function, const char* key, int64_t nth, int error) {
  host_requiring_body(__func__)->fail_call(function, key, nth, error);
}
void cmapsim_delay_call(const char* function, const char* key, int64_t nth, int64_t delay_ns) {
  host_requiring_body(__func__)->delay_call(function, key, nth, delay_ns);
}
void cmapsim_signal_call(const char* function, const char* key, int64_t nth, int signal) {
  host_requiring_body(__func__)->signal_call(function, key, nth, signal);
}
const void* cmapsim_get_as(const char* key, const char* type, size_t* size) {
  return host_requiring_body(__func__)->get_as(key, type, size);
}
void cmapsim_reload(const struct cmapsim_setting* settings, size_t count) {
  host_requiring_body(__func__)->reload(settings, count);
}
void cmapsim_join_node(uint32_t node, const char* address) {
  host_requiring_body(__func__)->join_node(node, address);
}
void cmapsim_leave_node(uint32_t node) {
  host_requiring_body(__func__)->leave_node(node);
}
void cmapsim_use_cluster(uint32_t nodes, uint32_t local_node) {
  host_requiring_body(__func__)->use_cluster(nodes, local_node);
}
void cmapsim_load_config(const char* path, uint32_t local_node) {
  host_requiring_body(__func__)->load_config(path, local_node);
}
void cmapsim_leave_nodes(const uint32_t* nodes, size_t count) {
  host_requiring_body(__func__)->leave_nodes(nodes, count);
}
void cmapsim_restart_node(uint32_t node) { host_requiring_body(__func__)->restart_node(node); }
void cmapsim_partition(const uint32_t* nodes, size_t count) {
  host_requiring_body(__func__)->partition(nodes, count);
}
void cmapsim_heal(void) { host_requiring_body(__func__)->heal(); }
const uint32_t* cmapsim_members(size_t* count) {
  return host_requiring_body(__func__)->members(count);
}
int cmapsim_peer_join(uint32_t node, const char* group, size_t group_size) {
  return host_requiring_body(__func__)->peer_join(node, group, group_size);
}
void cmapsim_peer_send(int peer, const void* data, size_t size) {
  host_requiring_body(__func__)->peer_send(peer, data, size);
}
void cmapsim_peer_leave(int peer) { host_requiring_body(__func__)->peer_leave(peer); }
const struct cmapsim_message* cmapsim_peer_received(int peer, size_t* count) {
  return host_requiring_body(__func__)->peer_received(peer, count);
}
int cmapsim_is_real_corosync(void) {
  return g_host->is_real_corosync();
}

/* The program's own references to corosync's libraries resolve as these do, whichever library
 * interposes them. They are weak, because a test program need not link those libraries. */
#define WRAPPED(name, ...) __attribute__((weak)) void name(void);
#include "sim/runtime/functions/functions.inc"

const char* cmapsim_function_name(void (*function)(void)) {
  if (function == NULL) return NULL;
#define WRAPPED(name, ...) \
  if (function == name) return #name;
#include "sim/runtime/functions/functions.inc"
  return NULL;
}
