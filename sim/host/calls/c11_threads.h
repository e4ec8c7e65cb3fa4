// What the functions of C11's threads need to call those of POSIX.
#pragma once

#include <pthread.h>
#include <threads.h>

#include <cerrno>

namespace cmapsim::inline host {

[[nodiscard]] inline int ToC11(int error) {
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

// The C library's types for both have the same layout.
[[nodiscard]] inline pthread_mutex_t* Of(mtx_t* mutex) {
  return reinterpret_cast<pthread_mutex_t*>(mutex);
}

[[nodiscard]] inline pthread_cond_t* Of(cnd_t* condition) {
  return reinterpret_cast<pthread_cond_t*>(condition);
}

}  // namespace cmapsim::host
