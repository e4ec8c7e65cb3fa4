// The exit statuses of the command. Scripts rely on them. There are no others, except that `run
// --pass-status` returns the program's own status.
#pragma once

namespace cmapsim {
inline namespace tools {

inline constexpr int kConforms = 0;  // or no finding, or the command did what it was asked to do
inline constexpr int kFinding = 1;   // a clause fails, or passes unexpectedly
inline constexpr int kProblem = 2;   // wrong use, a bad plan, a missing piece, or something flaky

// With --bisect this replaces kProblem: `git bisect run` then skips the commit.
inline constexpr int kSkipCommit = 125;
// After SIGINT, once the results so far are written.
inline constexpr int kInterruptedStatus = 130;

}  // namespace tools
}  // namespace cmapsim
