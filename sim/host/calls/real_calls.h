// The C library's own functions for the rows of interposed.inc.
//
//   Real().read(fd, out, size);     // Linux's read, whoever calls
#pragma once

#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/klog.h>
#include <sys/mount.h>
#include <sys/msg.h>
#include <sys/reboot.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/swap.h>
#include <sys/timex.h>
#include <sys/xattr.h>
#include <utime.h>

#include <clocale>
#include <cstdlib>

#include "sim/injection/c_library.h"

// Only fortified programs see these declarations.
extern "C" {
int __dprintf_chk(int fd, int flag, const char* format, ...);
int __vdprintf_chk(int fd, int flag, const char* format, va_list arguments);
}

namespace cmapsim {
inline namespace host {

// A pointer to the C library's own function for each interposed call.
struct RealLibcCalls {
#define INTERPOSED(how, name, ...) decltype(&::name) name = NextFunction{#name};
#include "sim/host/calls/interposed.inc"
#undef INTERPOSED
};

// The functions that bypass the virtual host.
[[nodiscard]] inline const RealLibcCalls& Real() { return RealOf<RealLibcCalls>(); }

}  // namespace host
}  // namespace cmapsim
