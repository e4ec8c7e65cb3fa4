// A libcmap that makes system calls without the C library: cmap_inc asks for its user, and cmap_dec
// polls its connection. All other functions are those of the genuine library.
#include <corosync/cmap.h>
#include <poll.h>
#include <sys/syscall.h>

namespace {

long Raw(long number, long first = 0, long second = 0, long third = 0) {
  asm volatile("syscall"
               : "+a"(number)
               : "D"(first), "S"(second), "d"(third)
               : "rcx", "r11", "memory");
  return number;
}

}  // namespace

cs_error_t cmap_inc(cmap_handle_t /*handle*/, const char* /*key_name*/) {
  return Raw(SYS_getuid) >= 0 ? CS_OK : CS_ERR_LIBRARY;
}

cs_error_t cmap_dec(cmap_handle_t handle, const char* /*key_name*/) {
  pollfd entry = {-1, POLLIN, 0};
  cmap_fd_get(handle, &entry.fd);
  return Raw(SYS_poll, reinterpret_cast<long>(&entry), 1, 1000) == 0 ? CS_OK : CS_ERR_LIBRARY;
}
