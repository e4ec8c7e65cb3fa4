// The directory of a check's findings. A plan is first written as it was generated, and then
// replaced by the smallest that fails in the same way. The head of each plan says what it shows and
// how to run it again. An index lists the findings, their files and the command.
//
//   FindingDirectory directory(FindingDirectoryOf("cmapsim-findings", sha256, seed), info, seed);
//   CaseFinding finding(property, failing);
//   auto written = directory.WriteGenerated(finding, plan);       // sets finding.path
//   written = WriteBeside(finding, ".trace", trace);
//
// The first file creates the directory. File names depend only on target, property and clause.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/search/findings/finding.h"
#include "conformance/search/findings/shrink.h"
#include "conformance/search/tally/tally.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

// A finding of a check: a clause that a case of a property breaks. Its id is that of the clause.
struct CaseFinding : Finding {
  CaseFinding(std::string by, FailingCase shown)
      : Finding{std::string(shown.seen.clause), Describe(shown.seen)},
        property(std::move(by)),
        failing(std::move(shown)) {}

  std::string property;
  FailingCase failing;
  std::string_view note = {};  // why its plan may not fail again
};

// Writes the plans of one target's findings into the directory.
class FindingDirectory {
 public:
  FindingDirectory(std::string directory, const TargetInfo& target, uint64_t seed)
      : directory_(std::move(directory)), target_(target), seed_(seed) {}

  [[nodiscard]] ErrorOr<void> WriteGenerated(CaseFinding& finding, const Plan& plan) const;
  [[nodiscard]] ErrorOr<void> WriteShrunk(CaseFinding& finding, const ShrunkPlan& shrunk) const;

 private:
  [[nodiscard]] ErrorOr<void> Write(CaseFinding& finding, const std::string& text) const;

  std::string directory_;
  const TargetInfo& target_;
  uint64_t seed_;
};

// Writes a file with the name of the finding's plan, and another extension.
[[nodiscard]] ErrorOr<void> WriteBeside(const Finding& finding, std::string_view extension,
                                        std::string_view text);

// Returns a path like "cmapsim-findings/641b48ef71de-seed-1". It has the library's hash and the
// seed, so that checks of other builds keep their findings.
[[nodiscard]] std::string FindingDirectoryOf(const std::string& directory,
                                             const std::string& library_sha256, uint64_t seed);

// Removes the plans, traces and programs of an earlier check, and its index. Removes nothing from a
// directory without an index, because no check made that directory.
[[nodiscard]] ErrorOr<void> ClearFindings(const std::string& directory);

// Writes the directory's index: `head`, which says what was checked, and a line for each finding.
// Without a finding nothing is written.
[[nodiscard]] ErrorOr<void> WriteFindingIndex(const std::string& directory, const std::string& head,
                                              const std::vector<std::string>& lines);

}  // namespace search
}  // namespace cmapsim
