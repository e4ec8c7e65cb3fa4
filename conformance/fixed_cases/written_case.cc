#include "conformance/fixed_cases/written_case.h"

#include <set>
#include <tuple>
#include <utility>

#include "conformance/judge/observation_text.h"
#include "conformance/spec/clause.h"
#include "sim/core/sha256.h"

namespace cmapsim {
inline namespace fixed_cases {

WrittenCase WrittenCase::Saw(std::string outcome, std::string why, Situation situation,
                             Conformity conformity) const {
  WrittenCase one = SawNothing(why);
  // The id comes from the register, because an observation keeps only a view of it, and may outlive
  // this case.
  one.seen = {ClauseRegister::Get().Find(clause)->id,
              std::move(situation),
              std::move(outcome),
              conformity,
              -1,
              std::move(why)};
  return one;
}

WrittenCase WrittenCase::SawUnlikeCorosync(std::string outcome, std::string why,
                                           Situation situation) const {
  WrittenCase one = Saw(std::move(outcome), std::move(why), std::move(situation));
  one.unlike_corosync = true;
  return one;
}

WrittenCase WrittenCase::SawNothing(std::string why) const {
  WrittenCase one = *this;
  one.detail = std::move(why);
  return one;
}

WrittenCase WrittenCase::Skipped(std::string why) const {
  WrittenCase one = SawNothing(std::move(why));
  one.skipped = true;
  return one;
}

WrittenCase WrittenCase::Unprepared(std::string why) const {
  WrittenCase one = Skipped(kUnprepared + why);
  one.unprepared = std::move(why);
  return one;
}

std::string PropertyOfPlan(const std::string& path) {
  constexpr std::string_view kDirectory = "fixtures/";
  return path.substr(kDirectory.size(), path.rfind('.') - kDirectory.size());
}

bool WrittenCaseOptions::SelectsProperty(const std::string& property) const {
  return group.empty() || property == group || property.starts_with(group + "/");
}

bool IsInShare(const std::string& name, double share) {
  constexpr size_t kDigits = 6;
  constexpr double kValues = 1 << (4 * kDigits);
  return share >= 1 || std::stoi(Sha256Hex(name).substr(0, kDigits), nullptr, 16) < share * kValues;
}

bool WrittenCaseOptions::AdmitIfInShare(const std::string& name) const {
  const bool admits = IsInShare(name, share);
  if (counts != nullptr) (admits ? counts->run : counts->not_asked).insert(name);
  return admits;
}

bool WrittenCaseOptions::JudgesPlan(const std::string& path) const {
  return findings && SelectsProperty(PropertyOfPlan(path));
}

void WrittenCaseOptions::AddFindings(const std::string& path, Plan plan, Transport ran_over,
                                     std::string_view trace, std::vector<WrittenCase>& cases,
                                     const LostDaemons& lost) const {
  if (!JudgesPlan(path)) return;
  plan.transport = ran_over;
  const std::string property = PropertyOfPlan(path);
  std::set<std::tuple<std::string_view, std::string, std::string, std::string>> broken;
  for (Observation& seen : findings(plan, trace, lost)) {
    // Deduplicate by effect too, because a fault's effect on a later call needs a different
    // expectation than its effect on the call that it hit.
    const std::string effect = seen.suspects.empty() ? "" : seen.suspects[0].outcome;
    if (!broken.emplace(seen.clause, seen.situation.Id(), seen.outcome, effect).second) continue;
    WrittenCase& one = cases.emplace_back(
        WrittenCase{.clause = std::string(seen.clause), .property = property, .plan = path});
    one.detail = Describe(seen);
    one.seen = std::move(seen);
  }
}

}  // namespace fixed_cases
}  // namespace cmapsim
