// Reads the YAML files that list the known findings of a library's sweeps, with their reasons.
//
//   target: corosync
//   version: 3.1.7
//   known:
//     - signature: "crash: cmap_get: host.send.errno *: shm"
//       caller: libqb    # optional: the library whose call the fault hits
//       reason: ...
//       evidence: fixtures/plans/sweep/late-reply-crashes-get.yaml
//
// A signature is a glob (sim/core/match/glob.h).
#pragma once

#include <string>
#include <string_view>

#include "conformance/search/findings/finding.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace sweep {

// Parses the text of such a file. `file_name` is only for error messages.
[[nodiscard]] ErrorOr<KnownFindings> LoadKnownFindings(std::string_view text,
                                                       std::string_view file_name);

struct SweepExpectations {
  KnownFindings findings;
  bool is_corosync = true;  // the file says `target: corosync` (SweepOptions::is_corosync)
};
// Reads the file of --expectations. Empty `path`: returns the findings of corosync.
[[nodiscard]] ErrorOr<SweepExpectations> ReadSweepExpectations(const std::string& path);

// The known findings of corosync 3.1.7's library.
[[nodiscard]] const KnownFindings& CorosyncKnownFindings();

}  // namespace sweep
}  // namespace cmapsim
