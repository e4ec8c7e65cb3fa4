// Rewrites a user's CIB so that simulated nodes can run it: its agents are replaced by cmapsim's,
// the *stand-ins*, and lose the parameters that these do not need. So no password reaches a node,
// unless the plan keeps an agent.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {

// The rewritten CIB, as XML.
struct SimulatedCib {
  std::string text;
  std::vector<std::string> secrets = {};  // the secrets that the text still contains
};

// Rewrites the CIB. `schema`: for `validate-with`. `ids`: corosync's nodeids, by node name.
[[nodiscard]] SimulatedCib WithStandIns(Cib cib, const ClusterPlan& plan, const std::string& schema,
                                        const std::map<std::string, uint32_t>& ids);
// Notes for the user on which agents are replaced. Nearly each CIB gets them.
[[nodiscard]] std::vector<std::string> NotesOnReplacing(const ClusterPlan& plan);
// Notes for the user on what the stand-ins assume of this CIB, or leave out of it.
[[nodiscard]] std::vector<std::string> NotesOnStandIns(const Cib& cib, const ClusterPlan& plan);

// Masks the secrets in the text. A short one is masked only where it is a whole word.
[[nodiscard]] std::string WithoutSecrets(std::string text, const std::vector<std::string>& secrets);

}  // namespace cluster
}  // namespace cmapsim
