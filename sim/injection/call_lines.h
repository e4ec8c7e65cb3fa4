// Completes the trace lines of interposed calls whose result is more than a number. Each function
// adds arguments and result to a `line` that the caller has begun, and ends it. If `line` is null,
// it does nothing.
#pragma once

#include <poll.h>
#include <sys/epoll.h>

#include <span>

#include "sim/plan/client/trace_writer.h"

namespace cmapsim {
inline namespace injection {

inline void TracePoll(TraceWriter* line, std::span<const pollfd> fds, Nanos timeout_ns, int ready) {
  if (line == nullptr) return;
  for (const pollfd& each : fds) {
    line->Field("fd", each.fd).Field("events", each.events);
    if (ready >= 0) line->Field("revents", each.revents);
  }
  line->Field("timeout", timeout_ns).Field("result", ready).End();
}

inline void TraceEpoll(TraceWriter* line, int fd, const epoll_event* events, Nanos timeout_ns,
                       int count) {
  if (line == nullptr) return;
  line->Int(fd);
  for (int i = 0; i < count; ++i) line->Field("events", events[i].events);
  line->Field("timeout", timeout_ns).Field("result", count).End();
}

// For a switch of threads before the call number `at`, or with 0 at any other place.
inline void TraceSwitch(TraceWriter* line, int from, int to, int64_t at) {
  if (line == nullptr) return;
  line->Field("from", from).Field("to", to);
  if (at != 0) line->Field("at", at);
  line->End();
}

// For mmap(2). It writes only whether the call failed, because no line may contain an address.
inline void TraceMapping(TraceWriter* line, int fd, size_t size, bool failed) {
  if (line == nullptr) return;
  line->Int(fd).Field("size", static_cast<int64_t>(size)).Word(failed ? "failed" : "mapped").End();
}

}  // namespace injection
}  // namespace cmapsim
