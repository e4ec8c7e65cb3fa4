#include "conformance/spec/clause_filter.h"

#include <algorithm>

#include "conformance/spec/clause.h"

namespace cmapsim {
inline namespace spec {

ClauseFilter::ClauseFilter(std::string_view pattern) : pattern_(ClausePattern::Checked(pattern)) {
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (!Fits(clause.id)) continue;
    bases_.insert(clause.judged_as.begin(), clause.judged_as.end());
    if (!clause.offered.empty()) functions_.insert(clause.offered);
  }
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    const bool is_judged =
        clause.judged_as.empty() && clause.offered.empty() && clause.not_judged.empty();
    if (!is_judged || !Needs(clause.id)) continue;
    if (clause.fails_in) pages_.insert(clause.fails_in->begin(), clause.fails_in->end());
    in_any_plan_ = in_any_plan_ || !clause.fails_in;
  }
}

bool ClauseFilter::CanFailIn(const Plan& plan) const {
  return in_any_plan_ || std::ranges::any_of(StepsById(plan), [this](const Step* step) {
           return pages_.contains(PageOf(step->op));
         });
}

bool ClauseFilter::Fits(std::string_view clause) const { return pattern_.Matches(clause); }

bool ClauseFilter::Needs(std::string_view clause) const {
  return Fits(clause) || bases_.contains(clause);
}

// A clause counts if it is needed itself, or a clause below it is, such as
// "cmap_dispatch.one_nonblocking.try_again" below "cmap_dispatch.one_nonblocking". Properties of
// the upper clause also exercise the lower one. Or the clause shows a call of a function that the
// user asked about.
bool ClauseFilter::Selects(const std::vector<std::string>& clauses) const {
  for (const std::string& clause : clauses) {
    if (Needs(clause)) return true;
    const std::string below = clause + ".";
    for (const Clause& part : ClauseRegister::Get().clauses()) {
      if (part.id.starts_with(below) && Needs(part.id)) return true;
    }
    for (const std::string& function : functions_) {
      if (ShowsCallOf(function, clause)) return true;
    }
  }
  return false;
}

}  // namespace spec
}  // namespace cmapsim
