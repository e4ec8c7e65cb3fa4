// The threads of C11 (threads.h). The C library builds them on POSIX threads, but calls those by
// internal names that cannot be interposed. See interposed.inc.
#include <pthread.h>
#include <threads.h>

#include <cerrno>
#include <cstdint>
#include <memory>

#include "sim/host/calls/c11_threads.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {
namespace {

struct Start {
  thrd_start_t run;
  void* argument;
};

void* Run(void* start) {
  const Start mine = *static_cast<Start*>(start);
  std::free(start);
  return reinterpret_cast<void*>(static_cast<intptr_t>(mine.run(mine.argument)));
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int thrd_create(thrd_t* out, thrd_start_t run, void* argument) {
  auto* const start = static_cast<Start*>(std::malloc(sizeof(Start)));
  if (start == nullptr) return thrd_nomem;
  *start = {run, argument};
  const int error = pthread_create(out, nullptr, Run, start);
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

int thrd_sleep(const struct timespec* duration, struct timespec* left) {
  const int error = clock_nanosleep(CLOCK_REALTIME, 0, duration, left);
  return error == 0 ? 0 : error == EINTR ? -1 : -2;
}

}  // extern "C"
