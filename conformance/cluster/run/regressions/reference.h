// The *reference* is the build of corosync against which a check decides whether a finding is new.
#pragma once

#include <optional>
#include <string>

#include "conformance/cluster/report/recorded_target.h"
#include "conformance/cluster/run/cluster_run.h"

namespace cmapsim {
inline namespace cluster {

struct Reference {
  Builds builds;
  bool comes_from_old_results = false;
  bool is_named = false;  // by --reference
};

// Finds the build that --reference names, and prepares it to run the same plans as `tested`.
[[nodiscard]] ErrorOr<Builds> FindReference(const std::string& name, const Builds& tested);
// Chooses the named build, or else the daemon of the old results, or else the installed corosync if
// it is not the tested one.
[[nodiscard]] ErrorOr<std::optional<Reference>> ChooseReference(const std::string& name,
                                                                const Builds& tested,
                                                                const RecordedTarget* old);

}  // namespace cluster
}  // namespace cmapsim
