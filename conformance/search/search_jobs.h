// Chooses the cases that a check runs on one target.
//
//   const ChosenJobs chosen = ChooseJobs(AllProperties(), options, target.info());
//
// A check of selected clauses must find each failure of them that a full check finds. So it runs
// each case of the full check that can break one of them, and further cases of the properties that
// are written for them.
//
// Evidence is required only from those properties. A driver's share of the shipped plans is chosen
// by name, so that a selection and the full check use the same subset. Cases that would have been
// enumerated from an omitted plan are omitted too.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "conformance/search/runner.h"

namespace cmapsim {
inline namespace search {

struct ChosenJobs {
  std::vector<SearchJob> jobs;
  // The properties that were asked for and cannot run on the target, each with the reason.
  std::vector<std::pair<const Property*, std::string>> skipped;
  int64_t plans_not_asked = 0;  // small plans beyond a driver's share, which give no cases
};

[[nodiscard]] ChosenJobs ChooseJobs(const std::vector<Property>& properties,
                                    const RunnerOptions& options, const TargetInfo& target);

}  // namespace search
}  // namespace cmapsim
