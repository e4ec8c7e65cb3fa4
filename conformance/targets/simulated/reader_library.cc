// A libcmap with a reader thread, for one connection with one tracker. The thread takes the events
// from the genuine library, a millisecond after they have come, and cmap_dispatch passes them on.
// The descriptor is an eventfd. Only the mode ALL is there, and values are left out of callbacks.
//
// For a tracker of `test.world` it also makes a pair of sockets, which only a world has.
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstring>

#define GENUINE(function) reinterpret_cast<decltype(&function)>(dlsym(RTLD_NEXT, #function))

namespace {

struct Reader {
  cmap_handle_t handle = 0;
  cmap_track_handle_t track = 0;
  cmap_notify_fn_t notify = nullptr;
  void* user_data = nullptr;
  std::array<char, CMAP_KEYNAME_MAXLEN + 1> key = {};
  int from_service = -1;
  int queue = -1;  // an eventfd, which counts the events that were read
} g_reader;

void Enqueue(cmap_handle_t, cmap_track_handle_t, int32_t, const char*, cmap_notify_value,
             cmap_notify_value, void*) {
  eventfd_write(g_reader.queue, 1);
}

void* Read(void* dispatch) {
  pollfd polled = {g_reader.from_service, POLLIN, 0};
  do {
    poll(&polled, 1, -1);
    usleep(1000);
  } while (reinterpret_cast<decltype(&cmap_dispatch)>(dispatch)(g_reader.handle, CS_DISPATCH_ALL) ==
           CS_OK);
  return nullptr;
}

}  // namespace

extern "C" cs_error_t cmap_track_add(cmap_handle_t handle, const char* key, int32_t mask,
                                     cmap_notify_fn_t notify, void* user_data,
                                     cmap_track_handle_t* track) {
  const cs_error_t result = GENUINE(cmap_track_add)(handle, key, mask, &Enqueue, nullptr, track);
  if (result != CS_OK) return result;
  std::array<int, 2> ends = {};
  if (std::strcmp(key, "test.world") == 0) socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data());
  g_reader = {.handle = handle, .track = *track, .notify = notify, .user_data = user_data};
  std::strncpy(g_reader.key.data(), key, CMAP_KEYNAME_MAXLEN);
  g_reader.queue = eventfd(0, EFD_NONBLOCK | EFD_SEMAPHORE);
  GENUINE(cmap_fd_get)(handle, &g_reader.from_service);
  pthread_t thread = {};
  const int error = pthread_create(&thread, nullptr, &Read, dlsym(RTLD_NEXT, "cmap_dispatch"));
  return error == 0 ? CS_OK : CS_ERR_NO_RESOURCES;
}

extern "C" cs_error_t cmap_fd_get(cmap_handle_t /*handle*/, int* fd) {
  *fd = g_reader.queue;
  return CS_OK;
}

extern "C" cs_error_t cmap_dispatch(cmap_handle_t handle, cs_dispatch_flags_t /*type*/) {
  for (eventfd_t one = 0; eventfd_read(g_reader.queue, &one) == 0;) {
    g_reader.notify(handle, g_reader.track, CMAP_TRACK_ADD, g_reader.key.data(), {}, {},
                    g_reader.user_data);
  }
  return CS_OK;
}
