#include "conformance/spec/clause_filter.h"

#include <algorithm>
#include <utility>

#include "conformance/spec/clause.h"

namespace cmapsim {
inline namespace spec {
namespace {

// Clauses that only a plan with a certain call can break. Any plan can break the others: nearly
// each has their functions, or gets them with its faults.
constexpr std::pair<std::string_view, Page> kNeededCalls[] = {
    {"cmap_set.", Page::kSet},
    {"cmap_delete.", Page::kDelete},
    {"cmap_inc.", Page::kInc},
    {"cmap_dec.", Page::kDec},
    {"cmap_iter_init.", Page::kIterInit},
    {"cmap_iter_next.", Page::kIterNext},
    {"cmap_iter_finalize.", Page::kIterFinalize},
    {"cmap_context_get.", Page::kContextGet},
    {"cmap_context_set.", Page::kContextSet},
    {"cmap_fd_get.", Page::kFdGet},
    {"cmap_fd_get.", Page::kPoll},
    {"cmap_initialize_map.", Page::kInitializeMap},
    {"cmap_keys.", Page::kInitializeMap}};

// Tells whether the clause has written cases of its own, and the judge never names it as broken.
bool HasOnlyOwnCases(std::string_view clause) {
  const bool of_code = clause.find(".errors.") != clause.npos;
  return (of_code && !clause.ends_with(".CS_ERR_LIBRARY") &&
          !clause.starts_with("cmap_dispatch.")) ||
         clause.starts_with("undocumented.abi.") || clause == "undocumented.recorded_runs" ||
         clause == "undocumented.dispatch_errno";
}

}  // namespace

ClauseFilter::ClauseFilter(std::string_view glob) : glob_(Glob::Checked(glob)) {
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    if (!Fits(clause.id)) continue;
    bases_.insert(clause.judged_as.begin(), clause.judged_as.end());
    if (!clause.offered.empty()) functions_.insert(clause.offered);
  }
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    const bool is_judged =
        clause.judged_as.empty() && clause.offered.empty() && clause.not_judged.empty();
    if (is_judged && Needs(clause.id) && !HasOnlyOwnCases(clause.id)) NoteWhereJudged(clause.id);
  }
}

void ClauseFilter::NoteWhereJudged(std::string_view clause) {
  bool needs_call = false;
  for (const auto& [prefix, page] : kNeededCalls) {
    if (!clause.starts_with(prefix)) continue;
    pages_.insert(page);
    needs_call = true;
  }
  in_any_plan_ = in_any_plan_ || !needs_call;
}

bool ClauseFilter::CanFailIn(const Plan& plan) const {
  return in_any_plan_ || std::ranges::any_of(StepsById(plan), [this](const Step* step) {
           return pages_.contains(PageOf(step->op));
         });
}

bool ClauseFilter::Fits(std::string_view clause) const { return glob_.Matches(clause); }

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
