// The defects that genuine releases of corosync show in clusters, by the ids of their findings.
//
//   if (const KnownDefect* known = FindKnownDefect(CorosyncDefects(), "group.leave", "3.1.7")) ...
//
// A file:
//   defects:
//     - id: group.leave
//       also: [...]            # optional: its ids under further circumstances
//       versions: 3.1.7        # those known to show it: a version, a range, or a list
//       mended: 3.2.0          # optional: from this version on it counts again
//       reason: what goes wrong, in a sentence
//       evidence: fixtures/clusters/findings/leave-without-join.yaml
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// One entry of such a file.
struct KnownDefect {
  std::vector<std::string> ids;  // the evidence shows the first id
  std::vector<std::string> versions;
  std::string mended;
  std::string reason;
  std::string evidence;
};

// Parses the text of such a file. `file_name` is for error messages.
[[nodiscard]] ErrorOr<std::vector<KnownDefect>> LoadKnownDefects(std::string_view text,
                                                                 std::string_view file_name);
// The entries of fixtures/expectations/corosync_cluster.yaml, which is compiled in.
[[nodiscard]] const std::vector<KnownDefect>& CorosyncDefects();

// The defect with this id, unless `version` has its fix; otherwise null. Empty `version`: unknown.
[[nodiscard]] const KnownDefect* FindKnownDefect(const std::vector<KnownDefect>& defects,
                                                 std::string_view id, std::string_view version);

}  // namespace cluster
}  // namespace cmapsim
