// Records what a library does to the program's process: what its calls have changed
// (sim/plan/client/process_state.h), and whether it holds back a signal that comes in a wait.
#pragma once

#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

void JudgeProcess(const History& history, const JudgeOptions& options,
                  std::vector<Observation>& observations);

}  // namespace judge
}  // namespace cmapsim
