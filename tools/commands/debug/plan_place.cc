#include "tools/commands/debug/plan_place.h"

#include <algorithm>
#include <span>

#include "sim/core/text.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace tools {

namespace {

// The number of the last such line. 0: there is none.
template <typename Holds>
int64_t LastLineWhere(std::span<const TraceLine> lines, Holds holds) {
  return lines.rend() - std::find_if(lines.rbegin(), lines.rend(), holds);
}

// A wrong cmap_dec shows only in a later cmap_get, so the clause's own function counts.
int64_t WrongCall(const std::string& clause, std::span<const TraceLine> lines,
                  const std::vector<Observation>& observations) {
  const auto broken = std::ranges::find_if(observations, [&](const Observation& seen) {
    return seen.clause == clause && seen.conformity != Conformity::kConforms;
  });
  const int64_t shown = LastLineWhere(lines, [&](const TraceLine& line) {
    return broken != observations.end() && line.mark == '>' &&
           line.Word(0) == std::to_string(broken->step);
  });
  if (shown > 0) lines = lines.first(static_cast<size_t>(shown));
  const std::string page = clause.substr(0, clause.find('.'));
  const auto last_call = [&](const std::string& prefix) {
    return LastLineWhere(
        lines, [&](const TraceLine& line) { return FunctionCalledIn(line).starts_with(prefix); });
  };
  const int64_t of_page = page.empty() ? 0 : last_call(page);
  return of_page > 0 ? of_page : std::max<int64_t>(last_call("cmap_"), 1);
}

}  // namespace

ErrorOr<int64_t> LineAt(const DebugStop& place, const std::vector<TraceLine>& trace,
                        const std::vector<Observation>& observations) {
  const auto first = [&](auto holds) -> ErrorOr<int64_t> {
    const auto found = std::ranges::find_if(trace, holds);
    if (found == trace.end()) return Error(WhyNotReached(place));
    return found - trace.begin() + 1;
  };
  switch (place.kind) {
    case DebugStop::kWrong:
      if (ShowsCrash(trace.back())) return std::ssize(trace);
      return WrongCall(trace.back().Word(0) == "finished" ? place.clause : "", trace, observations);
    case DebugStop::kCrash:
      return first(&ShowsCrash);
    case DebugStop::kFault:
      if (auto fault = first([](const TraceLine& line) { return line.mark == '*'; })) return fault;
      return first(
          [](const TraceLine& line) { return line.mark == '@' && line.Word(1) == "service"; });
    case DebugStop::kEnd:
      return std::ssize(trace);
    case DebugStop::kTime:
      return first(
          [&](const TraceLine& line) { return ParseNumber<Nanos>(line.time) >= place.at; });
    default:
      if (place.line > std::ssize(trace)) return Error(WhyNotReached(place));
      return place.line;
  }
}

std::string FunctionCalledIn(const TraceLine& line) {
  const auto op = line.mark == '>' ? ParseOp(line.Word(1)) : std::nullopt;
  return op && IsLibraryCall(*op) ? FunctionOf(*op) : "";
}

bool ShowsCrash(const TraceLine& line) {
  const std::string text = std::string(line.text) + "\n";
  const auto ending = EndingOf(text);
  return ending &&
         (ending->kind == EndingKind::kCrash || ending->service_ended.starts_with("signal"));
}

}  // namespace tools
}  // namespace cmapsim
