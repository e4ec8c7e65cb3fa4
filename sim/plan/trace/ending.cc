#include "sim/plan/trace/ending.h"

#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace trace {
namespace {

// In the order of EndingKind.
constexpr std::string_view kEndings[] = {"finished", "deadlock", "stall", "livelock", "hang",
                                         "exit",     "crash",    "until", "limit"};

}  // namespace

std::string_view EndingName(EndingKind kind) { return kEndings[static_cast<size_t>(kind)]; }

std::span<const std::string_view> EndingNames() { return kEndings; }

std::optional<EndingKind> ParseEnding(std::string_view words) {
  const auto at = FindWord(TakeWord(words), kEndings);
  return at ? std::optional(static_cast<EndingKind>(*at)) : std::nullopt;
}

std::optional<TraceEnding> EndingOf(std::string_view trace) {
  const TraceLine line = TakeLastLine(trace);
  const auto kind = ParseEnding(line.rest);
  if (line.mark != '=' || !kind) return std::nullopt;
  TraceEnding ending;
  ending.at_ns = ParseNumber<Nanos>(line.time).value_or(0);
  ending.kind = *kind;
  ending.words = ending.detail = line.rest;
  const size_t ended = line.rest.find(kServiceEnded);
  if (ended != line.rest.npos) {
    ending.service_ended = line.rest.substr(ended + kServiceEnded.size());
    ending.detail = line.rest.substr(0, ended);
  }
  TakeWord(ending.detail);
  return ending;
}

std::string_view WithoutEnding(std::string_view trace) {
  std::string_view before = trace;
  return TakeLastLine(before).mark == '=' ? before : trace;
}

std::string EndingLine(Nanos at_ns, std::string_view words) {
  return std::to_string(at_ns).append(" = ").append(words).append("\n");
}

}  // namespace trace
}  // namespace cmapsim
