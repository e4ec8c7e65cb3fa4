#include "conformance/search/search_jobs.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <span>

#include "conformance/generate/cases.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/targets/daemon/service_offer.h"
#include "conformance/targets/live/live_faults.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace search {
namespace {

// Why a property is skipped. A case needs the simulated service if it observes something that a
// real daemon does not expose, or does something that a real daemon does not survive.
constexpr char kOnlySimulated[] = "these cases need the simulated service";
constexpr char kOnlyVirtual[] =
    "these cases need thread scheduling, which is not possible in real time";
constexpr char kOneThread[] = "these cases need several threads, but a driver has only one";
constexpr char kOnlyCorosync[] = "these cases need the real corosync, running in virtual time";

class JobChooser {
 public:
  JobChooser(const RunnerOptions& options, const TargetInfo& info)
      : options_(options), as_written_(options), info_(info), asked_(options.clause_glob) {
    as_written_.generate.rehearse = {};
  }

  ChosenJobs Choose(const std::vector<Property>& properties) {
    AddGenerated(RunnableProperties(properties));
    for (const Property* property : RunnableProperties(options_.enumerated)) {
      if (!options_.interrupted()) AddEnumerated(*property);
    }
    std::erase_if(chosen_.jobs, [](const SearchJob& job) {
      return job.cases == 0 && (!job.is_asked || job.enumeration);
    });
    // The jobs that were asked for come first, so that a clause's first finding comes from a
    // property that is written for it.
    std::stable_partition(chosen_.jobs.begin(), chosen_.jobs.end(),
                          [](const SearchJob& job) { return job.is_asked; });
    int64_t first = 0;
    for (SearchJob& job : chosen_.jobs) {
      job.first = std::exchange(first, first + job.cases);
      job.not_offered = LackingCallOf(job);
    }
    return std::move(chosen_);
  }

 private:
  [[nodiscard]] bool live() const { return options_.generate.live; }

  // A whole simulated check does not reach what only the real daemon does, which is no skip.
  [[nodiscard]] bool IsLeftToLiveChecks(const Property& property) const {
    return !live() && !property.HasService(options_.generate) && options_.clause_glob == "*";
  }

  std::vector<const Property*> RunnableProperties(std::span<const Property> properties) {
    std::vector<const Property*> run;
    for (const Property& property : properties) {
      if (std::string why = WhyNotRun(property); why.empty()) {
        run.push_back(&property);
      } else if (asked_.Selects(property.clauses) && !IsLeftToLiveChecks(property)) {
        chosen_.skipped.emplace_back(&property, std::move(why));
      }
    }
    return run;
  }

  // Adds a job for each property. The size of a case depends on the job's `spread`, which is
  // therefore the property's share in a check of all clauses, whichever clauses are selected.
  void AddGenerated(const std::vector<const Property*>& run) {
    const std::vector<int64_t> shares = SpreadCases(options_.cases, run);
    std::vector<const Property*> asked;
    int64_t of_others = 0;
    for (size_t i = 0; i < run.size(); ++i) {
      SearchJob& job = chosen_.jobs.emplace_back(
          SearchJob{.property = run[i], .spread = shares[i], .tally = {}});
      job.is_asked = asked_.Selects(run[i]->clauses);
      if (job.is_asked) asked.push_back(run[i]);
      for (int64_t index = 0; !job.is_asked && asked_.CanFailInPlans() && index < shares[i];
           ++index) {
        if (asked_.CanFailIn(CaseOfJob(job, as_written_, index))) job.chosen.push_back(index);
      }
      job.cases = std::ssize(job.chosen);
      of_others += job.cases;
    }
    // With steering, subtract the cases of the other properties from the total. Without steering,
    // nothing would make up for missing evidence, so the selected properties get the whole total.
    const std::vector<int64_t> counts =
        SpreadCases(options_.cases - (options_.steered_cases > 0 ? of_others : 0), asked);
    auto count = counts.begin();
    for (SearchJob& job : chosen_.jobs) {
      if (job.is_asked) job.cases = std::max(*count++, job.spread);
    }
  }

  void AddEnumerated(const Property& property) {
    const bool is_asked = asked_.Selects(property.clauses);
    if (!is_asked && !asked_.CanFailInPlans()) return;
    // Each small plan first runs without a fault, which costs a driver a new world. So a driver
    // gets only some of the plans; the square root leaves it a few even with --cases=1.
    const double of_plans = info_.is_driver ? std::sqrt(options_.enumerated_share) : 1;
    std::vector<SmallPlan> all_plans = property.small_plans(options_.generate);
    std::vector<SmallPlan> plans;
    for (size_t i = 0; i < all_plans.size(); ++i) {
      NumberSteps(all_plans[i].plan);
      if (IsInShare(property.name + std::to_string(i), of_plans)) {
        plans.push_back(std::move(all_plans[i]));
      } else if (is_asked || asked_.CanFailIn(all_plans[i].plan)) {
        ++chosen_.plans_not_asked;
      }
    }
    const auto can_fail = [this](const SmallPlan& small) { return asked_.CanFailIn(small.plan); };
    if (!is_asked && std::ranges::none_of(plans, can_fail)) return;
    const auto all = std::make_shared<const Enumeration>(std::move(plans), options_.generate);
    SearchJob job = {.property = &property, .tally = {}, .enumeration = all, .is_asked = is_asked};
    const int64_t count =
        std::llround(options_.enumerated_share * static_cast<double>(all->size()));
    for (int64_t i = 0; i < count; ++i) {
      const int64_t index = (2 * i + 1) * all->size() / (2 * count);
      const Plan plan = all->CaseOf(index);
      if ((is_asked || asked_.CanFailIn(plan)) && CanRun(plan)) job.chosen.push_back(index);
    }
    job.cases = std::ssize(job.chosen);
    chosen_.jobs.push_back(std::move(job));
  }

  [[nodiscard]] bool CanRun(const Plan& plan) const {
    return WhyServiceCannotRun(plan, info_.not_offered()).empty();
  }

  // Returns why the property cannot run on this target. Empty: it can.
  [[nodiscard]] std::string WhyNotRun(const Property& property) const {
    if (!property.HasService(options_.generate)) return kOnlyCorosync;
    if (!property.RunsWith(options_.generate)) {
      return !live() ? kOneThread : property.in_world ? kOnlyVirtual : kOnlySimulated;
    }
    if (!live() || property.small_plans) return {};
    if (info_.no_service_faults.empty() && info_.not_offered().empty()) return {};
    constexpr int64_t kLooks = 4;
    const auto generate = [&](int64_t i, int64_t count) {
      return GenerateCase(property, options_.generate, options_.seed, i, count);
    };
    // If the target cannot inject faults of the service, search some cases for such a fault.
    // Properties that need a world choose their faults at random, so search more of their cases.
    const int64_t looks = info_.no_service_faults.empty() ? 0 : property.live ? 1 : 16 * kLooks;
    for (int64_t i = 0; i < looks; ++i) {
      if (HasServiceFaults(generate(i, std::max(looks, kLooks)))) return info_.no_service_faults;
    }
    // The property is skipped only if each of several cases needs something that the target lacks.
    std::string why = WhyServiceCannotRun(generate(0, kLooks), info_.not_offered());
    for (int64_t i = 1; i < kLooks && !why.empty(); ++i) {
      why = WhyServiceCannotRun(generate(i, kLooks), info_.not_offered());
    }
    return why;
  }

  // Returns a function that cases of the job call and the target lacks. Empty: there is none.
  [[nodiscard]] std::string LackingCallOf(const SearchJob& job) const {
    const std::vector<std::string> lacking = info_.lacking_functions;
    for (int64_t i = 0; i < job.cases && !lacking.empty(); ++i) {
      const Plan plan = CaseOfJob(job, as_written_, job.IndexOf(i));
      for (const Step* const step : StepsById(plan)) {
        if (step->by == Actor::kClient && IsListed(FunctionOf(step->op), lacking))
          return FunctionOf(step->op);
      }
    }
    return {};
  }

  const RunnerOptions& options_;
  CaseOptions as_written_;  // without added faults
  const TargetInfo& info_;
  const ClauseFilter asked_;
  ChosenJobs chosen_;
};

}  // namespace

ChosenJobs ChooseJobs(const std::vector<Property>& properties, const RunnerOptions& options,
                      const TargetInfo& target) {
  return JobChooser(options, target).Choose(properties);
}

}  // namespace search
}  // namespace cmapsim
