// The keys that describe a cluster's members and votes. A fresh corosync has no votequorum, and is
// the only member of its cluster.
#pragma once

#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"
#include "sim/service/model/cluster_view.h"

namespace cmapsim::model {

inline constexpr char kProviderKey[] = "quorum.provider";
inline constexpr char kVotequorumProvider[] = "corosync_votequorum";

// These two return keys as corosync 3.1.7 has them once all listed nodes have joined.
// `quorum.provider`, and those below `runtime.votequorum.`.
[[nodiscard]] KeyValues VotequorumKeys(const KeyReader& keys);
// Those below `runtime.members.`.
[[nodiscard]] KeyValues MemberKeys(const KeyReader& keys);

// A plan has votequorum, like the default of `--corosync`, unless it lists all keys, has a
// configuration, or removes the provider. This sets those of VotequorumKeys that are missing.
void AddImpliedVotequorum(const Plan& plan, cmap::Service& maps);
// Whether the plan leaves the nodelist and the provider to cmapsim, except for `added_keys`.
[[nodiscard]] bool HasDefaultCluster(const Plan& plan);

}  // namespace cmapsim::model
