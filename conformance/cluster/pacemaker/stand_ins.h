// Makes a user's CIB one that simulated nodes can run: its agents become cmapsim's, and lose the
// parameters that these do not need. So no password reaches a node, unless the plan keeps an agent.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/pacemaker/cib.h"

namespace cmapsim {
inline namespace cluster {

struct SimulatedCib {
  std::string text;
  std::vector<std::string> secrets = {};  // the secrets that the text still contains
};

// `schema`: for `validate-with`. `ids`: corosync's nodeids, by node name.
[[nodiscard]] SimulatedCib WithStandIns(Cib cib, const ClusterPlan& plan, const std::string& schema,
                                        const std::map<std::string, uint32_t>& ids);
// Which agents are replaced. Nearly each CIB gets these notes.
[[nodiscard]] std::vector<std::string> NotesOnReplacing(const ClusterPlan& plan);
// What the stand-ins assume of this CIB, or leave out of it.
[[nodiscard]] std::vector<std::string> NotesOnStandIns(const Cib& cib, const ClusterPlan& plan);

// Replaces each secret that stands as a word.
[[nodiscard]] std::string WithoutSecrets(std::string text, const std::vector<std::string>& secrets);

}  // namespace cluster
}  // namespace cmapsim
