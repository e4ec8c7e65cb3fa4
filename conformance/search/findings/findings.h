// Writes findings as files: the plan that failed as it was drawn, and the smallest plan that fails
// in the same way. The head of each plan says what it shows and how to run it again.
//
//   FindingFolder folder("cmapsim-findings", info, seed);
//   auto path = folder.WriteDrawn(finding, plan);
//   path = folder.WriteShrunk(finding, small);
//   path = folder.WriteTrace(*path, trace);       // beside the plan, as .trace
//
// The first file creates the folder. File names depend only on target, property, clause and case.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "conformance/search/findings/shrink.h"
#include "conformance/search/tally/tally.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim::inline search {

// What a plan shows.
struct Finding {
  std::string property;
  Failing failing;
};

class FindingFolder {
 public:
  FindingFolder(std::string folder, const TargetInfo& target, uint64_t seed)
      : folder_(std::move(folder)), target_(target), seed_(seed) {}

  // Return the file's path.
  [[nodiscard]] ErrorOr<std::string> WriteDrawn(const Finding& finding, const Plan& plan) const;
  // `reproduced`: whether it failed in the same way when it was run once more.
  [[nodiscard]] ErrorOr<std::string> WriteShrunk(const Finding& finding, const ShrunkPlan& shrunk,
                                                 bool reproduced) const;

  // `plan` is the path of the plan's file.
  [[nodiscard]] ErrorOr<std::string> WriteTrace(const std::string& plan,
                                                std::string_view trace) const;
  [[nodiscard]] ErrorOr<std::string> WriteCProgram(const std::string& plan,
                                                   std::string_view text) const;

 private:
  [[nodiscard]] std::string PathOf(const Finding& finding, std::string_view which) const;
  [[nodiscard]] std::string Head(const Finding& finding, const std::string& path) const;

  std::string folder_;
  const TargetInfo& target_;
  uint64_t seed_;
};

}  // namespace cmapsim::search
