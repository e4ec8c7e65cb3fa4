// Updates a file of expectations from the results of a check.
//
//   auto update = UpdateExpectations(text, reports, identity.command);
//   for (const std::string& change : update->changes) ...   // "added: cmap_get.value: ..."
//   update->text                                            // of the new file
//
// The update keeps comments, entries that are still true, and entries that no case tested. It drops
// departures that no longer show, and adds new ones with their evidence. Failures that need a
// fault get one entry for each kind of fault and effect, which names what was seen.
// Existing entries that describe faults are always kept.
//
// The same check can still fail with the new file: if cases were omitted after crashes, if a clause
// has too little evidence, or if a departure occurs in a version that `mended` declares fixed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/target_report.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace report {

// The new text of a file of expectations, and what has changed in it.
struct ExpectationsUpdate {
  std::string text;
  std::vector<std::string> changes;  // a line for each, for people
  Expectations expectations;         // of `text`
};

// Returns the text of a first file of expectations for a library that is not corosync's. It has
// those known departures of corosync's library that `reports` show for this library too.
[[nodiscard]] std::string ShownDeparturesOfCorosync(const std::vector<TargetReport>& reports);

// Returns the updated file. `text` is the file that the check used. `command` repeats the check. It
// is the evidence for departures without a plan. The error says why the file cannot be changed.
[[nodiscard]] ErrorOr<ExpectationsUpdate> UpdateExpectations(
    std::string_view text, const std::vector<TargetReport>& reports, const std::string& command);

}  // namespace report
}  // namespace cmapsim
