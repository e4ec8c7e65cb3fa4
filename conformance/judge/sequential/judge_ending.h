// Judges how a run ended. A call may block for ever only if its page allows it.
//
//   JudgeEnding(state, EndingKind::kDeadlock, "");
#pragma once

#include <string>
#include <string_view>

#include "conformance/judge/sequential/run_state.h"

namespace cmapsim::inline judge {

// Returns false if the ending does not fit the trace before it.
[[nodiscard]] bool JudgeEnding(RunState& state, EndingKind kind, std::string_view detail,
                               const Step* last_call);

}  // namespace cmapsim::judge
