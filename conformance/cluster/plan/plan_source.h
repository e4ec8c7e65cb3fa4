// Where the parts of a cluster's plan stand in its file, for messages.
//
//   source.Place(source.steps[2]) == "a.yaml:7: "
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/cluster/plan/settings.h"

namespace cmapsim {
inline namespace cluster {

// The file and the line numbers of a plan's parts, and the parser's notes. A search changes the
// steps of a plan, so settings and keys are looked up by what they say.
struct PlanSource {
  std::string file = {};               // empty: the plan is generated
  std::vector<Setting> settings = {};  // of all sections in the plan
  std::vector<int> keys = {};          // the line of each key
  std::vector<int> steps = {};
  std::string sbd_file = {};  // the file with sbd's settings
  std::string sbd_dump = {};  // the output of `sbd dump`, or the report that has it
  bool assumes_msgwait = false;
  std::vector<std::string> notes = {};   // notes on the files that the plan names
  std::vector<std::string> unused = {};  // notes on the settings of sbd that have no effect
  // Who starts the daemons of a quorum device. The parser takes kCommands if a command seems to,
  // unless it is given kCmapsim.
  enum : uint8_t { kUnknown, kCommands, kCmapsim } device_starter = kUnknown;

  [[nodiscard]] std::string Place(int line) const {
    return file + ":" + std::to_string(line) + ": ";
  }
};

}  // namespace cluster
}  // namespace cmapsim
