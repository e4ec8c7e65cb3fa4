// Judges cmap_dispatch by its type: how many callbacks, which result, and whether it may block.
//
//   JudgeDispatch(state, call);          // it returned
//   JudgeBlockedDispatch(state, call);   // the run ended inside it
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/judge/sequential/run_state.h"

namespace cmapsim::inline judge {

void JudgeDispatch(RunState& state, const Call& call);

// The run ended as a deadlock or a stall inside this call.
void JudgeBlockedDispatch(RunState& state, const Call& call);

}  // namespace cmapsim::judge
