// The defects that genuine releases of corosync show in clusters, by the ids of their findings.
//
//   if (const KnownDefect* known = FindKnownDefect(CorosyncDefects(), "group.leave", "3.1.7")) ...
//
// A file:
//   defects:
//     - id: group.leave        # optional with `in_evidence`
//       also: [...]            # optional: its ids under further circumstances
//       versions: 3.1.7        # those known to show it: a version, a range, or a list
//       mended: 3.2.0          # optional: from this version on it counts again
//       since: 3.0.0           # optional: only a build that is known to be that late has it
//       since_knet: 1.35       # optional: a knet that is known to be earlier does not have it
//       in_evidence: command.expected/step   # optional: an id that it has only in those plans,
//       text: ...              # and only with this text, or one of a list
//       reason: what goes wrong, in a sentence
//       evidence: fixtures/clusters/findings/leave-without-join.yaml   # or a list
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

struct KnownDefect {
  std::vector<std::string> ids;  // the evidence shows the first id
  std::vector<std::string> versions;
  std::string mended;
  std::string reason;
  std::vector<std::string> evidence;
  std::string since;
  std::string since_knet;
  std::string in_evidence;
  std::vector<std::string> texts;

  // Tells whether a build with these versions may have it. An empty one is unknown.
  [[nodiscard]] bool IsIn(std::string_view corosync, std::string_view knet = {}) const;
  // The written plans are meant for a build without such a defect, so any of them may meet it.
  [[nodiscard]] bool is_of_other_releases() const { return !since.empty() || !since_knet.empty(); }
  [[nodiscard]] bool HasEvidence(const std::string& name) const {
    return std::ranges::any_of(evidence, [&](auto& path) { return path.ends_with("/" + name); });
  }
};

// Parses the text of such a file. `file_name` is for error messages.
[[nodiscard]] ErrorOr<std::vector<KnownDefect>> LoadKnownDefects(std::string_view text,
                                                                 std::string_view file_name);
// The entries of fixtures/expectations/corosync_cluster.yaml, which is compiled in.
[[nodiscard]] const std::vector<KnownDefect>& CorosyncDefects();

// The defect with this id, unless `version` has its fix; otherwise null. Empty `version`: unknown.
[[nodiscard]] const KnownDefect* FindKnownDefect(const std::vector<KnownDefect>& defects,
                                                 std::string_view id, std::string_view version);

// The id of a node whose links do not work because its knet has a hash and no cipher.
inline constexpr char kIdOfHashOnly[] = "members.return/hash-only";

// The id of a finding that may follow from a node that has rejoined while pacemaker waited for its
// watchdog.
[[nodiscard]] inline std::string IfRejoined(bool has_rejoined, const std::string& id) {
  return has_rejoined ? id + "/rejoined" : id;
}
// Describes the known defect of pacemaker with this id, to follow "is". Empty: there is none.
[[nodiscard]] std::string DefectOfPacemaker(std::string_view id);

}  // namespace cluster
}  // namespace cmapsim
