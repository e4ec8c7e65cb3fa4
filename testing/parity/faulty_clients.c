/* Clients with one defect each. They pass without faults, because a sweep needs such a run. */
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <unistd.h>

#include "clients.h"

static int crashes_in_header(void) {
  const int* volatile numbers = (const int*)sizeof(int); /* not null, which UBSan would report */
  return can_read() ? 0 : first_of(numbers);
}

static int sends_without_lock(void) { return can_read() ? 0 : send_in_two_threads(false); }

static volatile sig_atomic_t g_has_sigterm;
static void on_sigterm(int number) { g_has_sigterm = 1; }

static int stops_listening(void) {
  struct pollfd events = {.events = POLLIN};
  cmap_handle_t handle = 0;
  bool is_notified = false;
  signal(SIGTERM, on_sigterm);
  const bool has_read = can_read();
  if (!connect_with_event(&handle, &events.fd, &is_notified)) return give_up("cannot track");
  while (!has_read && !is_notified) sleep(3000); /* only a dispatch could end this loop */
  while (!g_has_sigterm) {
    if (poll(&events, 1, -1) > 0 && cmap_dispatch(handle, CS_DISPATCH_ALL) != CS_OK) break;
  }
  cmap_finalize(handle);
  return g_has_sigterm ? 0 : give_up("cannot dispatch");
}

static int leaks_connection(void) {
  cmap_handle_t handle = 0;
  uint32_t version = 0;
  if (cmap_initialize_map(&handle, CMAP_MAP_ICMAP) != CS_OK) return give_up("cannot connect");
  if (cmap_get_uint32(handle, "totem.version", &version) != CS_OK) return give_up("cannot read");
  cmap_finalize(handle);
  return 0;
}

static int forgets_fclose(void) {
  FILE* const file = fopen("/etc/passwd", "r");
  if (file == NULL) return give_up("cannot open");
  if (!can_read()) return give_up("cannot read");
  fclose(file);
  return 0;
}

static int trusts_closed_handle(void) {
  cmap_handle_t handle = 0;
  uint32_t version = 0;
  if (can_read()) return 0;
  if (cmap_initialize(&handle) != CS_OK) return give_up("cannot connect");
  cmap_finalize(handle);
  if (cmap_get_uint32(handle, "totem.version", &version) != CS_OK) abort();
  return 0;
}

/* cmap_finalize has closed the descriptor, and Linux has given its number to the file. */
static int closes_twice(void) {
  cmap_handle_t handle = 0;
  uint32_t version = 0;
  int fd = -1;
  if (cmap_initialize(&handle) != CS_OK) return give_up("cannot connect");
  cmap_fd_get(handle, &fd);
  const cs_error_t result = cmap_get_uint32(handle, "totem.version", &version);
  cmap_finalize(handle);
  if (result == CS_OK) return 0;
  FILE* const file = fopen("/etc/passwd", "r");
  if (file == NULL) return give_up("cannot open");
  close(fd);
  if (fgetc(file) == EOF) abort();
  fclose(file);
  return give_up("cannot read");
}

/* Threads and locks ---------------------------------------------------------------------------- */

static void* dispatch_once(void* handle) {
  cmap_dispatch(*(cmap_handle_t*)handle, CS_DISPATCH_ALL);
  return NULL;
}

/* cmap_dispatch needs more than 1 MiB of stack. */
static int has_small_stack(void) {
  cmap_handle_t handle = 0;
  pthread_attr_t attributes;
  pthread_t thread;
  if (can_read()) return 0;
  if (cmap_initialize(&handle) != CS_OK) return give_up("cannot connect");
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, 512 << 10);
  if (pthread_create(&thread, &attributes, dispatch_once, &handle) == 0) pthread_join(thread, NULL);
  cmap_finalize(handle);
  return give_up("cannot read");
}

static void* poll_forever(void* fd) {
  struct pollfd one = {*(int*)fd, POLLIN, 0};
  poll(&one, 1, -1);
  return NULL;
}

/* Linux does not wake a thread whose descriptor is closed. */
static int closes_to_wake(void) {
  pthread_t thread;
  if (can_read()) return 0;
  int fd = eventfd(0, 0);
  if (fd < 0 || pthread_create(&thread, NULL, poll_forever, &fd) != 0) return give_up("no thread");
  sleep(1);
  close(fd);
  pthread_join(thread, NULL);
  return give_up("cannot read");
}

static int upgrades_lock(void) {
  pthread_rwlock_t lock = PTHREAD_RWLOCK_INITIALIZER;
  if (can_read()) return 0;
  pthread_rwlock_rdlock(&lock);
  pthread_rwlock_wrlock(&lock);
  return give_up("cannot read");
}

static void* take_write_lock(void* lock) {
  pthread_rwlock_wrlock(lock);
  pthread_rwlock_unlock(lock);
  return NULL;
}

/* The second read lock waits for the writer, which waits for the first. */
static int reads_behind_writer(void) {
  pthread_rwlock_t lock = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
  pthread_t thread;
  if (can_read()) return 0;
  pthread_rwlock_rdlock(&lock);
  if (pthread_create(&thread, NULL, take_write_lock, &lock) != 0) return give_up("no thread");
  sleep(1);
  pthread_rwlock_rdlock(&lock);
  pthread_rwlock_unlock(&lock);
  pthread_rwlock_unlock(&lock);
  pthread_join(thread, NULL);
  return give_up("cannot read");
}

static int locks_file_twice(void) {
  if (can_read()) return 0;
  flock(open("state.lock", O_CREAT | O_RDWR, 0600), LOCK_EX);
  flock(open("state.lock", O_RDWR), LOCK_EX);
  return give_up("cannot read");
}

static void* tick(void* unused) {
  for (;;) sleep(3600);
  return unused;
}

static int beside_ticks(int (*client)(void)) {
  pthread_t thread;
  if (pthread_create(&thread, NULL, tick, NULL) != 0) return give_up("no thread");
  const int status = client();
  pthread_cancel(thread);
  pthread_join(thread, NULL);
  return status;
}

static int upgrades_lock_beside_ticks(void) { return beside_ticks(upgrades_lock); }
static int reads_behind_writer_beside_ticks(void) { return beside_ticks(reads_behind_writer); }
static int locks_file_twice_beside_ticks(void) { return beside_ticks(locks_file_twice); }

static sigjmp_buf g_after_dispatch;
static void leave_dispatch(int number) { siglongjmp(g_after_dispatch, 1); }

/* The jump is allowed. The defect shows only if the later call still gets its fault. */
static int aborts_after_jump(void) {
  static cmap_handle_t handle;
  if (cmap_initialize(&handle) != CS_OK) return give_up("cannot connect");
  signal(SIGALRM, leave_dispatch);
  if (sigsetjmp(g_after_dispatch, 1) == 0) {
    alarm(5);
    cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
    return give_up("lost corosync");
  }
  if (!can_read()) abort();
  cmap_finalize(handle);
  return 0;
}

/* Sanitizers and allocations ------------------------------------------------------------------- */

static int overflows(void) {
  volatile int count = INT_MAX;
  if (can_read()) return 0;
  count = count + 1;
  return give_up("cannot read");
}

static int overflows_with_log_file(void) {
  return freopen("client.log", "w", stderr) != NULL ? overflows() : 1;
}

static int overflows_without_stderr(void) {
  const int null = open("/dev/null", O_WRONLY);
  dup2(null, STDERR_FILENO);
  close(null);
  return overflows();
}

/* The sanitizer's write fails, because descriptor 2 is now a file that is open only for reading. */
static int overflows_with_reused_stderr(void) {
  close(STDERR_FILENO);
  return open("/dev/null", O_RDONLY) >= 0 ? overflows() : 1;
}

static int uses_freed_memory(void) {
  if (can_read()) return 0;
  char* volatile name = malloc(8);
  free(name);
  if (name != NULL) *(volatile char*)name = 'n';
  return give_up("cannot read");
}

__attribute__((no_sanitize("undefined"))) static int trusts_malloc(void) {
  char* volatile name = malloc(8);
  name[0] = 'n';
  free(name);
  return can_read() ? 0 : give_up("cannot read");
}

const struct client faulty_clients[] = {
    CLIENT(sends_without_lock),
    CLIENT(stops_listening),
    CLIENT(crashes_in_header),
    CLIENT(leaks_connection),
    CLIENT(forgets_fclose),
    CLIENT(trusts_closed_handle),
    CLIENT(closes_twice),
    CLIENT(has_small_stack),
    CLIENT(closes_to_wake),
    CLIENT(upgrades_lock),
    CLIENT(locks_file_twice),
    CLIENT(upgrades_lock_beside_ticks),
    CLIENT(reads_behind_writer_beside_ticks),
    CLIENT(locks_file_twice_beside_ticks),
    CLIENT(aborts_after_jump),
    CLIENT(overflows),
    CLIENT(overflows_with_log_file),
    CLIENT(overflows_without_stderr),
    CLIENT(overflows_with_reused_stderr),
    CLIENT(uses_freed_memory),
    CLIENT(trusts_malloc),
    {NULL, NULL},
};
