#include "conformance/fixed/fixed_case.h"

#include <set>
#include <tuple>
#include <utility>

#include "conformance/spec/clause.h"

namespace cmapsim {
inline namespace fixed {

FixedCase FixedCase::Saw(std::string outcome, std::string why, Situation situation,
                         Conformity conformity) const {
  FixedCase one = SawNothing(why);
  // An observation needs an id that outlives the case.
  one.seen = {ClauseRegister::Get().Find(clause)->id,
              std::move(situation),
              std::move(outcome),
              conformity,
              -1,
              std::move(why)};
  return one;
}

FixedCase FixedCase::SawUnlikeCorosync(std::string outcome, std::string why,
                                       Situation situation) const {
  FixedCase one = Saw(std::move(outcome), std::move(why), std::move(situation));
  one.unlike_corosync = true;
  return one;
}

FixedCase FixedCase::SawNothing(std::string why) const {
  FixedCase one = *this;
  one.detail = std::move(why);
  return one;
}

FixedCase FixedCase::Skipped(std::string why) const {
  FixedCase one = SawNothing(std::move(why));
  one.skipped = true;
  return one;
}

FixedCase FixedCase::Unprepared(std::string why) const {
  FixedCase one = Skipped(kUnprepared + why);
  one.unprepared = std::move(why);
  return one;
}

std::string PropertyOfPlan(const std::string& path) {
  constexpr std::string_view kDirectory = "fixtures/";
  return path.substr(kDirectory.size(), path.rfind('.') - kDirectory.size());
}

bool FixedCaseOptions::Takes(const std::string& property) const {
  return group.empty() || property == group || property.starts_with(group + "/");
}

bool FixedCaseOptions::Judges(const std::string& path) const {
  return findings && Takes(PropertyOfPlan(path));
}

void FixedCaseOptions::AddFindings(const std::string& path, Plan plan, Transport ran_over,
                                   std::string_view trace, std::vector<FixedCase>& cases,
                                   const LostDaemons& lost) const {
  if (!Judges(path)) return;
  plan.transport = ran_over;
  const std::string property = PropertyOfPlan(path);
  std::set<std::tuple<std::string_view, std::string, std::string>> broken;
  for (Observation& seen : findings(plan, trace, lost)) {
    if (!broken.emplace(seen.clause, seen.situation.Id(), seen.outcome).second) continue;
    FixedCase& one = cases.emplace_back(
        FixedCase{.clause = std::string(seen.clause), .property = property, .plan = path});
    one.detail = seen.outcome + (seen.detail.empty() ? "" : ": " + seen.detail);
    one.seen = std::move(seen);
  }
}

}  // namespace fixed
}  // namespace cmapsim
