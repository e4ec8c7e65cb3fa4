#include "conformance/fixed_cases/dispatch_matrix.h"

#include <fmt/core.h>

#include <map>
#include <string_view>
#include <utility>

#include "conformance/fixed_cases/breakdowns.h"
#include "conformance/generate/steps.h"
#include "conformance/judge/history.h"
#include "conformance/spec/embedded.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {

extern const EmbeddedTexts kDispatchRecordTexts;

namespace {

constexpr char kKey[] = "test.a";

Plan BasePlan(int32_t mode, bool pending) {
  Plan plan;
  plan.steps.push_back(suite::Initialize(0));
  plan.steps.push_back(suite::TrackAdd(0, kKey, kTrackAdd | kTrackModify));
  if (pending) {
    plan.steps.push_back(suite::ByPeer(suite::Set(kKey, Value::Integer(ValueType::kUInt8, 1))));
  }
  plan.steps.push_back(suite::Dispatch(mode));
  plan.steps.push_back(suite::Dispatch(kDispatchAll));
  NumberSteps(plan);
  return plan;
}

// The step of the dispatch with the fault.
const Step& JudgedStep(const Plan& plan) { return plan.steps[plan.steps.size() - 2]; }

// Adds a cell for each errno of each call inside the dispatch. A call that waits for ever has no
// line of its own, so its name is taken from the trace's ending.
void AddCells(std::string_view trace, const Step& dispatch, bool pending,
              std::vector<DispatchCell>& cells) {
  // Only the first few calls of a kind get faults: corosync's dispatch makes none more than twice.
  constexpr int32_t kMostOccurrences = 4;
  std::map<LibcCall, int64_t> in_run;
  std::map<LibcCall, int32_t> in_dispatch;
  const std::string id = std::to_string(dispatch.id);
  bool inside = false;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' || line.mark == '<') inside = line.mark == '>' && line.Word(0) == id;
    const bool waits = line.mark == '=' && ParseEnding(line.rest) != EndingKind::kFinished;
    if (line.mark != '|' && !waits) continue;
    const auto call = ParseLibcCall(line.Word(waits ? 1 : 0));
    if (!call) continue;
    ++in_run[*call];
    if (!inside || ++in_dispatch[*call] > kMostOccurrences) continue;
    for (const auto errnos : {DocumentedErrnos(*call), RobustnessErrnos(*call)}) {
      for (const int error : errnos) {
        cells.push_back({*call, in_dispatch[*call], in_run[*call], error, dispatch.mode, pending});
      }
    }
  }
}

std::string EndingWords(const History& history) {
  if (!history.ending) return {};
  const EndingKind kind = *history.ending;
  if (kind == EndingKind::kDeadlock || kind == EndingKind::kStall) return "waits";
  if (kind == EndingKind::kLivelock) return std::string(BreakdownCounter::kLoops);
  std::string_view detail = history.ending_detail;
  const std::string name(EndingName(kind));
  return detail.empty() ? name : name + " " + std::string(TakeTo(detail, " "));
}

// Returns the outcomes of the record by the first five columns and an errno.
std::map<std::string, CellOutcome> ReadRecord(std::string_view text) {
  std::map<std::string, CellOutcome> record;
  while (!text.empty()) {
    std::string_view row = TakeTo(text, "\n");
    const auto next = [&row] { return std::string(TakeTo(row, ",")); };
    std::string columns;
    for (int i = 0; i < 5; ++i) columns += next() + ",";
    std::string_view errnos = TakeTo(row, ",");
    const CellOutcome outcome = {next(), next(), next(), next()};
    while (!errnos.empty()) record.emplace(columns + std::string(TakeTo(errnos, " ")), outcome);
  }
  return record;
}

}  // namespace

std::string CellOutcome::Sentence() const {
  std::string text = result + ", " + callbacks + (callbacks == "1" ? " callback" : " callbacks");
  if (event != "none") text += ", event " + event;
  if (later != "-") text += ", later " + later;
  return text;
}

std::string DispatchCell::Columns(Transport transport) const {
  return fmt::format("{},{},{},{},{},", TransportName(transport), LibcCallName(call), occurrence,
                     DispatchModeName(mode), pending ? "pending" : "nothing");
}

Plan DispatchCell::MakePlan() const {
  Plan plan = BasePlan(mode, pending);
  plan.faults = {{.kind = FaultKind::kHostErrno, .call = call, .nth = nth, .number = error}};
  return plan;
}

ErrorOr<CellOutcome> RunDispatchCell(Target& target, const DispatchCell& cell) {
  const Plan plan = cell.MakePlan();
  const auto trace = target.Run(plan, TraceLevel::kApi);
  if (!trace) return Error(trace.error());
  const auto events = ParseTrace(*trace);
  if (!events) return Error("the trace has a malformed line: " + std::string(*trace));
  const History history = ReadHistory(PlanSteps(plan), plan.faults, *events);
  Operation judged;
  Operation later;
  for (const Operation& operation : history.operations) {
    if (operation.step == &JudgedStep(plan)) judged = operation;
    if (operation.step == &plan.steps.back()) later = operation;
  }
  const auto result_of = [&](const Operation& of) {
    return of.result.empty() ? EndingWords(history) : std::string(of.result);
  };
  const bool injected = std::ranges::any_of(history.moments, [&](const Moment& moment) {
    return moment.fault != nullptr && moment.operation && moment.operation == judged.index;
  });
  const char* const event = !cell.pending           ? "none"
                            : judged.callbacks > 0  ? "dispatched"
                            : judged.result.empty() ? "stuck"
                            : later.callbacks > 0   ? "kept"
                                                    : "lost";
  return CellOutcome{injected ? result_of(judged) : "not injected",
                     std::to_string(judged.callbacks), event,
                     judged.result.empty() ? "-" : result_of(later)};
}

ErrorOr<std::vector<DispatchCell>> DispatchMatrix(
    Target& target, const std::function<bool(const std::string&)>& admits) {
  static const std::map<std::string, CellOutcome> record = ReadRecord(kDispatchRecordTexts[0].text);
  std::vector<DispatchCell> cells;
  for (const int32_t mode : suite::kDispatchModes) {
    for (const bool pending : {true, false}) {
      const Plan plan = BasePlan(mode, pending);
      const auto trace = target.Run(plan, TraceLevel::kHost);
      if (!trace) return Error(trace.error());
      // A library that lacks a function of the plan gets no cells, because corosync's record is of
      // runs in which each step was carried out.
      if (trace->find(kNotOfferedResult) != trace->npos) continue;
      AddCells(*trace, JudgedStep(plan), pending, cells);
    }
  }
  BreakdownCounter breakdowns;
  std::vector<DispatchCell> done;
  for (DispatchCell& cell : cells) {
    const std::string name = cell.Columns(target.info().transport) + ErrnoName(cell.error);
    if (breakdowns.HasReachedLimit() || (admits && !admits(name))) continue;
    auto outcome = RunDispatchCell(target, cell);
    if (!outcome) return Error(outcome.error());
    breakdowns.Count(outcome->result);
    cell.outcome = std::move(*outcome);
    const auto known = record.find(name);
    if (known != record.end()) cell.of_corosync = &known->second;
    done.push_back(std::move(cell));
  }
  return done;
}

}  // namespace fixed_cases
}  // namespace cmapsim
