// A libcmap with an event loop of its own: cmap_inc waits a second for a timerfd, and for a thread
// that answers through a pipe and an eventfd. cmap_dec does the same, but with a pair of sockets,
// which only a world has. All other functions are those of the genuine library.
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <array>
#include <cstdint>

namespace {

struct Loop {
  std::array<int, 2> pipe = {-1, -1};
  int event = -1;
};

void* Answer(void* given) {
  const Loop& loop = *static_cast<const Loop*>(given);
  char byte = 0;
  if (read(loop.pipe[0], &byte, 1) == 1) eventfd_write(loop.event, 1);
  return nullptr;
}

bool RunLoopOnce(bool with_sockets) {
  Loop loop;
  int* const ends = loop.pipe.data();
  if ((with_sockets ? socketpair(AF_UNIX, SOCK_STREAM, 0, ends) : pipe(ends)) != 0) return false;
  loop.event = eventfd(0, 0);
  const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
  const itimerspec second = {.it_interval = {}, .it_value = {.tv_sec = 1, .tv_nsec = 0}};
  pthread_t thread = {};
  uint64_t count = 0;
  const bool turned = timerfd_settime(timer, 0, &second, nullptr) == 0 &&
                      pthread_create(&thread, nullptr, &Answer, &loop) == 0 &&
                      read(timer, &count, sizeof count) > 0 && write(loop.pipe[1], "!", 1) == 1 &&
                      eventfd_read(loop.event, &count) == 0 && pthread_join(thread, nullptr) == 0;
  for (const int fd : {loop.pipe[0], loop.pipe[1], loop.event, timer}) close(fd);
  return turned;
}

}  // namespace

extern "C" cs_error_t cmap_inc(cmap_handle_t handle, const char* key) {
  if (!RunLoopOnce(/*with_sockets=*/false)) return CS_ERR_NO_RESOURCES;
  return reinterpret_cast<decltype(&cmap_inc)>(dlsym(RTLD_NEXT, "cmap_inc"))(handle, key);
}

extern "C" cs_error_t cmap_dec(cmap_handle_t handle, const char* key) {
  if (!RunLoopOnce(/*with_sockets=*/true)) return CS_ERR_NO_RESOURCES;
  return reinterpret_cast<decltype(&cmap_dec)>(dlsym(RTLD_NEXT, "cmap_dec"))(handle, key);
}
