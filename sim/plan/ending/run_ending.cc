#include "sim/plan/ending/run_ending.h"

#include <sys/wait.h>

#include <algorithm>

#include "sim/core/text.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace plan {

RunEnding RunEnding::Parse(std::string_view text) {
  using enum EndingKind;
  // These names are in the order of RunLimit.
  constexpr std::string_view kLimits[] = {"trace",    "output",    "processes",
                                          "cpu-time", "real-time", "memory"};
  RunEnding end;
  end.text = text;
  end.kind = ParseEnding(TakeTo(text, " ")).value_or(kFinished);
  if (end.kind == kExit) end.status = ParseNumber<int>(text);
  if (end.kind == kCrash) end.signal = ParseSignal(text);
  if (end.kind == kLimit)
    end.limit = static_cast<RunLimit>(std::ranges::find(kLimits, text) - kLimits);
  if (end.kind == kDeadlock || end.kind == kStall) end.waits_in = text;
  return end;
}

std::string EndingOfStatus(int status) {
  if (WIFSIGNALED(status)) return "crash " + SignalName(WTERMSIG(status));
  return "exit " + std::to_string(WEXITSTATUS(status));
}

}  // namespace plan
}  // namespace cmapsim
