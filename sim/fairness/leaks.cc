#include "sim/fairness/leaks.h"

#include <algorithm>
#include <set>

#include "sim/core/text.h"
#include "sim/plan/operations.h"
#include "sim/trace/line.h"

namespace cmapsim {
inline namespace fairness {
namespace {

class DescriptorReader {
 public:
  void OnHostCall(const TraceLine& line) {
    constexpr std::string_view kOpening[] = {"socket",   "accept",       "open",
                                             "dup",      "eventfd",      "timerfd_create",
                                             "signalfd", "epoll_create", "epoll_create1"};
    const std::string_view call = line.Word(0);
    if (call == "close") {
      const int64_t fd = ParseNumber<int64_t>(line.Word(1)).value_or(-1);
      open.erase(fd);
      for (auto& [number, sockets] : connecting_) sockets.erase(fd);
    }
    if (std::ranges::count(kOpening, call) == 0) return;
    const int64_t fd = NumberIn(line.rest, "result").value_or(-1);
    if (fd < 0) return;
    // Libqb needs the descriptor of a file only until it has mapped it.
    open[fd] = {.call = call, .is_of_library = IsFileOfLibqb(line.Word(1))};
    // A line does not name its thread, so the call that began last counts.
    if (call == "socket" && !connecting_.empty()) connecting_.rbegin()->second.insert(fd);
  }

  void OnCall(int64_t number, const TraceLine& line) {
    const auto op = ParseOp(line.Word(1));
    if (op && MakesConnection(*op)) connecting_[number];
    if (op == Op::kFinalize) finalizing_[number] = FieldIn(line.rest, "handle");
  }

  void OnReturn(int64_t number, const TraceLine& line) {
    const bool is_ok = line.Word(1) == "CS_OK";
    if (const auto made = connecting_.extract(number)) {
      for (const int64_t fd : made.mapped()) {
        open[fd].handle = FieldIn(line.rest, "handle");
        open[fd].is_of_library = !is_ok;
      }
    }
    if (const auto ended = finalizing_.extract(number); ended && is_ok) {
      for (auto& [fd, one] : open) one.is_of_library |= one.handle == ended.mapped();
    }
  }

  std::map<int64_t, OpenDescriptor> open;

 private:
  // By the numbers of calls that have not returned: their sockets, and their handle.
  std::map<int64_t, std::set<int64_t>> connecting_;
  std::map<int64_t, std::string_view> finalizing_;
};

}  // namespace

std::map<int64_t, OpenDescriptor> OpenDescriptorsIn(std::string_view trace) {
  DescriptorReader reader;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const int64_t number = ParseNumber<int64_t>(line.Word(0)).value_or(-1);
    if (line.mark == '|') reader.OnHostCall(line);
    if (line.mark == '>') reader.OnCall(number, line);
    if (line.mark == '<') reader.OnReturn(number, line);
  }
  return std::move(reader.open);
}

}  // namespace fairness
}  // namespace cmapsim
