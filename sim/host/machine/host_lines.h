// Writes the trace's lines about interposed calls and thread switches (its "host level"), if the
// run asks for them.
//
//   if (TraceWriter* const line = lines.Line("task")) line->Int(number).End();   // 0 | task 1
//   lines.Result(LibcCall::close, fd, 0);                            // 0 | close 64 result=0
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/host/machine/timeline.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace host {

class HostLines {
 public:
  HostLines(TraceWriter& trace, const Timeline& time)
      : trace_(trace), time_(time), starts_(LibcCallNames().begin(), LibcCallNames().end()) {}

  [[nodiscard]] bool wanted() const { return wanted_; }
  void SetWanted(bool wanted) { wanted_ = wanted; }

  // Begins a line, which the caller ends. Null where it is not wanted.
  [[nodiscard]] TraceWriter* Line(std::string_view word) {
    return wanted_ ? &trace_.BeginLine(time_.Now(), '|').Word(word) : nullptr;
  }
  // Writes the line of a call with its result, and with its argument if that is deterministic.
  void Result(LibcCall call, int64_t argument, int64_t result) {
    if (wanted_) trace_.Result(time_.Now(), starts_[static_cast<size_t>(call)], argument, result);
  }
  void Result(LibcCall call, int64_t result) {
    if (wanted_) trace_.Result(time_.Now(), starts_[static_cast<size_t>(call)], result);
  }

 private:
  TraceWriter& trace_;
  const Timeline& time_;
  std::vector<TraceWriter::CallStart> starts_;  // by LibcCall
  bool wanted_ = true;
};

}  // namespace host
}  // namespace cmapsim
