#include "conformance/fixed/fixed_case.h"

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

}  // namespace fixed
}  // namespace cmapsim
