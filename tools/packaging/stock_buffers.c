// For /etc/ld.so.preload: programs get the socket buffers that they would get if net.core.rmem_max
// and wmem_max were LIMIT, a macro. No namespace has these two settings for itself.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <sys/socket.h>

typedef int SetOption(int fd, int level, int name, const void* value, socklen_t size);

int setsockopt(int fd, int level, int name, const void* value, socklen_t size) {
  static const int kLimit = LIMIT;
  SetOption* const next = (SetOption*)dlsym(RTLD_NEXT, "setsockopt");
  const int sets_buffer = level == SOL_SOCKET && (name == SO_RCVBUF || name == SO_SNDBUF);
  if (sets_buffer && size == sizeof(int) && *(const int*)value > kLimit) value = &kLimit;
  return next(fd, level, name, value, size);
}
