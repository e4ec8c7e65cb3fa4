// The virtual host's library discards these calls whoever makes them. But it is also loaded in
// worlds and in the test program, so they go through vsyslog, which it passes on there.
#include <syslog.h>

#include <cstdarg>

#include "sim/injection/c_library.h"

extern "C" {

void syslog(int priority, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsyslog(priority, format, arguments);
  va_end(arguments);
}

void __syslog_chk(int priority, int /*flag*/, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsyslog(priority, format, arguments);
  va_end(arguments);
}

void __vsyslog_chk(int priority, int /*flag*/, const char* format, va_list arguments) {
  vsyslog(priority, format, arguments);
}

}  // extern "C"
