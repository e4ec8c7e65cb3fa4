// Formats results as a checklist in Markdown, for an issue or for release notes.
//
//   # cmapsim: 1 of 2 targets to look at
//
//   - [x] libcmap, simulated, shm (3.1.7, release.json): conforms
//   - [ ] libcmap, simulated, shm (3.1.8, build.json): does not conform: 12 clauses fail
//
//   ## To fix
//
//   - [ ] `cmap_track_add.notify_fn`: The library calls ... In libcmap, simulated, shm (...).
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "conformance/compare/result_file.h"

namespace cmapsim {
inline namespace compare {

// The maximum number of lines of a checklist. The last line of each part counts the lines that were
// left out.
inline constexpr size_t kMostChecklistLines = 60;

// Returns the Markdown. `files` must have passed CheckReportable (page_of_files.h).
[[nodiscard]] std::string FormatChecklist(const std::vector<ResultFile>& files);

}  // namespace compare
}  // namespace cmapsim
