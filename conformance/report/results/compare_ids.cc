#include "conformance/report/results/compare_ids.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

double LogOfChoices(int64_t among, int64_t chosen) {
  const auto log_factorial = [](int64_t n) { return std::lgamma(static_cast<double>(n) + 1); };
  return log_factorial(among) - log_factorial(chosen) - log_factorial(among - chosen);
}

// By Fisher's exact test: equal builds differ so in less than one of a million comparisons.
bool IsFarMoreOften(int64_t now, int64_t now_of, int64_t before, int64_t before_of) {
  if (now < 0 || before < 0 || now > now_of || before > before_of) return false;
  if (now * before_of <= before * now_of) return false;
  const int64_t both = now + before;
  double chance = 0;
  for (int64_t i = now; i <= std::min(both, now_of); ++i) {
    chance += std::exp(LogOfChoices(now_of, i) + LogOfChoices(before_of, both - i) -
                       LogOfChoices(now_of + before_of, both));
  }
  return chance < 1e-6;
}

// Files of earlier versions have none.
RecordedId RecordOf(const RecordedTarget& report, const std::string& id) {
  const auto found = std::ranges::find(report.ids, id, &RecordedId::id);
  return found == report.ids.end() ? RecordedId() : *found;
}

// One of the fixed plans that showed an id, which the other search has run without it.
bool IsCleanIn(const RecordedTarget& other, const RecordedId& record) {
  const std::vector<std::string> theirs = RecordOf(other, record.id).fixed_plans;
  return std::ranges::any_of(record.fixed_plans, [&](const std::string& plan) {
    return IsListed(plan, other.fixed_plans) && !IsListed(plan, theirs);
  });
}

std::string ShareOf(const RecordedTarget& report, const std::string& id, const RepeatedRuns& more) {
  const Cause* const cause = FindCauseOfId(report, id);
  std::string text =
      fmt::format("in {} of {}", cause ? cause->cases : 0, Count(report.cases, "run"));
  for (const std::string& plan : RecordOf(report, id).fixed_plans) text += ", in " + plan;
  if (more.runs == 0) return text;
  return text +
         fmt::format("; its plan shows it in {} of {}", more.showing, Count(more.runs, "run"));
}

Change::Kind KindOfNew(const RecordedId& record, const RepeatedRuns& on_old, int64_t runs,
                       bool was_clean) {
  using enum Change::Kind;
  if (was_clean && !record.is_expected) return kNewlyFailing;
  if (on_old.showing > 0) return kByChance;
  const RepeatedRuns& repeats = record.repeats;
  if (record.is_expected) {
    const bool is_steady = repeats.runs > 0 && repeats.showing == repeats.runs;
    return on_old.runs > 0 && is_steady ? kNewlyFailing : was_clean ? kNewDeparture : kByChance;
  }
  const bool is_rare = record.fixed_plans.empty() && runs < kCommonRuns;
  const bool has_vanished = repeats.runs > 0 && repeats.showing == 0;
  return is_rare && has_vanished && on_old.runs == 0 ? kByChance : kNewlyFailing;
}

void ComparePresent(const RecordedTarget& before, const RecordedTarget& after, const Cause& cause,
                    std::vector<Change>& changes) {
  const std::string& id = cause.situation;
  const RecordedId record = RecordOf(after, id);
  const RepeatedRuns on_old =
      after.baseline_sha256 == before.target.library_sha256 ? record.on_baseline : RepeatedRuns();
  const Cause* const old = FindCauseOfId(before, id);
  const bool was_clean = IsCleanIn(before, record);
  Change change = {
      Change::Kind::kNewlyFailing,       after.target.name, id, {}, ShareOf(before, id, on_old),
      ShareOf(after, id, record.repeats)};
  const bool has_risen =
      IsFarMoreOften(cause.cases, after.cases, old ? old->cases : 0, before.cases);
  change.passed_before = has_risen || was_clean || on_old.runs > 0;
  if (!has_risen) {
    if (old != nullptr && (record.is_expected || !was_clean)) return;
    if (old == nullptr) change.kind = KindOfNew(record, on_old, cause.cases, was_clean);
  }
  if (change.kind == Change::Kind::kNewlyFailing) {
    change.detail = cause.detail;
    for (const ShownPlan& plan : after.plans) {
      if (std::ranges::count(plan.clauses, id) != 0) change.plan = plan.plan;
    }
  }
  changes.push_back(std::move(change));
}

void CompareAbsent(const RecordedTarget& before, const RecordedTarget& after, const Cause& cause,
                   std::vector<Change>& changes) {
  const std::string& id = cause.situation;
  if (std::ranges::count(after.results, cause.clause, &Result::clause) == 0) return;
  const RepeatedRuns repeats = RecordOf(after, id).repeats;
  const bool is_gone =
      repeats.runs > 0 ? repeats.showing == 0 : IsCleanIn(after, RecordOf(before, id));
  changes.push_back({is_gone ? Change::Kind::kFixed : Change::Kind::kByChance,
                     after.target.name,
                     id,
                     {},
                     ShareOf(before, id, {}),
                     ShareOf(after, id, repeats)});
}

}  // namespace

const Cause* FindCauseOfId(const RecordedTarget& report, const std::string& id) {
  // Only a build with symbols has the function of a crash, after a second slash.
  const auto has_function = [](const std::string& whole, const std::string& plain) {
    return plain.find('/') != plain.npos && whole.starts_with(plain + "/");
  };
  auto found = std::ranges::find(report.causes, id, &Cause::situation);
  if (found == report.causes.end()) {
    found = std::ranges::find_if(report.causes, [&](const Cause& cause) {
      return has_function(id, cause.situation) || has_function(cause.situation, id);
    });
  }
  return found == report.causes.end() ? nullptr : &*found;
}

std::vector<Change> CompareIds(const RecordedTarget& before, const RecordedTarget& after) {
  std::vector<Change> changes;
  for (const Cause& cause : after.causes) ComparePresent(before, after, cause, changes);
  for (const Cause& cause : before.causes) {
    if (FindCauseOfId(after, cause.situation) == nullptr) {
      CompareAbsent(before, after, cause, changes);
    }
  }
  return changes;
}

}  // namespace report
}  // namespace cmapsim
