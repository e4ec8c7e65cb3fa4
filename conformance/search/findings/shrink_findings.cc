#include "conformance/search/findings/shrink_findings.h"

#include <algorithm>
#include <utility>

#include "conformance/search/findings/shrinker.h"

namespace cmapsim {
inline namespace search {
namespace {

using Clock = std::chrono::steady_clock;

// Takes the first of RapidCheck's smaller plans that still fails, and goes on from there.
ShrunkPlan ShrinkGenerated(rc::Shrinkable<Plan> generated,
                           const std::function<bool(const Plan&)>& fails,
                           const std::function<bool()>& is_spent) {
  Shrinker<Plan> shrinker(generated.value(), fails, is_spent);
  const bool complete = shrinker.Repeat([&] {
    for (auto smaller = generated.shrinks(); const auto next = smaller.next();) {
      if (shrinker.IsSpent()) return;
      if (!shrinker.Try([&](Plan& plan) { plan = next->value(); })) continue;
      generated = *next;
      return;
    }
  });
  return {shrinker.best(), shrinker.tried(), shrinker.accepted(), complete};
}

ShrunkFinding Shrink(const FindingToShrink& finding, const ShrinkCallbacks& shrinking,
                     Clock::time_point deadline) {
  const auto fails = [&](const Plan& plan) { return shrinking.fails(plan, finding.failing->seen); };
  // The generator gets half of the time, because each of its plans may need rehearsals. It gets
  // none for a long plan, which mostly consists of steps that the property always writes.
  const rc::Shrinkable<Plan> generated = shrinking.generate(finding);
  const bool is_long = IsLongPlan(generated.value());
  const Clock::time_point begin = Clock::now();
  const Clock::time_point half = is_long ? begin : begin + (deadline - begin) / 2;
  const auto is_spent = [&] { return Clock::now() >= half || shrinking.interrupted(); };
  ShrunkPlan small = ShrinkGenerated(generated, fails, is_spent);
  // The generator cannot leave out the steps that its property always writes. ShrinkStructure can.
  if (Clock::now() < deadline && !shrinking.interrupted()) {
    ShrunkPlan smaller = ShrinkStructure(small.plan, fails, deadline);
    smaller.tried += small.tried;
    smaller.accepted += small.accepted;
    small = std::move(smaller);
  }
  return {finding, std::move(small), deadline};
}

}  // namespace

bool FailsInTheSameWay(const Observation& a, const Observation& b) {
  return a.clause == b.clause && a.situation == b.situation && a.outcome == b.outcome &&
         a.conformity == b.conformity;
}

void ShrinkFindings(const std::vector<FindingToShrink>& findings, const ShrinkCallbacks& shrinking,
                    Clock::time_point deadline,
                    const std::function<void(const ShrunkFinding& shrunk)>& done) {
  std::vector<FindingToShrink> causes;
  std::vector<FindingToShrink> others;
  for (const FindingToShrink& finding : findings) {
    (finding.is_cause ? causes : others).push_back(finding);
  }
  const auto shrink_evenly = [&](const std::vector<FindingToShrink>& all, Clock::time_point end) {
    auto left = static_cast<int64_t>(all.size());
    for (const FindingToShrink& finding : all) {
      if (shrinking.interrupted()) return;
      const auto share = std::max(end - Clock::now(), Clock::duration{0}) / left--;
      const ShrunkFinding shrunk = Shrink(finding, shrinking, Clock::now() + share);
      if (!shrinking.interrupted()) done(shrunk);
    }
  };
  const Clock::duration left = deadline - Clock::now();
  shrink_evenly(causes, others.empty() ? deadline : deadline - left / 4);
  shrink_evenly(others, deadline);
}

}  // namespace search
}  // namespace cmapsim
