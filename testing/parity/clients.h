/* The clients of table.txt. A client returns 0, or 1 after it has reported an error. */
#ifndef TESTING_PARITY_CLIENTS_H
#define TESTING_PARITY_CLIENTS_H

#include <corosync/cmap.h>
#include <stdbool.h>
#include <stddef.h>

struct client {
  const char* name;
  int (*run)(void);
};
#define CLIENT(function) \
  { #function, function }

/* Each list ends with a null name. */
extern const struct client correct_clients[], faulty_clients[];

/* Exits with 9 if there is no such client. */
const struct client* client_named(const char* name);

/* Prints the message, and returns 1. */
int give_up(const char* message);
/* Connects, reads a key and disconnects. Most faulty clients have their defect where this fails. */
bool can_read(void);
/* Connects, adds a tracker and changes its key, so that an event is pending. Its callback sets
 * *is_notified. After an error it returns false, and has disconnected. */
bool connect_with_event(cmap_handle_t* handle, int* fd, bool* is_notified);
/* Two threads each send a message on one CPG handle. The messages are fragmented, so each call
 * waits for corosync. */
int send_in_two_threads(bool takes_lock);

/* It is inlined, so a stack must take its file and line from the debugging information. */
__attribute__((always_inline)) static inline int first_of(const volatile int* numbers) {
  return numbers[0];
}

#endif /* TESTING_PARITY_CLIENTS_H */
