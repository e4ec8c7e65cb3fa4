// Makes the command that runs a plan again on a target. Users can paste it in any directory.
//
//   ReplayCommand(info, "findings/a.yaml")
//       // "cmapsim replay --library=/lib/libcmap.so.4 /home/ann/findings/a.yaml"
#pragma once

#include <filesystem>
#include <string>
#include <system_error>

#include "conformance/targets/daemon/service_offer.h"
#include "conformance/targets/target.h"
#include "sim/core/shell.h"
#include "sim/world/memory/memory_limit.h"

namespace cmapsim {
inline namespace targets {

// The word by which the user called this command. main sets it; in tests it is "cmapsim".
[[nodiscard]] inline std::string& OwnCommand() {
  static std::string word = "cmapsim";
  return word;
}

// The options that name the daemon for live targets, each after a space. Empty: the machine's own
// daemon.
[[nodiscard]] inline std::string& OptionsOfDaemon() {
  static std::string options;
  return options;
}

// The option --expectations of this search, after a space. Empty: it has none.
[[nodiscard]] inline std::string& OptionOfExpectations() {
  static std::string option;
  return option;
}

// Returns the absolute path, quoted for a shell. A shipped file below fixtures/ keeps its name, by
// which the command finds it from any directory.
[[nodiscard]] inline std::string AbsoluteWord(const std::string& path) {
  std::error_code error;
  if (path.starts_with("fixtures/") && !std::filesystem::exists(path, error))
    return ShellWord(path);
  const std::filesystem::path whole = std::filesystem::absolute(path, error);
  return ShellWord(error ? path : whole.string());
}

// The option that selects the target's client: "--library=PATH", or "--driver=COMMAND".
[[nodiscard]] inline std::string OptionOf(const TargetInfo& target) {
  return target.is_driver ? "--driver=" + ShellWord(target.library)
                          : "--library=" + AbsoluteWord(target.library);
}

[[nodiscard]] inline std::string ReplayCommand(const TargetInfo& target, const std::string& plan,
                                               const std::string& options = {}) {
  std::string command =
      OwnCommand() + " replay" + options + MemoryLimitWords() + " " + OptionOf(target);
  if (target.service.starts_with(kByCommand)) {
    command += " --service-command=" + ShellWord(target.service.substr(kByCommand.size()));
  } else if (target.live()) {
    command += " --service=" + target.service + OptionsOfDaemon();
  }
  if (target.service != "corosync" && !target.libqb_directory.empty())
    command += " --corosync-library-dir=" + AbsoluteWord(target.libqb_directory);
  if (target.real_time) command += " --real-time";
  return command + OptionOfExpectations() + " " + AbsoluteWord(plan);
}

// The command that replays the plan in gdb. Empty: this target does not allow that. `place`: the
// value of --gdb.
[[nodiscard]] inline std::string DebugCommand(const TargetInfo& target, const std::string& plan,
                                              const std::string& place) {
  return target.schedules_client() ? ReplayCommand(target, plan, " " + ShellWord("--gdb=" + place))
                                   : "";
}

}  // namespace targets
}  // namespace cmapsim
