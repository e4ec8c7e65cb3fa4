// Decides whether a fuzzer without a finding may exit with the status 0. These functions check the
// same evidence at different moments, and exit with the status 2 if some of it is lacking.
//
// Replays, -merge and -minimize_crash are never partial. -merge omits an input that has a finding.
// Replays of named files, merging, minimising and AFL++ print no summary.
#pragma once

#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

// Counts an input, and ends a search that can no longer pass.
void JudgeAfterInput(const TestedByInput& input);
// Compares each run of the empty input with the first one.
void CompareRunOfEmptyInput(const RunEnding& ending);
// Call this when the process exits with that status.
void JudgeAtExit(int status);
// Prints the summary, and judges the inputs so far like those of a long search.
void ConcludeSearch();
// Whether the user has named files to run. One of them, or the empty input, must then connect.
[[nodiscard]] bool RunsNamedFiles();
void ConcludeNamedFiles();

}  // namespace fuzz
}  // namespace cmapsim
