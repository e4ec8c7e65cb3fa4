#include "conformance/sweep/repeated_points.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace sweep {
namespace {

constexpr size_t kFirstTried = 2;
constexpr int kPlacesInStep = 8;  // later calls of one name in one step are alike
constexpr int64_t kEndsTried = 24;

// "dispatch ALL" for "4 dispatch connection=0 mode=ALL".
std::string KindOfStep(const TraceLine& line) {
  std::string kind(line.Word(1));
  return kind.append(" ").append(FieldIn(line.rest, "mode"));
}

bool IsBetweenSamples(int64_t nth, int64_t count) {
  const int64_t step = std::max<int64_t>(count / kEndsTried, 1);
  return nth > kEndsTried && nth <= count - kEndsTried && nth % step != 0;
}

}  // namespace

RepeatedPoints::RepeatedPoints(std::string_view trace, const Occurrences& counts)
    : counts_(counts) {
  struct Alike {
    size_t count = 0;
    size_t last = 0;
  };
  std::map<std::pair<std::vector<bool>*, std::string>, Alike> groups;
  std::map<std::vector<bool>*, int> in_step;
  std::string before;
  std::string step;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' || line.mark == '@') {
      before = std::exchange(step, line.mark + KindOfStep(line));
      in_step.clear();
    }
    if (line.mark != '|') continue;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call && line.Word(0) != "service") continue;
    std::vector<bool>& points = call ? calls_[static_cast<size_t>(*call)] : requests_;
    const int place = std::min(++in_step[&points], kPlacesInStep);
    Alike& alike = groups[{&points, before + step + std::to_string(place)}];
    if (alike.count++ > kFirstTried) points[alike.last] = true;
    alike.last = points.size();
    points.push_back(false);
  }
}

bool RepeatedPoints::Has(const Fault& fault) const {
  const FaultRow& row = RowOf(fault.kind);
  const auto call = static_cast<size_t>(fault.call);
  const bool of_call = row.counts == FaultCounts::kCalls;
  const int64_t count =
      of_call ? counts_.calls[call] : counts_.kinds[static_cast<size_t>(fault.kind)];
  const std::vector<bool>& points = of_call ? calls_[call] : requests_;
  const bool shown = (of_call || row.counts == FaultCounts::kRequests) &&
                     std::cmp_equal(points.size(), count) && fault.nth <= count;
  return shown ? points[static_cast<size_t>(fault.nth - 1)] : IsBetweenSamples(fault.nth, count);
}

}  // namespace sweep
}  // namespace cmapsim
