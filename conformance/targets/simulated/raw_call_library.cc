// A libcmap that makes system calls without the C library: cmap_inc compares its process id, and
// cmap_dec polls its connection and frees a descriptor and a mapping. All other functions are those
// of the genuine library.
#include <corosync/cmap.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

long RawSystemCall(long number, long first = 0, long second = 0, long third = 0) {
  asm volatile("syscall"
               : "+a"(number)
               : "D"(first), "S"(second), "d"(third)
               : "rcx", "r11", "memory");
  return number;
}

}  // namespace

cs_error_t cmap_inc(cmap_handle_t /*handle*/, const char* /*key_name*/) {
  return RawSystemCall(SYS_getpid) == getpid() ? CS_OK : CS_ERR_LIBRARY;
}

cs_error_t cmap_dec(cmap_handle_t handle, const char* /*key_name*/) {
  RawSystemCall(SYS_close, eventfd(0, 0));
  RawSystemCall(
      SYS_munmap,
      reinterpret_cast<long>(mmap(nullptr, 1, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)), 1);
  pollfd entry = {-1, POLLIN, 0};
  cmap_fd_get(handle, &entry.fd);
  return RawSystemCall(SYS_poll, reinterpret_cast<long>(&entry), 1, 1000) == 0 ? CS_OK
                                                                               : CS_ERR_LIBRARY;
}
