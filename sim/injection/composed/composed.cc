// Defines the rows of composed.inc, except for those in older_signals.cc.
#include <threads.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>

#include "sim/injection/c_library.h"
#include "sim/injection/definitions.h"

namespace cmapsim {
inline namespace injection {
namespace {

int ToC11(int error) {
  switch (error) {
    case 0:
      return thrd_success;
    case ENOMEM:
      return thrd_nomem;
    case ETIMEDOUT:
      return thrd_timedout;
    case EBUSY:
      return thrd_busy;
    default:
      return thrd_error;
  }
}

// The C library's types of C11 and of POSIX have the same layout.
pthread_mutex_t* AsPosix(mtx_t* mutex) { return reinterpret_cast<pthread_mutex_t*>(mutex); }
pthread_cond_t* AsPosix(cnd_t* condition) { return reinterpret_cast<pthread_cond_t*>(condition); }

struct C11Start {
  thrd_start_t run;
  void* argument;
};

void* RunC11Thread(void* start) {
  const C11Start mine = *static_cast<C11Start*>(start);
  std::free(start);
  return reinterpret_cast<void*>(static_cast<intptr_t>(mine.run(mine.argument)));
}

// Returns `size`, or aborts as a fortified call does if the buffer is smaller than that.
size_t SizeOrAbort(size_t size, size_t capacity) {
  if (size > capacity) std::abort();
  return size;
}

}  // namespace
}  // namespace injection
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

// NOLINTBEGIN(bugprone-macro-parentheses): names, and lists of them
#define CALLS(name, parameters, expression) \
  CMAPSIM_DEFINE(name, parameters) { return expression; }
// An alias is a jump in assembly, which works whatever parameters the function has.
#define SAME_AS(name, other)                                                         \
  __asm__(".pushsection .text\n.globl " #name "\n.type " #name ", @function\n" #name \
          ":\njmp " #other "@PLT\n.size " #name ", .-" #name "\n.popsection");
#define BY_HAND(name)
#include "sim/injection/composed/composed.inc"
// NOLINTEND(bugprone-macro-parentheses)

extern "C" {

ssize_t __recv_chk(int fd, void* out, size_t size, size_t capacity, int flags) {
  return recv(fd, out, SizeOrAbort(size, capacity), flags);
}
ssize_t __recvfrom_chk(int fd, void* out, size_t size, size_t capacity, int flags,
                       sockaddr* address, socklen_t* length) {
  return recvfrom(fd, out, SizeOrAbort(size, capacity), flags, address, length);
}
ssize_t __read_chk(int fd, void* out, size_t size, size_t capacity) {
  return read(fd, out, SizeOrAbort(size, capacity));
}
int __poll_chk(pollfd* fds, nfds_t count, int timeout_ms, size_t capacity) {
  return poll(fds, SizeOrAbort(count, capacity / sizeof *fds), timeout_ms);
}
int __ppoll_chk(pollfd* fds, nfds_t count, const timespec* timeout, const sigset_t* mask,
                size_t capacity) {
  return ppoll(fds, SizeOrAbort(count, capacity / sizeof *fds), timeout, mask);
}

int open(const char* path, int flags, ...) {
  const auto mode = CMAPSIM_ARGUMENT_AFTER(flags, mode_t);
  return openat(AT_FDCWD, path, flags, mode);
}

// An earlier library, such as fakeroot's, may implement fstatat and fstat with the functions below.
// These must then call cmapsim's own definitions, or the two would call each other forever.
__asm__(".protected fstatat, fstat");
int __xstat(int, const char* path, struct stat* out) noexcept {
  return fstatat(AT_FDCWD, path, out, 0);
}
int __lxstat(int, const char* path, struct stat* out) noexcept {
  return fstatat(AT_FDCWD, path, out, AT_SYMLINK_NOFOLLOW);
}
int __fxstat(int, int fd, struct stat* out) noexcept { return fstat(fd, out); }
int __fxstatat(int, int directory, const char* path, struct stat* out, int flags) noexcept {
  return fstatat(directory, path, out, flags);
}

// Under the address sanitizer a process must use the sanitizer's own.
#if !defined(__SANITIZE_ADDRESS__)
void* aligned_alloc(size_t alignment, size_t size) noexcept { return memalign(alignment, size); }

int posix_memalign(void** out, size_t alignment, size_t size) noexcept {
  if (alignment % sizeof(void*) != 0 || (alignment & (alignment - 1)) != 0) return EINVAL;
  void* const block = memalign(alignment, size);
  if (block == nullptr) return ENOMEM;
  *out = block;
  return 0;
}
#endif

int thrd_create(thrd_t* out, thrd_start_t run, void* argument) {
  auto* const start = static_cast<C11Start*>(std::malloc(sizeof(C11Start)));
  if (start == nullptr) return thrd_nomem;
  *start = {run, argument};
  const int error = pthread_create(out, nullptr, RunC11Thread, start);
  if (error != 0) std::free(start);
  return error == EAGAIN ? thrd_nomem : ToC11(error);
}

int thrd_join(thrd_t thread, int* result) {
  void* value = nullptr;
  const int error = pthread_join(thread, &value);
  if (result != nullptr) *result = static_cast<int>(reinterpret_cast<intptr_t>(value));
  return ToC11(error);
}

void thrd_exit(int result) { pthread_exit(reinterpret_cast<void*>(static_cast<intptr_t>(result))); }

int thrd_sleep(const timespec* duration, timespec* left) {
  const int error = clock_nanosleep(CLOCK_REALTIME, 0, duration, left);
  return error == 0 ? 0 : error == EINTR ? -1 : -2;
}

int killpg(pid_t group, int signal) noexcept {
  if (group >= 0) return kill(-group, signal);
  errno = EINVAL;
  return -1;
}

}  // extern "C"
