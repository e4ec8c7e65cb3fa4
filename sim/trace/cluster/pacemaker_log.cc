#include "sim/trace/cluster/pacemaker_log.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

// Takes all up to the end of the words away, if the line has them.
bool Skip(std::string_view& line, std::string_view words) {
  const size_t at = line.find(words);
  if (at != line.npos) line.remove_prefix(at + words.size());
  return at != line.npos;
}

// Without the details for developers.
std::string Sentence(std::string_view rest) {
  rest = rest.substr(0, rest.find(" | "));
  return std::string(rest.substr(0, rest.find_last_not_of(' ') + 1));
}

std::optional<ClusterEvent> FailedOperationIn(std::string_view rest) {
  const std::string operation(TakeTo(rest, " "));
  if (!Skip(rest, "operation for ")) return std::nullopt;
  const std::string resource(TakeTo(rest, " "));
  if (!Skip(rest, ": ")) return std::nullopt;
  const std::string result = Sentence(rest);
  const auto is = [&](std::string_view word) {
    return result.size() >= word.size() &&
           std::ranges::equal(word, result.substr(0, word.size()),
                              [](char lower, char given) { return lower == (given | ' '); });
  };
  const bool is_answer = operation == "probe" && (is("not running") || is("promoted"));
  if (is_answer || is("ok") || is("cancelled") || (is("promoted") && result.size() == 8)) {
    return std::nullopt;
  }
  return ClusterEvent{.kind = EventKind::kOperationFails,
                      .text = operation + " " + resource + " " + result};
}

}  // namespace

std::string_view NewControllerState(std::string_view line) {
  const bool tells = line.starts_with("pacemaker-controld") && Skip(line, "State transition ") &&
                     Skip(line, " -> ");
  return tells ? TakeTo(line, " ") : std::string_view();
}

std::optional<ClusterEvent> EventInLog(std::string_view line, std::span<const std::string> names) {
  const auto take_node = [&] {
    return std::ranges::find(names, TakeTo(line, " ")) - names.begin();
  };
  if (line.starts_with("pacemaker-schedulerd") && Skip(line, ": Cluster node ")) {
    const int64_t target = take_node();
    if (target == std::ssize(names) || !Skip(line, "will be fenced: ")) return std::nullopt;
    return ClusterEvent{
        .kind = EventKind::kFenceWanted, .numbers = {target}, .text = Sentence(line)};
  }
  if (!line.starts_with("pacemaker-controld")) return std::nullopt;
  if (Skip(line, ": Result of ")) return FailedOperationIn(line);
  if (!Skip(line, ": Peer ")) return std::nullopt;
  const int64_t target = take_node();
  const bool succeeds = line.starts_with("was terminated");
  if (target == std::ssize(names) || (!succeeds && !line.starts_with("was not terminated"))) {
    return std::nullopt;
  }
  Skip(line, ": ");
  return ClusterEvent{.kind = EventKind::kFenceResult,
                      .numbers = {target, succeeds ? 1 : 0},
                      .text = succeeds ? "" : Sentence(line)};
}

}  // namespace trace
}  // namespace cmapsim
