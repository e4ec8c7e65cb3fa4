// Sums up the observations of many cases, for each clause.
//
//   Tally tally;                       // for some consecutive cases of one property
//   tally.Add(case_index, observation, judgement);
//   whole.Merge(std::move(tally));     // of later cases
//
// A tally stays small, however many cases there are. It has counts, the worst verdicts and the
// first findings.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/judge/observation_text.h"
#include "conformance/judge/verdict.h"
#include "conformance/search/target_report.h"
#include "conformance/spec/expectations.h"

namespace cmapsim {
inline namespace search {

// Gives observations their verdicts, by the expectations and the version of one target.
class ObservationJudge {
 public:
  // `real_time`: the target runs on the machine's clock, where a finding may rest on time alone.
  ObservationJudge(const Expectations& expectations, TestedVersions build, bool real_time = false)
      : expectations_(expectations), build_(std::move(build)), real_time_(real_time) {}

  [[nodiscard]] Judgement Of(const Observation& seen) const {
    return JudgementOf(seen, expectations_, build_);
  }
  // Tells whether this is a finding. A target that does not claim compatibility is judged only by
  // the documented verdict.
  [[nodiscard]] bool Fails(const Judgement& judgement) const;
  // Tells whether the finding must be seen again before it counts.
  [[nodiscard]] bool MustRepeat(const Observation& seen, const Judgement& judgement) const;
  // The expectation that makes a failure an expected one, or null.
  [[nodiscard]] const Expectation* ExpectationFor(const Observation& seen) const;
  // Returns a remark about versions for reports, such as " (fixed in 3.2.0)". Can be empty.
  [[nodiscard]] std::string NoteOn(const Observation& seen) const;
  [[nodiscard]] const Expectations& expectations() const { return expectations_; }
  [[nodiscard]] const TestedVersions& build() const { return build_; }

 private:
  const Expectations& expectations_;
  TestedVersions build_;
  bool real_time_;
};

// An observation that is a finding, and the case that showed it.
struct FailingCase {
  int64_t case_index = 0;
  Observation seen;
  // The run that showed the finding, if that must be seen again. SaveTraceOfFailingCase sets it.
  std::string trace = {};
};

// Counts cases, however many observations each has.
struct CaseCount {
  int64_t count = 0;
  int64_t last = -1;

  // Tells whether the case is a new one.
  bool Add(int64_t case_index) {
    const bool is_new = std::exchange(last, case_index) != case_index;
    count += is_new ? 1 : 0;
    return is_new;
  }
};

// Findings of a clause that must be seen again. Until their cases are repeated, they count in no
// verdict.
struct UnconfirmedFindings {
  static constexpr size_t kKept = 6;

  std::vector<FailingCase> first;  // one for each case, at most kKept
  CaseCount cases;
  Judgement worst = {Verdict::kSkipped, Verdict::kSkipped};
  bool settled = false;  // the cases were repeated, and the verdicts are updated
};

// How many cases had one outcome in a situation, and whether it was a finding.
struct OutcomeTally {
  std::string outcome;
  CaseCount cases = {};
  Verdict finding = Verdict::kPass;  // the worst verdict of its findings; kPass: it was never one
  SuspectsOfCases suspects = {};
};

// The counts, verdicts and outcomes of one clause in one situation.
struct SituationTally {
  Situation situation;
  CaseCount cases = {};
  CaseCount failing = {};
  int64_t kept = 0;  // observations that keep the clause
  Judgement worst = {Verdict::kSkipped, Verdict::kSkipped};
  std::vector<OutcomeTally> outcomes = {};

  // Counts the case and its outcome, but no verdict. A finding that must be seen again gets only
  // this at first.
  void Meet(int64_t case_index, const Observation& seen);
  // Enters the verdicts of an outcome. `fails`: it is a finding.
  void AddVerdicts(const Observation& seen, const Judgement& judgement, bool fails);
  // Does what Meet and AddVerdicts do, and counts the case as failing if `fails` is set.
  void Add(int64_t case_index, const Observation& seen, const Judgement& judgement, bool fails);
  // `later` has cases that come after these.
  void Merge(const SituationTally& later);
};
// Returns the situation's tally, and adds one if it is new. A clause has few to search through.
SituationTally& TallyOf(const Situation& situation, std::vector<SituationTally>& tallies);

// The cases in which one clause, in one situation, went wrong first. One defect breaks many
// clauses. The first wrong observation is nearest to the defect, and the later ones are mostly
// consequences.
struct CauseTally {
  std::string_view clause;
  Situation situation;
  int64_t cases = 0;
  // Clauses that failed in these cases, this one among them, with the number of cases.
  std::map<std::string_view, int64_t> clauses = {};
  std::string outcome = {};
  Suspects suspects = {};
};
// Adds the counts to the cause that is the same but for them, or appends a new cause.
void AddCause(const CauseTally& cause, std::vector<CauseTally>& causes);

// The sum of all observations of one clause.
struct ClauseTally {
  // Without its clause, its property and its plan.
  Result result = {.verdict = Verdict::kSkipped, .compatible = Verdict::kSkipped};
  // The cases in which only one outcome is right. Only these count for the parts of the result too.
  CaseCount decisive;
  std::string evidence;  // the evidence of the first expected failure
  std::optional<FailingCase> first_failing;
  UnconfirmedFindings to_repeat;
  std::vector<SituationTally> situations;  // in the order in which they were first met
};

// The cases in which a dispatch returned a listed error code, by mode and code.
using DispatchErrorTally = std::map<std::pair<int32_t, std::string_view>, CaseCount>;

// Counts cases and keeps the worst verdicts of cmap_dispatch, for each mode and each kind of fault
// or error code (conformance/spec/dispatch_errors.h).
class DispatchTable {
 public:
  void Add(int64_t case_index, const Observation& seen, const Judgement& judgement);
  // `later` has cases that come after these.
  void Merge(const DispatchTable& later);
  // Returns the cells of the mode that a case has reached.
  [[nodiscard]] std::vector<DispatchCellSummary> CellsOf(int32_t mode) const;

 private:
  struct Cell {
    Judgement worst = {Verdict::kNotReached, Verdict::kNotReached};
    CaseCount judged;
    CaseCount unforged;
    CaseCount unknown;
  };
  std::map<std::pair<int32_t, size_t>, Cell> cells_;  // by mode and row
};

// The sum of the observations of consecutive cases of one property.
class Tally {
 public:
  // `step` is the judged step of the plan, or null. Returns true for a finding that counts at once,
  // and false for one that must be seen again.
  bool Add(int64_t case_index, const Observation& seen, const ObservationJudge& observation_judge,
           const Step* step = nullptr);
  // `later` has cases that come after these. Returns the clauses that fail for the first time.
  std::vector<std::string_view> Merge(Tally later);
  // `findings` are those of one case in the order of its trace. The first one is the cause.
  void NoteCause(const std::vector<const Observation*>& findings);
  // Keeps the trace with the findings of this case.
  void SaveTraceOfFailingCase(int64_t case_index, std::string_view trace);
  // Enter the result of repeating a clause's findings (conformance/search/real_time/repeat.h).
  // Confirm: they were seen again. MarkFlaky: they were not. `shown` is the finding for the report,
  // and `note` is added to the detail.
  void Confirm(std::string_view clause, const FailingCase& shown, const std::string& note);
  void MarkFlaky(std::string_view clause, const FailingCase& shown, const std::string& note);
  void AddNote(std::string_view clause, const std::string& note);
  [[nodiscard]] const std::map<std::string_view, ClauseTally>& clauses() const { return clauses_; }
  [[nodiscard]] const std::vector<CauseTally>& causes() const { return causes_; }
  [[nodiscard]] const DispatchTable& dispatch_table() const { return dispatch_table_; }
  // The cases in which a signal or an error was injected into a call.
  [[nodiscard]] int64_t injected() const { return injected_.count; }
  [[nodiscard]] const DispatchErrorTally& dispatch_errors() const { return dispatch_errors_; }

 private:
  std::map<std::string_view, ClauseTally> clauses_;
  std::vector<CauseTally> causes_;
  DispatchErrorTally dispatch_errors_;
  DispatchTable dispatch_table_;
  CaseCount injected_;
};

}  // namespace search
}  // namespace cmapsim
