#include "sim/trace/cluster/events.h"

#include <algorithm>
#include <array>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

constexpr auto kWords = std::to_array<std::string_view>(
    {"formed",    "unformed", "step",    "missed",   "reach",    "held",   "start",  "stop",
     "kill",      "end",      "log",     "phase",    "output",   "status", "twice",  "storm",
     "spins",     "look",     "calm",    "restless", "unjudged", "watch",  "blind",  "quorum",
     "ring",      "left",     "joins",   "view",     "got",      "broken", "last",   "cmap",
     "name",      "finding",  "remark",  "report",   "runs",     "crash",  "signal", "refused",
     "complaint", "meets",    "answers", "over",     "keys",     "power",  "boot",   "shutdown",
     "fence",     "resource", "rest",    "syslog",   "dc",       "wanted", "fenced", "fails"});
static_assert(kWords.size() == static_cast<size_t>(EventKind::kOperationFails) + 1);

}  // namespace

std::string FormatEvent(const ClusterEvent& event) {
  std::string line = std::to_string(event.at) + " " + std::to_string(event.node) + " ";
  line += kWords[static_cast<size_t>(event.kind)];
  for (const int64_t number : event.numbers) line.append(" ").append(std::to_string(number));
  if (!event.text.empty()) line.append(" : ").append(event.text);
  std::replace(line.begin(), line.end(), '\n', ' ');
  return line + "\n";
}

std::optional<ClusterEvent> ParseEvent(std::string_view line) {
  const auto at = ParseNumber<Nanos>(TakeTo(line, " "));
  const auto node = ParseNumber<int>(TakeTo(line, " "));
  const auto* const word = std::find(kWords.begin(), kWords.end(), TakeTo(line, " "));
  if (!at || !node || *node < kNoNode || *node > kStranger || word == kWords.end()) return {};
  ClusterEvent event = {*at, *node, static_cast<EventKind>(word - kWords.begin())};
  while (!line.empty() && !line.starts_with(": ")) {
    const auto number = ParseNumber<int64_t>(TakeTo(line, " "));
    if (!number) return {};
    event.numbers.push_back(*number);
  }
  if (!line.empty()) event.text = line.substr(2);
  return event;
}

}  // namespace trace
}  // namespace cmapsim
