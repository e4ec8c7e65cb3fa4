#include "tools/commands/debug/debug_place.h"

#include <algorithm>
#include <optional>
#include <string>

#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace tools {

namespace {

// "90s" as in plans, "1.5ms", or "12.750905" as in the output of a cluster.
std::optional<Nanos> ParseInstant(std::string_view text) {
  const int sign = text.starts_with('-') ? -1 : 1;
  text.remove_prefix(sign < 0 ? 1 : 0);
  if (text.find('.') == text.npos) {
    const auto duration = ParseDuration(text);
    return duration ? std::optional(sign * *duration) : std::nullopt;
  }
  const std::string whole(TakeTo(text, "."));
  const std::string_view fraction = text.substr(0, text.find_first_not_of("0123456789"));
  const std::string unit(fraction == text ? "s" : text.substr(fraction.size()));
  auto sum = ParseDuration(whole + unit);
  auto step = ParseDuration("1" + unit);
  if (!sum || !step || fraction.empty() || unit.find_first_of("0123456789") != unit.npos)
    return std::nullopt;
  for (const char digit : fraction) *sum += (digit - '0') * (*step /= 10);
  return sign * *sum;
}

bool ParsePlaceWord(std::string_view word, DebugStop& place) {
  constexpr std::string_view kKinds[] = {kWhereItGoesWrong, "crash", "fault", "end"};
  std::string_view value = word;
  const std::string_view name = TakeTo(value, "=");
  if (name == "node" || name == "process") {
    (name == "node" ? place.node : place.process) = value;
    return !value.empty();
  }
  if (name == "program") return (place.program = ParseNumber<int>(value).value_or(0)) > 0;
  if (place.kind != DebugStop::kWrong || !place.clause.empty()) return false;
  if (name == "clause") return !(place.clause = value).empty();
  if (name == "line") {
    place.kind = DebugStop::kLine;
    return (place.line = ParseNumber<int64_t>(value).value_or(0)) != 0;
  }
  if (const auto* const kind = std::ranges::find(kKinds, word); kind != std::end(kKinds)) {
    place.kind = static_cast<DebugStop::Kind>(kind - std::begin(kKinds));
    return true;
  }
  const auto at = ParseInstant(name == "time" ? value : word);
  place.kind = DebugStop::kTime;
  place.at = at.value_or(0);
  return at.has_value();
}

}  // namespace

ErrorOr<DebugStop> ParseDebugPlace(std::string_view text) {
  DebugStop place;
  do {
    const std::string_view word = TakeTo(text, ", ");
    if (ParsePlaceWord(word, place)) continue;
    return Error(Quoted(word) +
                 " is invalid; expected crash, fault, end, line=N or a time such as 12.5s, "
                 "optionally followed by ,node=NAME and ,process=NAME or ,program=N");
  } while (!text.empty());
  return place;
}

std::string WhyNotReached(const DebugStop& place) {
  std::string who = place.process.empty() ? "the program" : "the process " + place.process;
  if (!place.node.empty()) who += " on " + place.node;
  switch (place.kind) {
    case DebugStop::kWrong:
      return who +
             " did not crash or hang; to stop it elsewhere, use --gdb=fault, --gdb=end or "
             "--gdb=TIME";
    case DebugStop::kCrash:
      return who + " did not crash";
    case DebugStop::kFault:
      return "no fault was injected";
    case DebugStop::kEnd:
      return who + " did not exit by itself";
    case DebugStop::kTime:
      return "the run ended before that time";
    default:
      return "the trace has no such line, or the line belongs to the summary at the end of the "
             "trace";
  }
}

}  // namespace tools
}  // namespace cmapsim
