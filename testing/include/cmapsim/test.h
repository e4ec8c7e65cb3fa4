/* Tests of programs and libraries that use CMAP, each with a simulated corosync of its own.
 *
 *   static void follows_the_target(void *unused) {        // one test's body
 *     struct thermostat t;
 *     cmapsim_set("room.target", "uint32:21");            // the service has this key
 *     CMAPSIM_CHECK(thermostat_open(&t) == 0);            // the code under test, unmodified
 *     cmapsim_after(CMAPSIM_HOUR, change_target, NULL);   // while the code waits
 *     CMAPSIM_CHECK(thermostat_wait(&t) == 18);           // an hour later, in a millisecond
 *     thermostat_close(&t);
 *   }
 *
 *   int main(void) {
 *     const struct cmapsim_result *result = cmapsim_run("follows_the_target", follows_the_target, NULL);
 *     if (!result->passed) fprintf(stderr, "%s\n", result->message);
 *     return !result->passed;
 *   }
 *
 * Link with -lcmapsim_test. GoogleTest has cmapsim/gtest.hpp, cmocka has cmapsim/cmocka.h, and
 * Check has cmapsim/check.h. docs/guides/client_tests.md is the guide.
 *
 * Each body runs in a process of its own, forked from the test program, in a world of its own:
 * the service is fresh, time is virtual, and nothing sleeps. The body's threads, and the programs
 * and scripts that it starts, are in that world too. What the body changes in memory is
 * not seen by other tests. A body that crashes, exits or never returns fails its test, and no
 * other.
 *
 * The test program starts itself again under `cmapsim run`, before main. The command is the one
 * that the variable CMAPSIM names, or the one in PATH.
 *
 * Strings that functions return belong to this library. They stay valid until the next call of the
 * same function. A call with a wrong argument, such as an unknown fault, fails the test and says
 * what is wrong.
 */
#ifndef CMAPSIM_TEST_H
#define CMAPSIM_TEST_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* NOLINTBEGIN(modernize-redundant-void-arg): (void) has a meaning in C */

/* Durations are in nanoseconds, from 0 to 290 years: 90 * CMAPSIM_SECOND. */
#define CMAPSIM_MICROSECOND INT64_C(1000)
#define CMAPSIM_MILLISECOND INT64_C(1000000)
#define CMAPSIM_SECOND INT64_C(1000000000)
#define CMAPSIM_MINUTE (60 * CMAPSIM_SECOND)
#define CMAPSIM_HOUR (60 * CMAPSIM_MINUTE)
#define CMAPSIM_DAY (24 * CMAPSIM_HOUR)

/* Running a test ------------------------------------------------------------------------------ */

enum cmapsim_kind {
  CMAPSIM_FAILED = 1, /* and the body went on */
  CMAPSIM_FATAL = 2,  /* and the body ended there */
  CMAPSIM_SKIPPED = 3
};

struct cmapsim_failure {
  enum cmapsim_kind kind;
  const char* file; /* "" if it has no place, such as a deadlock */
  int line;
  const char* message;
};

struct cmapsim_result {
  int passed;  /* 1: nothing failed. A skipped test has passed. */
  int skipped; /* 1: the body reported CMAPSIM_SKIPPED */
  /* All failures as one text, with an excerpt of the trace; "" if there are none. */
  const char* message;
  /* How the run ended: "finished", "deadlock poll", "crash SIGSEGV", "exit 0", "hang". */
  const char* ending;
  /* What happened, a line for each event (docs/reference/traces.md). */
  const char* trace;
  size_t failure_count;
  const struct cmapsim_failure* failures;
};

/* Runs a test's body and returns for every ending, a crash included. The result is valid until the
 * next cmapsim_run. `name` is for people, and for the file of the trace. */
const struct cmapsim_result* cmapsim_run(const char* name, void (*body)(void* context),
                                         void* context);

/* For cmapsim/rapidcheck.hpp, which loads the virtual host: like cmapsim_run, but the body runs there
 * if it can. If it cannot, or fails there, it runs again in a world. */
const struct cmapsim_result* cmapsim_run_case(const char* name, void (*body)(void* context),
                                              void* context);

/* For adapters of test frameworks. The functions below work only in a body. Elsewhere they call this
 * handler, which fails the running test and does not return. Without one they abort. */
void cmapsim_on_wrong_use(void (*handler)(const char* message));

/* In a body: what the test finds. ------------------------------------------------------------- */

/* Ends the body with a failure if the condition does not hold. */
#define CMAPSIM_CHECK(condition) \
  ((condition) ? (void)0 : cmapsim_fail(__FILE__, __LINE__, "expected: " #condition))

/* Ends the body with a failure. */
void cmapsim_fail(const char* file, int line, const char* message) __attribute__((noreturn));

/* Adds a failure and returns. `file` may be "". For adapters of test frameworks. */
void cmapsim_report(enum cmapsim_kind kind, const char* file, int line, const char* message);

/* Ends the body from any of its threads, with what has been reported. It looks for no leaks. For
 * adapters of test frameworks. */
void cmapsim_end(void) __attribute__((noreturn));

/* For the adapters of C++: texts that a body leaves to the test program, even if it crashes. */
enum cmapsim_topic {
  CMAPSIM_NOTE_GOOGLETEST = 0, /* not empty: GoogleTest has reported a failure or a skip */
  CMAPSIM_NOTE_RAPIDCHECK = 1, /* the same for RapidCheck */
  CMAPSIM_NOTE_LOG = 2,        /* of RC_LOG */
  CMAPSIM_NOTE_TAGS = 3,       /* of RC_TAG */
  CMAPSIM_NOTE_PROPERTY = 4,   /* not empty: the body is one case of a property */
  CMAPSIM_NOTE_STEPS = 5,      /* cmapsim's own: the arguments of steps, for the report */
  CMAPSIM_NOTE_WORLD = 6       /* why the result of cmapsim_run_case is that of a world */
};
/* Appends to the topic's text, which holds 1 MiB. */
void cmapsim_note(enum cmapsim_topic topic, const char* text, size_t size);
/* Outside of a body: the topic's text in the last cmapsim_run. It can contain null bytes. */
const char* cmapsim_noted(enum cmapsim_topic topic, size_t* size);

/* In a body: the service's map. ----------------------------------------------------------------
 *
 * Values are texts as in plans and traces: uint32:3000  int8:-1  string:"blue"  binary:00ff
 * (docs/reference/plans.md). The service itself makes the change, so read-only keys can change too.
 * Clients that track the key are notified.
 *
 * These functions work whatever faults have done to the service:
 *
 *   paused  A change waits until the service goes on, so virtual time passes.
 *   dead    A change is dropped: the service comes back with its initial keys anyway.
 *
 * Meanwhile cmapsim_get returns the key's last value. Beside the real corosync it waits for a
 * paused daemon, and returns NULL for a dead one. In a test without such a fault, a change after
 * cmapsim_stop or cmapsim_kill is a mistake, and fails the test. */

void cmapsim_set(const char* key, const char* value);
/* The same for a string, without quotes and escapes. */
void cmapsim_set_string(const char* key, const char* text);
/* Deletes a key. It must exist, unless the test has a fault that kills or restarts the service. */
void cmapsim_delete(const char* key);
/* The key's value, as such a text; NULL if there is no such key. */
const char* cmapsim_get(const char* key);
/* The bytes of the key's value. The test fails and ends unless the key exists and has this type,
 * such as "uint32" or "string". A null byte follows the value, and is not counted in `size`, which
 * may be NULL. */
const void* cmapsim_get_as(const char* key, const char* type, size_t* size);

/* In a body: the cluster. ----------------------------------------------------------------------
 *
 * Keys change in corosync's order, and each function returns when the change is complete. The rules
 * above for a paused or dead service apply. */

struct cmapsim_setting {
  const char* key;
  /* An integer or a string, as for cmapsim_set. NULL removes the key, or all keys below a name that
   * ends with a dot. */
  const char* value;
};
/* Edits corosync.conf, and reloads it as `corosync-cfgtool -R` does. `count` may be 0. */
void cmapsim_reload(const struct cmapsim_setting* settings, size_t count);
/* A node joins or leaves the membership; the nodelist does not change. `address` may be NULL for
 * 127.0.0.NODE. With the real corosync these start and kill the daemon of another node of --config,
 * which keeps its address from there. */
void cmapsim_join_node(uint32_t node, const char* address);
void cmapsim_leave_node(uint32_t node);
/* 1 under `cmapsim run --corosync`, and 0 with the simulated service. It also works outside a body. */
int cmapsim_is_real_corosync(void);

/* In a body: the service's process. ----------------------------------------------------------- */

void cmapsim_kill(void);     /* It dies at once, and with it all connections. */
void cmapsim_start(void);    /* It comes back, without the keys that were set since its start. */
void cmapsim_stop(void);     /* It hangs: requests wait. */
void cmapsim_continue(void); /* It goes on. */

enum cmapsim_service_state {
  CMAPSIM_RUNNING = 1,
  CMAPSIM_STOPPED = 2, /* or paused by a fault */
  CMAPSIM_DEAD = 3     /* also during a restart */
};
enum cmapsim_service_state cmapsim_state(void);

/* In a body: faults in calls of libcmap. ---------------------------------------------------------
 *
 *   cmapsim_fail_call("cmap_dispatch", NULL, 1, CS_ERR_NO_MEMORY);
 *   cmapsim_fail_call("cmap_get_uint32", "nodelist.*", 2, CS_ERR_TRY_AGAIN);
 *   cmapsim_delay_call("cmap_track_add", NULL, CMAPSIM_ALWAYS, 2 * CMAPSIM_SECOND);
 *
 * The fault hits the nth matching call from now on, counted from 1 over all threads and processes
 * of the test. Calls that libcmap or cmapsim make themselves do not count. `key` is a shell pattern
 * for the call's key or prefix. NULL matches every call, and is required for a function without a
 * key. If two errors or two signals hit one call, the later fault wins.
 *
 * The test fails if the body returns and a fault was never injected, unless its `nth` is
 * CMAPSIM_ALWAYS or the body is a case of a property. */

#define CMAPSIM_ALWAYS 0
/* The call returns this cs_error_t. It has no effect, and leaves its output arguments untouched. */
void cmapsim_fail_call(const char* function, const char* key, int64_t nth, int error);
/* The call starts this much later. */
void cmapsim_delay_call(const char* function, const char* key, int64_t nth, int64_t delay_ns);
/* The calling thread gets the signal while the call waits, or else as it returns. */
void cmapsim_signal_call(const char* function, const char* key, int64_t nth, int signal);
/* For OnCall in C++: the name of the libcmap function at this address, or NULL if it is none. */
const char* cmapsim_function_name(void (*function)(void));

/* In a body: faults of the host and the service. -----------------------------------------------
 *
 * `fault` is a fault's name with its fields, as in a plan (docs/reference/faults.md). It is
 * injected at the nth of its occurrences from now on, from 1; with 0 at every one.
 *
 *   cmapsim_inject("service.process.kill", 2);
 *   cmapsim_inject("service.reply.error, error: CS_ERR_TRY_AGAIN", 1);
 *   cmapsim_inject("host.poll.errno, errno: EINTR", 0);
 *
 * Host faults are injected into the body's process, or with `process` into all that run a program:
 *
 *   cmapsim_inject("host.connect.errno, errno: EACCES, process: corosync-cmapctl", 1);
 *
 * The test fails if the body returns and one of its faults was never injected. That does not apply
 * in a property, to a fault with `nth` 0 or `optional: true`, or to those of a generated plan. */
void cmapsim_inject(const char* fault, int64_t nth);
/* Injects service.process.kill, service.process.restart or service.connection.close at once, while
 * the clients may be idle. It closes the oldest connection, and counts as a request. The fault waits
 * for the next request if there is no connection, beside the real corosync, and over sockets, where
 * libqb would never wake a client that polls. */
void cmapsim_inject_now(const char* fault);
/* Lets this test pass even if a fault is never injected. It may come before cmapsim_load_plan. */
void cmapsim_allow_unreached_faults(void);

/* For generators, such as those of cmapsim/rapidcheck.hpp: the faults that a correct kernel and a
 * correct service can cause, from index 0 until it returns NULL. It also works outside a body. */
enum cmapsim_fault_kind { CMAPSIM_DELAYS = 1, CMAPSIM_SIGNALS = 2, CMAPSIM_ERRORS = 4 };
struct cmapsim_fault_row {
  const char* fault; /* as cmapsim_inject takes it, without its delay */
  enum cmapsim_fault_kind kind;
  int weight;         /* how often to draw it, relative to the others */
  int64_t longest_ns; /* the longest delay to give it; 0: it takes none */
  int signal;         /* that needs a handler; 0: none */
  int signal_flags;   /* of that handler: SA_RESTART, or 0 */
  int at_any_time;    /* 1: cmapsim_inject_now takes it, too */
};
const struct cmapsim_fault_row* cmapsim_fair_fault(size_t index);

/* In a body: time. ---------------------------------------------------------------------------- */

/* Virtual time since the body began. */
int64_t cmapsim_now(void);
/* Lets this much time pass, like a sleep. Everything that is due meanwhile happens. */
void cmapsim_advance(int64_t duration_ns);
/* Calls a function after a delay, while the body waits for something. It has a thread and a stack
 * of its own, so libcmap is never below it. One thread runs at a time: the function needs no
 * locks, and it may call whatever a body may. It is not called if the body ends first. */
void cmapsim_after(int64_t delay_ns, void (*function)(void* context), void* context);

/* In a body: plans, traces and leaks. --------------------------------------------------------- */

/* Runs the test with a plan's initial keys, transport, faults, schedule and steps of others. This
 * must be the body's first call. A real corosync may have to start again for it, and the body then
 * begins again too. Relative paths count from the working directory. */
void cmapsim_load_plan(const char* path);
/* The same with the text of a plan. */
void cmapsim_use_plan(const char* plan);
/* The trace so far. */
const char* cmapsim_trace(void);
/* At the end of a body nothing may be left open: connections, descriptors, mappings, files,
 * threads, child processes and, with LeakSanitizer, memory. What libcmap or libqb itself leaks does
 * not count. This turns the check off for this test. */
void cmapsim_allow_leaks(void);

/* NOLINTEND(modernize-redundant-void-arg) */

#ifdef __cplusplus
}
#endif

#endif /* CMAPSIM_TEST_H */
