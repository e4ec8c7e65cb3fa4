#include "clients.h"

#include <corosync/cpg.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

const struct client* client_named(const char* name) {
  const struct client* const lists[] = {correct_clients, faulty_clients};
  for (size_t i = 0; i < sizeof lists / sizeof *lists; ++i) {
    for (const struct client* client = lists[i]; client->name != NULL; ++client) {
      if (strcmp(client->name, name) == 0) return client;
    }
  }
  fprintf(stderr, "there is no client named %s\n", name);
  exit(9);
}

int give_up(const char* message) {
  fprintf(stderr, "error: %s\n", message);
  return 1;
}

bool can_read(void) {
  cmap_handle_t handle = 0;
  uint32_t version = 0;
  if (cmap_initialize(&handle) != CS_OK) return false;
  const cs_error_t result = cmap_get_uint32(handle, "totem.version", &version);
  cmap_finalize(handle);
  return result == CS_OK;
}

static void on_change(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,
                      const char* key, struct cmap_notify_value now,
                      struct cmap_notify_value before, void* is_notified) {
  *(bool*)is_notified = true;
}

bool connect_with_event(cmap_handle_t* handle, int* fd, bool* is_notified) {
  cmap_track_handle_t track = 0;
  if (cmap_initialize(handle) != CS_OK) return false;
  if (cmap_fd_get(*handle, fd) == CS_OK &&
      cmap_track_add(*handle, "app.level", CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, on_change,
                     is_notified, &track) == CS_OK &&
      cmap_set_uint32(*handle, "app.level", 7) == CS_OK) {
    return true;
  }
  cmap_finalize(*handle);
  return false;
}

struct sender {
  cpg_handle_t handle;
  pthread_mutex_t* lock; /* may be null */
};

static void* send_long_message(void* given) {
  static char bytes[1100000];
  const struct sender* const sender = given;
  const struct iovec message = {bytes, sizeof bytes};
  if (sender->lock != NULL) pthread_mutex_lock(sender->lock);
  cpg_mcast_joined(sender->handle, CPG_TYPE_AGREED, &message, 1);
  if (sender->lock != NULL) pthread_mutex_unlock(sender->lock);
  return NULL;
}

int send_in_two_threads(bool takes_lock) {
  static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
  const struct cpg_name group = {.length = 4, .value = "long"};
  struct sender sender = {.lock = takes_lock ? &lock : NULL};
  pthread_t thread;
  if (cpg_initialize(&sender.handle, NULL) != CS_OK) return give_up("cannot connect");
  const bool is_ready = cpg_join(sender.handle, &group) == CS_OK && sleep(1) == 0 &&
                        pthread_create(&thread, NULL, send_long_message, &sender) == 0;
  if (is_ready) {
    send_long_message(&sender);
    pthread_join(thread, NULL);
  }
  cpg_finalize(sender.handle);
  return is_ready ? 0 : give_up("cannot send");
}
