// Lets knet start where net.core.rmem_max and wmem_max are below the 8 MiB that it demands.
//
// It forces that size, which only the machine's root may do, and the root of a sandbox may not. A
// daemon of one node does well with the buffer that it has got before it tries that.
#include <dlfcn.h>
#include <sys/socket.h>

#include <cerrno>

extern "C" int setsockopt(int fd, int level, int name, const void* value, socklen_t size) noexcept {
  static const auto real = reinterpret_cast<decltype(&setsockopt)>(dlsym(RTLD_NEXT, "setsockopt"));
  const int result = real(fd, level, name, value, size);
  const bool forces = level == SOL_SOCKET && (name == SO_RCVBUFFORCE || name == SO_SNDBUFFORCE);
  return result != 0 && errno == EPERM && forces ? 0 : result;
}
