// Turns what an input's peers have done into steps that `cmapsim run` can take.
//
// In a fuzzer, a node that leaves keeps its processes, as in a partition. In a plan, a `member`
// step kills them. So a node that has peers leaves by `cut`, and returns by `heal`.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fuzz {

// The argument has the steps of a run in their order, among them these records:
//
//   join_group    `bytes` is the group's name, and `joined` says whether the node is a member
//   say, leave_group
//   reset         the node's processes have ended; `member` steps say whether it leaves
//
// `node` and `context` together identify a peer. A peer whose join is `optional` is left out.
[[nodiscard]] std::vector<Step> WithStepsOfPeers(std::vector<Step> recorded);

}  // namespace fuzz
}  // namespace cmapsim
