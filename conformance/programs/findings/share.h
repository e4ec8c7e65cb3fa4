// What a shard of a program's search keeps beside its findings. Which causes are one defect, and
// so their ids, can be decided only over all shards.
#pragma once

#include <vector>

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/situations/further_reaction.h"

namespace cmapsim {
inline namespace programs {

// The intermediate results of one shard, which the merge of all shards needs.
struct ProgramShare {
  std::vector<ProgramCause> causes = {};  // before SortOut
  std::vector<LateChangeRun> further = {};
  bool needs_further = true;  // false: the program is known not to react
};

}  // namespace programs
}  // namespace cmapsim
