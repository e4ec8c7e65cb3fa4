/* Clients that no entry point may report. Each survives every fault, and gives up after an error. */
#include <corosync/cpg.h>
#include <errno.h>
#include <glib-unix.h>
#include <poll.h>
#include <pthread.h>
#include <qb/qbloop.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clients.h"

enum { kPatienceSeconds = 10 };

static int reads(void) { return can_read() ? 0 : give_up("cannot read"); }

/* The state of a client that waits for its own change. */
struct watch {
  cmap_handle_t handle;
  int fd;
  bool is_notified;
  bool is_over;
  void* loop;
};

static bool begin_watch(struct watch* watch) {
  return connect_with_event(&watch->handle, &watch->fd, &watch->is_notified);
}

static void dispatch(struct watch* watch) {
  watch->is_over = cmap_dispatch(watch->handle, CS_DISPATCH_ALL) != CS_OK || watch->is_notified;
}

static int end_watch(struct watch* watch) {
  cmap_finalize(watch->handle);
  return watch->is_notified ? 0 : give_up("cannot get the event");
}

static int32_t on_qb_event(int32_t fd, int32_t events, void* given) {
  struct watch* const watch = given;
  dispatch(watch);
  if (watch->is_over) qb_loop_stop(watch->loop);
  return 0;
}

static void on_qb_timeout(void* loop) { qb_loop_stop(loop); }

static int libqb_loop(void) {
  struct watch watch = {.loop = qb_loop_create()};
  qb_loop_timer_handle timer = 0;
  if (watch.loop == NULL) return give_up("cannot create a loop");
  if (!begin_watch(&watch)) {
    qb_loop_destroy(watch.loop);
    return give_up("cannot track");
  }
  if (qb_loop_poll_add(watch.loop, QB_LOOP_MED, watch.fd, POLLIN, &watch, on_qb_event) == 0 &&
      qb_loop_timer_add(watch.loop, QB_LOOP_MED, kPatienceSeconds * QB_TIME_NS_IN_SEC, watch.loop,
                        on_qb_timeout, &timer) == 0) {
    qb_loop_run(watch.loop);
  }
  qb_loop_destroy(watch.loop);
  return end_watch(&watch);
}

static gboolean on_glib_event(gint fd, GIOCondition condition, gpointer watch) {
  dispatch(watch);
  return G_SOURCE_CONTINUE;
}

static gboolean on_glib_timeout(gpointer watch) {
  ((struct watch*)watch)->is_over = true;
  return G_SOURCE_REMOVE;
}

static void attach(GSource* source, GSourceFunc function, struct watch* watch) {
  g_source_set_callback(source, function, watch, NULL);
  g_source_attach(source, watch->loop);
  g_source_unref(source);
}

static int glib_loop(void) {
  struct watch watch = {0};
  if (!begin_watch(&watch)) return give_up("cannot track");
  watch.loop = g_main_context_new();
  attach(g_unix_fd_source_new(watch.fd, G_IO_IN | G_IO_HUP | G_IO_ERR),
         G_SOURCE_FUNC(on_glib_event), &watch);
  attach(g_timeout_source_new(kPatienceSeconds * 1000), on_glib_timeout, &watch);
  while (!watch.is_over) g_main_context_iteration(watch.loop, TRUE);
  g_main_context_unref(watch.loop);
  return end_watch(&watch);
}

/* GLib never closes the eventfd of its default context. */
static int uses_default_context(void) {
  g_main_context_iteration(NULL, FALSE);
  return reads();
}

static void* poll_for_event(void* given) {
  struct watch* const watch = given;
  struct pollfd one = {watch->fd, POLLIN, 0};
  while (!watch->is_over) {
    const int ready = poll(&one, 1, kPatienceSeconds * 1000);
    if (ready > 0) dispatch(watch);
    if (ready == 0 || (ready < 0 && errno != EINTR)) break;
  }
  return NULL;
}

static int dispatch_in_thread(const pthread_attr_t* attributes) {
  struct watch watch = {0};
  pthread_t thread;
  if (!begin_watch(&watch)) return give_up("cannot track");
  if (pthread_create(&thread, attributes, poll_for_event, &watch) == 0) pthread_join(thread, NULL);
  return end_watch(&watch);
}

static int dispatches_in_thread(void) { return dispatch_in_thread(NULL); }

/* cmap_dispatch needs more than 1 MiB of stack. */
static int has_large_stack(void) {
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, 2 << 20);
  const int status = reads();
  return dispatch_in_thread(&attributes) | status;
}

/* If corosync is stopped, these messages fill libqb's socket, and libqb then spins. */
static int sends_burst(void) {
  cpg_callbacks_t callbacks = {0};
  const struct cpg_name group = {.length = 5, .value = "burst"};
  const struct iovec message = {"level", 5};
  cpg_handle_t handle = 0;
  if (reads() != 0) return 1;
  if (cpg_initialize(&handle, &callbacks) != CS_OK) return give_up("cannot connect");
  cs_error_t result = cpg_join(handle, &group);
  sleep(40);
  for (int i = 0; i < 400 && result == CS_OK; ++i)
    result = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &message, 1);
  sleep(60); /* a sweep stops corosync only for a program that runs as long as a daemon */
  cpg_finalize(handle);
  return result == CS_OK ? 0 : give_up("cannot send");
}

static int sends_under_lock(void) {
  const int status = reads();
  return send_in_two_threads(/*takes_lock=*/true) | status;
}

static void* lock_and_end(void* mutex) {
  pthread_mutex_lock(mutex);
  return NULL;
}

static int recovers_robust_mutex(void) {
  pthread_mutexattr_t kind;
  pthread_mutex_t mutex;
  pthread_t thread;
  pthread_mutexattr_init(&kind);
  pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
  pthread_mutex_init(&mutex, &kind);
  const int status = reads();
  if (pthread_create(&thread, NULL, lock_and_end, &mutex) != 0) return give_up("no thread");
  pthread_join(thread, NULL);
  if (pthread_mutex_lock(&mutex) != EOWNERDEAD) abort();
  pthread_mutex_consistent(&mutex);
  pthread_mutex_unlock(&mutex);
  return status;
}

static int locks_recursively(void) {
  pthread_mutex_t mutex = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
  pthread_mutex_lock(&mutex);
  pthread_mutex_lock(&mutex);
  const int status = reads();
  pthread_mutex_unlock(&mutex);
  pthread_mutex_unlock(&mutex);
  return status;
}

/* libcmap answers CS_ERR_BAD_HANDLE. */
static int finalizes_twice(void) {
  cmap_handle_t handle = 0;
  uint32_t version = 0;
  if (cmap_initialize(&handle) != CS_OK) return give_up("cannot connect");
  const cs_error_t result = cmap_get_uint32(handle, "totem.version", &version);
  cmap_finalize(handle);
  if (result == CS_OK) return 0;
  cmap_finalize(handle);
  return give_up("cannot read");
}

static sigjmp_buf g_after_fault;
static void leave_fault(int number) { siglongjmp(g_after_fault, 1); }

static int recovers_from_fault(void) {
  const int* volatile unmapped = (const int*)sizeof(int);
  void (*const before)(int) = signal(SIGSEGV, leave_fault);
  if (sigsetjmp(g_after_fault, 1) == 0) first_of(unmapped);
  signal(SIGSEGV, before);
  return reads();
}

static int logs_like_sanitizers(void) {
  if (can_read()) return 0;
  fputs("rules.conf:4:17: runtime error: cannot read the key\n", stderr);
  fputs("==1==ERROR: AddressSanitizer: is only quoted here\n", stderr);
  fputs("SUMMARY: AddressSanitizer: is only quoted here\n", stderr);
  return 1;
}

static void* allocate_in_thread(void* block) {
  *(char**)block = strdup("node");
  return NULL;
}

static int checks_allocations(void) {
  char* volatile first = malloc(8);
  char* second = NULL;
  pthread_t thread;
  if (pthread_create(&thread, NULL, allocate_in_thread, &second) == 0) pthread_join(thread, NULL);
  const int status = first == NULL || second == NULL ? give_up("out of memory") : reads();
  free(first);
  free(second);
  return status;
}

const struct client correct_clients[] = {
    CLIENT(reads),
    CLIENT(libqb_loop),
    CLIENT(glib_loop),
    CLIENT(uses_default_context),
    CLIENT(dispatches_in_thread),
    CLIENT(has_large_stack),
    CLIENT(sends_burst),
    CLIENT(sends_under_lock),
    CLIENT(recovers_robust_mutex),
    CLIENT(locks_recursively),
    CLIENT(finalizes_twice),
    CLIENT(recovers_from_fault),
    CLIENT(logs_like_sanitizers),
    CLIENT(checks_allocations),
    {NULL, NULL},
};
