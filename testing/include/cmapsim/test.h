/* Unit tests for CMAP clients. Each test gets its own simulated corosync.
 *
 *   static void follows_the_target(void *unused) {        // the test body
 *     struct thermostat t;
 *     cmapsim_set("room.target", "uint32:21");            // create a key
 *     CMAPSIM_CHECK(thermostat_open(&t) == 0);            // the code under test, unmodified
 *     cmapsim_after(CMAPSIM_HOUR, change_target, NULL);   // runs while the code is blocked
 *     CMAPSIM_CHECK(thermostat_wait(&t) == 18);           // returns a virtual hour later
 *     thermostat_close(&t);
 *   }
 *
 *   int main(void) {
 *     const struct cmapsim_result *result = cmapsim_run("follows_the_target", follows_the_target, NULL);
 *     if (!result->passed) fprintf(stderr, "%s\n", result->message);
 *     return !result->passed;
 *   }
 *
 * Link with -lcmapsim_test. Include cmapsim/gtest.hpp for GoogleTest, cmapsim/cmocka.h for cmocka,
 * or cmapsim/check.h for Check. See docs/guides/client_tests.md for an introduction.
 *
 * Each test body runs in a forked process, inside a new world: a sandbox with a fresh corosync and
 * a virtual clock. Threads and programs that the test starts are in the same world. Changes to
 * memory are not visible to other tests. If a test crashes, exits or hangs, only that test fails.
 *
 * Before main, the test program re-executes itself under `cmapsim run`. It uses the command named
 * by the environment variable CMAPSIM, or else the one in PATH.
 *
 * Returned strings are owned by this library, and remain valid until the next call of the same
 * function. An invalid argument, such as an unknown fault, fails the test with an explanation.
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
  CMAPSIM_FAILED = 1, /* the test continued */
  CMAPSIM_FATAL = 2,  /* the test ended at this point */
  CMAPSIM_SKIPPED = 3
};

struct cmapsim_failure {
  enum cmapsim_kind kind;
  const char* file; /* "" if the failure has no source location, as with a deadlock */
  int line;
  const char* message;
};

struct cmapsim_result {
  int passed;  /* 1 if nothing failed, even if the test was skipped */
  int skipped; /* 1 if the test reported CMAPSIM_SKIPPED */
  /* All failure messages, followed by an excerpt of the trace; "" if there are none. */
  const char* message;
  /* How the run ended: "finished", "deadlock poll", "crash SIGSEGV", "exit 0", "hang". */
  const char* ending;
  /* The trace, with one line per event (docs/reference/traces.md). */
  const char* trace;
  size_t failure_count;
  const struct cmapsim_failure* failures;
  /* `message` without the excerpt of the trace. */
  const char* summary;
  /* If the test's only failure is that it exited or was killed, one of these fields has the exit
   * status or the signal. Otherwise they are -1 and 0. */
  int exit_status;
  int signal;
  /* The test's standard error, if the test ended abnormally. It is then not printed, because
   * `message` quotes its end. Otherwise it is printed, and this field is "". */
  const char* errors;
};

/* Runs a test body and returns its result, even if it crashes. The result is valid until the next
 * cmapsim_run. `name` identifies the test, and is used to name its trace file. */
const struct cmapsim_result* cmapsim_run(const char* name, void (*body)(void* context),
                                         void* context);

/* Used by cmapsim/rapidcheck.hpp. Like cmapsim_run, but tries the faster virtual host first. If the
 * test cannot run there, or fails there, it is rerun in a world. */
const struct cmapsim_result* cmapsim_run_case(const char* name, void (*body)(void* context),
                                              void* context);
/* Like cmapsim_run_case, but always uses a world. A case changes no real file on either engine. */
const struct cmapsim_result* cmapsim_run_case_in_world(const char* name,
                                                       void (*body)(void* context), void* context);
/* Like cmapsim_run_case_in_world, with a CPU limit of at most 2 s. It is used to shrink a hang. */
const struct cmapsim_result* cmapsim_run_case_after_hang(const char* name,
                                                         void (*body)(void* context),
                                                         void* context);

/* For test framework adapters. The functions below work only inside a test body. If one is called
 * elsewhere, it calls this handler, which must fail the current test and not return. Without a
 * handler, the program aborts. */
void cmapsim_on_wrong_use(void (*handler)(const char* message));

/* Reporting failures -------------------------------------------------------------------------- */

/* Fails and ends the test if the condition is false. */
#define CMAPSIM_CHECK(condition) \
  ((condition) ? (void)0 : cmapsim_fail(__FILE__, __LINE__, "expected: " #condition))

/* Fails and ends the test. */
void cmapsim_fail(const char* file, int line, const char* message) __attribute__((noreturn));

/* For test framework adapters. Records a failure or a skip, and returns. `file` may be "". */
void cmapsim_report(enum cmapsim_kind kind, const char* file, int line, const char* message);

/* For test framework adapters. Ends the test from any of its threads, with the failures recorded so
 * far, and without checking for leaks. */
void cmapsim_end(void) __attribute__((noreturn));

/* For the C++ adapters. A note is text that the test body passes to the test program. It is kept
 * even if the test crashes. */
enum cmapsim_topic {
  CMAPSIM_NOTE_GOOGLETEST = 0, /* non-empty if GoogleTest reported a failure or a skip */
  CMAPSIM_NOTE_RAPIDCHECK = 1, /* the same for RapidCheck */
  CMAPSIM_NOTE_LOG = 2,        /* the output of RC_LOG */
  CMAPSIM_NOTE_TAGS = 3,       /* the tags from RC_TAG */
  CMAPSIM_NOTE_PROPERTY = 4,   /* non-empty if the test is a case of a property */
  CMAPSIM_NOTE_STEPS = 5,      /* internal: the arguments of steps, for the report */
  CMAPSIM_NOTE_WORLD = 6,      /* why cmapsim_run_case had to use a world */
  CMAPSIM_NOTE_FRAMEWORK = 7,  /* other results, in a format that the framework's adapter defines */
  CMAPSIM_NOTE_UNREACHED = 8   /* the faults that a case did not reach; a null byte ends each */
};
/* Appends to the note for this topic, which can hold up to 1 MiB. */
void cmapsim_note(enum cmapsim_topic topic, const char* text, size_t size);
/* Returns the note from the last cmapsim_run, which may contain null bytes. Call it outside the
 * test body. */
const char* cmapsim_noted(enum cmapsim_topic topic, size_t* size);
/* For an adapter whose framework runs code in the test body. After a call with 0, the calls of this
 * thread are not counted and get no faults, until a call with 1. */
void cmapsim_count_calls(int counts);

/* Keys -------------------------------------------------------------------------------------------
 *
 * Values are strings in the syntax of plans (docs/reference/plans.md), such as uint32:3000,
 * int8:-1, string:"blue" or binary:00ff. The simulated service makes each change itself, so even
 * read-only keys can be changed. Clients that track the key are notified.
 *
 * These functions also work after an injected fault has paused or killed the service:
 *
 *   paused  A change blocks until the service resumes, so virtual time passes.
 *   killed  A change is discarded, because the service restarts with its initial keys anyway.
 *
 * In both states, cmapsim_get returns the key's last value. With the real corosync, it instead
 * waits for a paused daemon, and returns NULL if the daemon is not running. If the test has no such
 * fault, changing a key after cmapsim_stop or cmapsim_kill fails the test. */

void cmapsim_set(const char* key, const char* value);
/* Sets a string value. `text` needs no quotes or escapes. */
void cmapsim_set_string(const char* key, const char* text);
/* Deletes a key. The key must exist, unless the test has a fault that kills or restarts the
 * service. */
void cmapsim_delete(const char* key);
/* Returns the key's value in the syntax above, or NULL if the key does not exist. */
const char* cmapsim_get(const char* key);
/* Returns the raw bytes of the key's value. The test fails and ends unless the key exists and has
 * this type, such as "uint32" or "string". The value is followed by a null byte, which is not
 * included in `*size`. `size` may be NULL. */
const void* cmapsim_get_as(const char* key, const char* type, size_t* size);

/* Configuration and membership -------------------------------------------------------------------
 *
 * Keys change in the same order as in corosync, and each function returns when the change is
 * complete. The rules above for a paused or killed service also apply here. */

struct cmapsim_setting {
  const char* key;
  /* An integer or a string, as for cmapsim_set. NULL removes the key; if `key` ends with a dot,
   * NULL removes all keys with that prefix. */
  const char* value;
};
/* Edits corosync.conf, and reloads it as `corosync-cfgtool -R` does. `count` may be 0. */
void cmapsim_reload(const struct cmapsim_setting* settings, size_t count);
/* Adds a node to the membership, or removes it, without changing the nodelist. If `address` is
 * NULL, it is 127.0.0.NODE. With the real corosync, these functions start and kill the daemon of
 * any node in the nodelist except the local one, and the node keeps its configured address. */
void cmapsim_join_node(uint32_t node, const char* address);
void cmapsim_leave_node(uint32_t node);
/* Removes several nodes in one change of the membership. */
void cmapsim_leave_nodes(const uint32_t* nodes, size_t count);
/* Returns 1 under `cmapsim run --corosync`, and 0 with the simulated service. It can also be called
 * outside a test body. */
int cmapsim_is_real_corosync(void);

/* Clusters ---------------------------------------------------------------------------------------
 *
 *   cmapsim_use_cluster(3, 2);
 *   const int peer = cmapsim_peer_join(3, "votes", 5);
 *   cmapsim_peer_send(peer, "vote", 4);
 *   cmapsim_partition((const uint32_t[]){2, 0, 1, 3}, 4);
 *
 * A function that changes the membership returns when all nodes have their new membership, and the
 * client's events are pending. */

/* Runs the test on one node of a cluster with the node ids 1 to `nodes`, or of the cluster in a
 * corosync.conf. If `local_node` is 0, it is the first node. Call one of these at the start of the
 * test, and before cmapsim_load_plan if the plan names nodes. With real daemons, the test body is
 * then restarted. */
void cmapsim_use_cluster(uint32_t nodes, uint32_t local_node);
void cmapsim_load_config(const char* path, uint32_t local_node);
/* Splits the network, replacing any earlier partitions. A 0 separates the ids of one partition from
 * those of the next. Nodes that are not listed form one more partition. */
void cmapsim_partition(const uint32_t* nodes, size_t count);
/* Restores the network. It starts no node. */
void cmapsim_heal(void);
/* Kills the node's daemon, and starts it again before the other nodes have noticed. */
void cmapsim_restart_node(uint32_t node);
/* Returns the sorted ids of the members of the local node's partition. */
const uint32_t* cmapsim_members(size_t* count);

/* Starts a peer, which is a process on this node that joins a CPG group, and returns its number.
 * The size is part of the name: if the client counts a null byte in cpg_name.length, count it here.
 *
 * These functions return when corosync has delivered their effect in the peer's partition. If its
 * node leaves or restarts, a peer loses its connection for good. Sending then fails a unit test,
 * and does nothing in a property or after cmapsim_allow_unreached_faults. */
int cmapsim_peer_join(uint32_t node, const char* group, size_t group_size);
void cmapsim_peer_send(int peer, const void* data, size_t size);
void cmapsim_peer_leave(int peer);

struct cmapsim_message {
  uint32_t node; /* this and `pid` identify the sender */
  uint32_t pid;
  const char* data; /* followed by a null byte, which is not included in `size` */
  size_t size;
};
/* Returns all messages that the peer has received so far, including its own, the oldest first. */
const struct cmapsim_message* cmapsim_peer_received(int peer, size_t* count);

/* The service process ------------------------------------------------------------------------- */

void cmapsim_kill(void);     /* Kills the service, which closes all connections. */
void cmapsim_start(void);    /* Restarts it. Keys that were set since it started are lost. */
void cmapsim_stop(void);     /* Pauses it, so that requests block. */
void cmapsim_continue(void); /* Resumes it. */

enum cmapsim_service_state {
  CMAPSIM_RUNNING = 1,
  CMAPSIM_STOPPED = 2, /* by cmapsim_stop, or by a fault */
  CMAPSIM_DEAD = 3     /* also during a restart */
};
enum cmapsim_service_state cmapsim_state(void);

/* Faults in library calls ------------------------------------------------------------------------
 *
 *   cmapsim_fail_call("cmap_dispatch", NULL, 1, CS_ERR_NO_MEMORY);
 *   cmapsim_fail_call("cmap_get_uint32", "nodelist.*", 2, CS_ERR_TRY_AGAIN);
 *   cmapsim_delay_call("cpg_join", NULL, CMAPSIM_ALWAYS, 2 * CMAPSIM_SECOND);
 *
 * `function` is any function of libcmap, libcpg, libquorum, libvotequorum or libcfg. The fault is
 * injected into the nth matching call from now on. Calls are counted from 1, across all threads and
 * processes of the test. Calls made by these libraries or by cmapsim are not counted, nor are those
 * from a signal handler that interrupted a library.
 *
 * `key` is a shell pattern that must match the call's key or prefix. NULL matches every call, and
 * is required if the function has no key argument. If two errors or two signals select the same
 * call, the later one takes precedence.
 *
 * A unit test fails if it returns and a fault was never injected, unless that fault's `nth` is
 * CMAPSIM_ALWAYS. A property fails if every case requests the fault, and none reaches it. */

#define CMAPSIM_ALWAYS 0
/* Makes the call return this cs_error_t, without any effect and without writing its outputs. If
 * cmap_finalize fails in this way, its connection stays open but is not reported as a leak. */
void cmapsim_fail_call(const char* function, const char* key, int64_t nth, int error);
/* Delays the start of the call. */
void cmapsim_delay_call(const char* function, const char* key, int64_t nth, int64_t delay_ns);
/* Sends the signal to the calling thread while the call is blocked, or otherwise as it returns. */
void cmapsim_signal_call(const char* function, const char* key, int64_t nth, int signal);
/* Used by OnCall. Returns the name of the library function at this address, or NULL if there is
 * none. */
const char* cmapsim_function_name(void (*function)(void));

/* Host and service faults ------------------------------------------------------------------------
 *
 * `fault` is the name of a fault followed by its fields, as in a plan (docs/reference/faults.md).
 * It is injected into the nth matching call or request from now on, counted from 1. If `nth` is 0,
 * it is injected into every one.
 *
 *   cmapsim_inject("service.process.kill", 2);
 *   cmapsim_inject("service.reply.error, error: CS_ERR_TRY_AGAIN", 1);
 *   cmapsim_inject("host.poll.errno, errno: EINTR", 0);
 *
 * Host faults apply to the test's own process. With the field `process`, they apply instead to all
 * processes that run the named program:
 *
 *   cmapsim_inject("host.connect.errno, errno: EACCES, process: corosync-cmapctl", 1);
 *
 * The rules above for a fault that is never injected apply here too, except to a fault with
 * `optional: true` and to the faults of a generated plan. */
void cmapsim_inject(const char* fault, int64_t nth);
/* Injects service.process.kill, service.process.restart or service.connection.close immediately,
 * even if the clients are idle. The injection counts as a request, and service.connection.close
 * closes the oldest connection.
 *
 * The fault is deferred to the next request if no client is connected, with the real corosync, and
 * with the socket transport, where libqb would never wake a client that is polling. */
void cmapsim_inject_now(const char* fault);
/* Lets this test pass even if a fault is never injected, or if a step of its plan never happens or
 * is refused. It may be called before cmapsim_load_plan. */
void cmapsim_allow_unreached_faults(void);

/* For fault generators, such as those in cmapsim/rapidcheck.hpp. cmapsim_fair_fault enumerates the
 * faults that a correct kernel and a correct service can cause: call it with increasing indices
 * from 0 until it returns NULL. It can also be called outside a test body. */
enum cmapsim_fault_kind { CMAPSIM_DELAYS = 1, CMAPSIM_SIGNALS = 2, CMAPSIM_ERRORS = 4 };
struct cmapsim_fault_row {
  const char* fault; /* the argument for cmapsim_inject, without the delay */
  enum cmapsim_fault_kind kind;
  int weight;         /* how often to choose it, relative to the other faults */
  int64_t longest_ns; /* the maximum delay, or 0 if the fault has no delay */
  int signal;         /* the signal that needs a handler, or 0 */
  int signal_flags;   /* the flags for that handler: SA_RESTART or 0 */
  int at_any_time;    /* 1 if cmapsim_inject_now also accepts the fault */
};
const struct cmapsim_fault_row* cmapsim_fair_fault(size_t index);

/* Time ---------------------------------------------------------------------------------------- */

/* Returns the virtual time since the start of the test. */
int64_t cmapsim_now(void);
/* Sleeps in virtual time. All events that are scheduled within that time take place. */
void cmapsim_advance(int64_t duration_ns);
/* Calls a function after a delay, while the test is blocked. The function runs in a separate
 * thread, so it is never nested inside a libcmap call. It needs no locks, because only one thread
 * runs at a time, and it may call anything that the test body may. It is not called if the test
 * ends first. */
void cmapsim_after(int64_t delay_ns, void (*function)(void* context), void* context);

/* Plans, traces, leaks and exits -------------------------------------------------------------- */

/* Applies a plan's initial keys, transport, faults, schedule and external steps to the test. This
 * must be the first call in the test. If a real corosync has to be restarted for the plan, the test
 * body is restarted too. A relative path is resolved against the working directory.
 *
 * A unit test fails if a step never happens, is refused or has no effect, unless the step has
 * `optional: true` or the plan is generated. */
void cmapsim_load_plan(const char* path);
/* Like cmapsim_load_plan, but takes the text of the plan. */
void cmapsim_use_plan(const char* plan);
/* Returns the trace so far. */
const char* cmapsim_trace(void);

/* By default, a test fails if it leaks any of these. A descriptor or thread does not count if an
 * installed library that does not use corosync has created it, such as GLib or libqb. */
enum cmapsim_leak {
  CMAPSIM_LEAK_CONNECTIONS = 1, /* to corosync, whoever has opened them */
  CMAPSIM_LEAK_DESCRIPTORS = 2,
  CMAPSIM_LEAK_FILES = 4, /* in /dev/shm */
  CMAPSIM_LEAK_THREADS = 8,
  CMAPSIM_LEAK_PROCESSES = 16,
  CMAPSIM_LEAK_MEMORY = 32, /* only with LeakSanitizer */
  CMAPSIM_LEAK_ALL = 63
};
/* Lets this test leak these kinds: CMAPSIM_LEAK_THREADS | CMAPSIM_LEAK_MEMORY. */
void cmapsim_allow_leaks_of(int kinds);
/* Lets this test leak anything. */
void cmapsim_allow_leaks(void);

/* Lets this test pass if its process exits with this status. It is then not checked for leaks. Call
 * the function once for each status. A property fails if all of its cases exit. */
void cmapsim_allow_exit(int status);

/* NOLINTEND(modernize-redundant-void-arg) */

#ifdef __cplusplus
}
#endif

#endif /* CMAPSIM_TEST_H */
