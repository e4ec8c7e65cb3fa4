// What the lines of corosync's log mean. They are the same from 3.1.0 on.
//
//   MeaningOfLog("notice  [CFG   ] Config reload requested by node 1")->meaning == kReloads
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace trace {

// Classifies a line of the log. Nothing: it is of no kind that cmapsim recognises.
[[nodiscard]] std::optional<ev::Says> MeaningOfLog(std::string_view line);
// Whether the line means that the daemon is about to close the connections of its clients.
[[nodiscard]] inline bool ClosesConnections(const ev::Says& says) {
  return says.meaning == LogMeaning::kMustEnd || says.meaning == LogMeaning::kCloses;
}
// The line without its prefix, such as "error   [TOTEM ] ".
[[nodiscard]] std::string MessageInLog(std::string_view line);
// The line of corosync.conf that an error of the parser names. 0: there is none.
[[nodiscard]] int LineInParserError(std::string_view message);

}  // namespace trace
}  // namespace cmapsim
