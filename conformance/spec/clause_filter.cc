#include "conformance/spec/clause_filter.h"

#include <algorithm>

#include "conformance/spec/clause.h"

namespace cmapsim {
inline namespace spec {

ClauseFilter::ClauseFilter(std::string_view glob) : glob_(Glob::Checked(glob)) {
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (!Fits(clause.id)) continue;
    bases_.insert(clause.judged_as.begin(), clause.judged_as.end());
    if (!clause.offered.empty()) functions_.insert(clause.offered);
  }
}

bool ClauseFilter::Fits(std::string_view clause) const { return glob_.Matches(clause); }

bool ClauseFilter::Needs(std::string_view clause) const {
  return Fits(clause) || bases_.contains(clause);
}

bool ClauseFilter::Selects(const std::vector<std::string>& clauses) const {
  return std::any_of(clauses.begin(), clauses.end(),
                     [this](const std::string& clause) { return Concerns(clause); });
}

// The clause is needed itself, or a clause below it is, such as
// "cmap_dispatch.one_nonblocking.try_again" below "cmap_dispatch.one_nonblocking". Properties of
// the upper clause also exercise the lower one. Or the clause shows a call of a function that the
// user asked about.
bool ClauseFilter::Concerns(const std::string& clause) const {
  if (Needs(clause)) return true;
  const std::string below = clause + ".";
  const std::vector<Clause>& all = ClauseRegister::Get().clauses();
  return std::any_of(
             all.begin(), all.end(),
             [&](const Clause& part) { return part.id.starts_with(below) && Needs(part.id); }) ||
         std::any_of(functions_.begin(), functions_.end(),
                     [&](const std::string& function) { return ShowsCallOf(function, clause); });
}

}  // namespace spec
}  // namespace cmapsim
