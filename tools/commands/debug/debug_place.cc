#include "tools/commands/debug/debug_place.h"

#include <algorithm>
#include <optional>
#include <string>

#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/trace/line.h"

namespace cmapsim {
inline namespace tools {

namespace {

// "90s" as in plans, or "12.750905" and "12.5s" as in the output of a cluster.
std::optional<Nanos> ParseInstant(std::string_view text) {
  constexpr size_t kDigits = 9;
  const int sign = text.starts_with('-') ? -1 : 1;
  text.remove_prefix(sign < 0 ? 1 : 0);
  if (text.find('.') == text.npos) {
    const auto duration = ParseDuration(text);
    return duration ? std::optional(sign * *duration) : std::nullopt;
  }
  text.remove_suffix(text.ends_with('s') ? 1 : 0);
  const auto seconds = ParseNumber<uint32_t>(TakeTo(text, "."));
  const auto fraction =
      ParseNumber<uint32_t>(std::string(text).append(kDigits, '0').substr(0, kDigits));
  if (!seconds || !fraction || text.empty() || text.size() > kDigits) return std::nullopt;
  return sign * (*seconds * kSecond + *fraction);
}

bool Take(std::string_view word, DebugPlace& place) {
  constexpr std::string_view kKinds[] = {kWhereItGoesWrong, "crash", "fault", "end"};
  std::string_view value = word;
  const std::string_view name = TakeTo(value, "=");
  if (name == "node" || name == "process") {
    (name == "node" ? place.node : place.process) = value;
    return !value.empty();
  }
  if (place.kind != DebugPlace::kWrong) return false;
  if (name == "line") {
    place.kind = DebugPlace::kLine;
    return (place.line = ParseNumber<int64_t>(value).value_or(0)) != 0;
  }
  if (const auto* const kind = std::ranges::find(kKinds, word); kind != std::end(kKinds)) {
    place.kind = static_cast<DebugPlace::Kind>(kind - std::begin(kKinds));
    return true;
  }
  const auto at = ParseInstant(name == "time" ? value : word);
  place.kind = DebugPlace::kTime;
  place.at = at.value_or(0);
  return at.has_value();
}

}  // namespace

ErrorOr<DebugPlace> ParseDebugPlace(std::string_view text) {
  DebugPlace place;
  do {
    const std::string_view word = TakeTo(text, ", ");
    if (Take(word, place)) continue;
    return Error(Quoted(word) +
                 " is invalid; expected one of crash, fault, end, a time such as 90s or 12.5s, "
                 "and line=N, and perhaps ,node=NAME and ,process=NAME");
  } while (!text.empty());
  return place;
}

ErrorOr<int64_t> LineAt(const DebugPlace& place, std::string_view trace) {
  int64_t last_call = 1;
  for (int64_t number = 1; !trace.empty(); ++number) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>') last_call = number;
    // A plan that was shrunk ends with the call that is wrong.
    if (line.mark == '=' && line.Word(0) == "finished" && place.kind == DebugPlace::kWrong)
      return last_call;
    const bool is_last = line.mark == '=';
    if (is_last && line.Word(0) == "crash" && place.kind <= DebugPlace::kCrash) return number;
    if (is_last && (place.kind == DebugPlace::kEnd || place.kind == DebugPlace::kWrong))
      return number;
    if ((place.kind == DebugPlace::kFault && line.mark == '*') ||
        (place.kind == DebugPlace::kLine && number == place.line) ||
        (place.kind == DebugPlace::kTime && ParseNumber<Nanos>(line.time) >= place.at)) {
      return number;
    }
  }
  return Error(WhyNotReached(place));
}

std::string WhyNotReached(const DebugPlace& place) {
  std::string who = place.process.empty() ? "the program" : "the process " + place.process;
  if (!place.node.empty()) who += " on " + place.node;
  switch (place.kind) {
    case DebugPlace::kWrong:
      return who + " neither crashes nor hangs; --gdb=fault, --gdb=end or a time stop it elsewhere";
    case DebugPlace::kCrash:
      return who + " does not crash";
    case DebugPlace::kFault:
      return "no fault is injected; for a step such as `service kill`, give its time";
    case DebugPlace::kEnd:
      return who + " does not end by itself";
    case DebugPlace::kTime:
      return "the run ends before that time";
    default:
      return "the trace has no such line, or only in its summary";
  }
}

}  // namespace tools
}  // namespace cmapsim
