#include "conformance/fixed_cases/written_cases.h"

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/fixed_cases/abi.h"
#include "conformance/fixed_cases/dispatch_errnos.h"
#include "conformance/fixed_cases/error_codes.h"
#include "conformance/fixed_cases/errors.h"
#include "conformance/fixed_cases/recorded_runs.h"
#include "conformance/fixed_cases/written_plans.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_filter.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/expectations.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

// The matrix has hundreds of cells. Beside a real daemon it takes as long as a whole check.
constexpr char kOnlyWhereAsked[] =
    "to test this clause against a real daemon, use --clause=undocumented.dispatch_errno";
constexpr std::string_view kDispatchErrors = id::cmap_dispatch_errors_CS_ERR_INTERRUPT;

bool WitnessesErrorCode(const WrittenPlan& plan) {
  return plan.path.starts_with("fixtures/plans/errors/");
}

// There are hundreds of plans for error codes. Only those are traced that are evidence of a known
// departure.
std::vector<WrittenPlan> TracedPlans() {
  std::vector<WrittenPlan> plans = WrittenPlans();
  std::erase_if(plans, [](const WrittenPlan& plan) {
    return WitnessesErrorCode(plan) &&
           std::ranges::none_of(CorosyncExpectations().list(),
                                [&](const Expectation& one) { return one.evidence == plan.path; });
  });
  return plans;
}

// For simulated targets only, because beside a real service two runs of a plan may differ.
ErrorOr<std::vector<PlanTrace>> TracesOfPlans(Target& target, const WrittenCaseOptions& options,
                                              std::vector<WrittenCase>& cases) {
  constexpr int kMostHangs = 2;
  const auto is_selected = [&options](const WrittenPlan& file) {
    return options.SelectsProperty(PropertyOfPlan(file.path));
  };
  if (std::ranges::none_of(TracedPlans(), is_selected)) return std::vector<PlanTrace>();
  static const ParsedPlans plans = ParseAll(TracedPlans());
  std::vector<PlanTrace> traces;
  const ClauseFilter asked(options.clause_glob);
  int hangs = 0;
  for (const auto& [file, written] : plans) {
    if (!options.SelectsProperty(PropertyOfPlan(file.path)) || !asked.CanFailIn(written)) continue;
    Plan plan = written;
    // Stop after a few hangs: each takes seconds, and the traces of such a library are of no use.
    if (hangs == kMostHangs) break;
    if (!plan.tasks.empty() && !target.info().schedules_client()) continue;
    if (!options.AdmitIfInShare(file.path)) continue;
    options.waits.Shorten(plan);
    const auto trace = target.Run(plan, TraceLevel::kApi);
    if (!trace) return Error(trace.error());
    // The plans of error codes are not judged here, because RunErrorCodes judges them.
    if (!WitnessesErrorCode(file)) {
      options.AddFindings(file.path, std::move(plan), target.info().transport, *trace, cases);
    }
    const auto ending = EndingOf(*trace);
    if (ending && ending->kind == EndingKind::kHang) ++hangs;
    PlanTrace& one = traces.emplace_back(PlanTrace{file.path, Sha256Hex(*trace), {}});
    for (std::string_view rest = *trace; !rest.empty() && one.lines.size() < kMostTraceLines;) {
      one.lines.emplace_back(TakeTo(rest, "\n"));
    }
  }
  return traces;
}

bool IsDispatchErrno(const Clause* clause) { return clause->id == id::undocumented_dispatch_errno; }

}  // namespace

bool AsksForErrorCodes(std::string_view clause_glob) {
  const auto asked = ClauseRegister::Get().Select(clause_glob);
  return !asked.empty() && std::ranges::all_of(asked, &IsErrorClause);
}

bool AsksForDispatchErrnos(std::string_view clause_glob) {
  const auto asked = ClauseRegister::Get().Select(clause_glob);
  const bool in_particular = std::ranges::all_of(
      asked, [](const Clause* clause) { return IsErrorClause(clause) || IsDispatchErrno(clause); });
  return in_particular && std::ranges::any_of(asked, [](const Clause* clause) {
           return clause->id == kDispatchErrors || IsDispatchErrno(clause);
         });
}

std::string PropertyOfPlanText(std::string_view text) {
  for (const WrittenPlan& recorded : PlansIn("recorded")) {
    if (recorded.text == text) return "recorded/" + recorded.stem();
  }
  const auto file = std::ranges::find(WrittenPlans(), text, &WrittenPlan::text);
  if (file == WrittenPlans().end() || !WitnessesErrorCode(*file)) return {};
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    const auto witness = std::ranges::find(pair.witnesses, file->path, &ErrorWitness::path);
    if (witness != pair.witnesses.end()) return pair.property(witness->way);
  }
  return {};
}

ErrorOr<std::vector<WrittenCase>> RunComparingCases(Target& target, const std::string& property) {
  const WrittenCaseOptions options = {.group = property, .live = target.info().live()};
  ErrorOr<std::vector<WrittenCase>> cases;
  if (property.starts_with("recorded/")) {
    cases = RunRecordedPlans(target, options);
  } else if (property.starts_with("errors/")) {
    cases = RunErrorCodes(target, options);
  } else if (property.starts_with("dispatch-errno/")) {
    cases = DispatchMatrix(target).map(&CompareDispatchCells);
  }
  if (cases)
    std::erase_if(*cases, [&](const WrittenCase& one) { return one.property != property; });
  return cases;
}

std::vector<WrittenGroup> WrittenGroups() {
  std::vector<WrittenGroup> groups = {{"abi"},
                                      {"recorded"},
                                      {"dispatch-errno", false},
                                      {"plans/errors"},
                                      {"plans/recorded"},
                                      {"plans/expectations", false},
                                      {"plans/scenarios", false},
                                      {"plans/tasks", false}};
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    if (!pair.witnesses.empty()) groups.push_back({pair.property(), true, pair.clause->id});
  }
  return groups;
}

ErrorOr<WrittenCases> RunWrittenCases(Target& target, const WrittenCaseOptions& options) {
  WrittenCases all;
  const ClauseFilter asked(options.clause_glob);
  if (!options.live && asked.CanFailInPlans()) {
    auto traces = TracesOfPlans(target, options, all.cases);
    if (!traces) return Error(traces.error());
    if (options.clause_glob == "*") all.traces = std::move(*traces);
  }
  auto errors = RunErrorCodes(target, options);
  if (!errors) return Error(errors.error());
  std::ranges::move(*errors, std::back_inserter(all.cases));
  if (options.SelectsProperty("abi"))
    std::ranges::move(CheckAbi(target.info(), options.lacks), std::back_inserter(all.cases));
  if (asked.Needs(id::undocumented_recorded_runs) || asked.CanFailInPlans()) {
    auto recorded = RunRecordedPlans(target, options);
    if (!recorded) return Error(recorded.error());
    std::move(recorded->begin(), recorded->end(), std::back_inserter(all.cases));
  }
  std::erase_if(all.cases, [&](const WrittenCase& one) {
    return !asked.Needs(one.clause) || !options.SelectsProperty(one.property);
  });
  if (!options.SelectsProperty("dispatch-errno")) return all;
  const bool compare = asked.Needs(id::undocumented_dispatch_errno);
  const bool show = AsksForDispatchErrnos(options.clause_glob);
  if (options.live && compare && !show) {
    const WrittenCase matrix = {.clause = id::undocumented_dispatch_errno,
                                .property = "dispatch-errno"};
    all.cases.push_back(matrix.Skipped(kOnlyWhereAsked));
  }
  if (!show && (options.live || !compare)) return all;
  auto cells = DispatchMatrix(
      target, [&options](const std::string& name) { return options.AdmitIfInShare(name); });
  if (!cells) return Error(cells.error());
  if (compare) std::ranges::move(CompareDispatchCells(*cells), std::back_inserter(all.cases));
  if (show && !cells->empty()) all.tables = {FormatDispatchTable(*cells)};
  all.dispatch_cells = std::move(*cells);
  return all;
}

}  // namespace fixed_cases
}  // namespace cmapsim
