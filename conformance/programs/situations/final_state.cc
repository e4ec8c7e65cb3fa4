#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/statements.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/lists.h"
#include "sim/core/value.h"
#include "sim/plan/fresh_corosync.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kMostFinalKeys = 3;
constexpr size_t kLong = 300;  // longer than usual buffers for a line

std::vector<std::string> MaskedLines(std::string_view text, const IgnoredLines& ignored) {
  std::vector<std::string> lines = SplitLines(text);
  for (std::string& line : lines) line = ignored.Masked(line);
  return lines;
}

// Returns how many lines at the end of both are the same.
size_t CountOfSameLastLines(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  const auto differ = std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend());
  return static_cast<size_t>(differ.first - a.rbegin());
}

// Returns the values of the keys that the program itself sets.
std::vector<std::string> ValuesOfOwnKeys(const Baseline& baseline, const ProgramOutcome& run) {
  std::set<std::string, std::less<>> own;
  for (const auto& [line, count] : DoneIn(baseline.run, baseline.ignored)) {
    std::string_view rest = line;
    if (TakeWord(rest).starts_with("cmap_")) own.emplace(TakeWord(rest));
  }
  std::vector<std::string> values;
  for (const std::string& line : SplitLines(run.keys)) {
    if (own.count(std::string_view(line).substr(0, line.find(' '))) != 0) values.push_back(line);
  }
  return values;
}

// Tells whether the program wants to know of the last change: it tracks all changes of the key, or
// has heard of this one, or has looked at the key since.
bool FollowsChange(const ProgramOutcome& run, const Step& change) {
  constexpr int32_t kAll = kTrackAdd | kTrackModify | kTrackDelete;
  const std::string name = KeyText(*change.key);
  const auto follows = [&](const Call& call) {
    const bool covers =
        (call.mask & kTrackPrefix) != 0 ? name.starts_with(call.name) : name == call.name;
    return ((call.mask & kAll) == kAll && covers) ||
           (call.name == name && call.begin_ns >= TimeOf(change));
  };
  return std::ranges::any_of(run.history().calls, follows) ||
         run.history().CountCallbacks(*change.key, TimeOf(change), INT64_MAX) > 0;
}

std::string QuotedLineFromEnd(const std::vector<std::string>& lines, size_t same) {
  return same < lines.size() ? QuotedLine(lines[lines.size() - 1 - same]) : "nothing";
}

Value LongText() {
  std::string text;
  for (int i = 0; text.size() < kLong; ++i) text += "part " + std::to_string(i) + ", ";
  return Value::String(text);
}

// Changes the plan's initial keys as this step would. Returns false if it cannot.
bool ApplyToInitialKeys(const Step& step, Plan& plan) {
  if ((step.op != Op::kSet && step.op != Op::kDelete) || !step.key) return false;
  const auto is_it = [&step](const FirstKey& first) { return first.key == *step.key; };
  std::vector<FirstKey>& keys = plan.keys ? *plan.keys : plan.added_keys;
  std::erase_if(keys, is_it);
  if (step.op == Op::kSet) {
    keys.push_back({*step.key, *step.value, false, step.map});
    std::erase(plan.removed_keys, *step.key);
  }
  if (step.op == Op::kSet || plan.keys) return true;
  const std::vector<FirstKey> fresh = KeptFreshKeys(plan);
  return std::ranges::none_of(fresh, is_it);
}

// Returns the plan in which all changes come before the program starts. Nothing: the trial has
// other disturbances than changes by others.
std::optional<Plan> WithChangesBeforeStart(const Plan& plan, const Trial& trial) {
  if (!trial.faults.empty() || !trial.switches.empty() || Repetitions(trial) > 0) {
    return std::nullopt;
  }
  if (!std::ranges::all_of(trial.steps, IsChange)) return std::nullopt;
  Plan before = PlanOf(plan, trial);
  std::ranges::stable_sort(before.steps, {}, TimeOf);
  for (auto step = before.steps.begin(); step != before.steps.end();) {
    if (!IsChange(*step)) {
      ++step;
    } else if (ApplyToInitialKeys(*step, before)) {
      step = before.steps.erase(step);
    } else {
      return std::nullopt;
    }
  }
  NumberSteps(before);
  return before;
}

// For a trial that sets LongText, returns one that deletes the key instead. It does so only if the
// plan gives the key a text of several words, because a program may rightly reject a name or an
// address as too long.
std::optional<Trial> DeletionInPlaceOfLongText(const Baseline& baseline, const Trial& trial) {
  const Step& change = trial.steps.back();
  if (!change.value || *change.value != LongText()) return std::nullopt;
  const auto& steps = baseline.plan.steps;
  const bool words = std::ranges::any_of(steps, [&change](const Step& step) {
    return step.key == change.key && step.value && step.value->type == ValueType::kString &&
           step.value->bytes.find(' ') != std::string::npos;
  });
  if (!words) return std::nullopt;
  Step deletion = ChangedTo(change, std::nullopt, *change.after_ns);
  deletion.by = Actor::kService;
  return Trial{{}, {deletion}};
}

}  // namespace

void AddChanges(const Baseline& baseline, std::vector<Trial>& trials) {
  if (baseline.change_ns < 0 || baseline.signal_ns < 0 || baseline.waits) return;
  const Nanos at_ns = baseline.change_ns + kAfterLastChange;
  std::map<std::string, Step> last;  // by key
  for (const Step& step : baseline.plan.steps) {
    if (step.op == Op::kSet && step.key && step.value && step.map == kIcmap) last[*step.key] = step;
  }
  Trial all;
  for (auto& [key, step] : last) {
    if (all.steps.size() == kMostFinalKeys) break;
    step.by = Actor::kService;  // the service may change all keys
    const Value other = OtherValue(*step.value);
    all.steps.push_back(ChangedTo(step, other, at_ns));
    if (step.value->type == ValueType::kString) {
      trials.push_back({{}, {ChangedTo(step, LongText(), at_ns)}});
      trials.push_back({{}, {ChangedTo(step, Value::String("n/a"), at_ns)}});
    }
    trials.push_back(
        {{}, {ChangedTo(step, std::nullopt, at_ns), ChangedTo(step, other, at_ns + kMillisecond)}});
    trials.push_back(
        {{}, {ChangedTo(step, other, at_ns), ChangedTo(step, *step.value, at_ns + kMillisecond)}});
  }
  if (all.steps.size() > 1) trials.push_back(std::move(all));
}

MaybeFinding JudgeFinalState(const Baseline& baseline, const Trial& trial,
                             const ProgramOutcome& run, const ControlRunner& control_runs) {
  const auto last_plan = WithChangesBeforeStart(baseline.plan, trial);
  const auto usual_plan = WithChangesBeforeStart(baseline.plan, {});
  if (trial.steps.empty() || !last_plan || !usual_plan || baseline.signal_ns < 0) return {};
  const auto deleted = DeletionInPlaceOfLongText(baseline, trial);
  const auto none_plan = deleted ? WithChangesBeforeStart(baseline.plan, *deleted) : std::nullopt;
  // These runs start the program on the final keys: of the baseline, of the trial, and of the trial
  // without the key that it changes.
  const ProgramOutcome* const fresh_usual = control_runs(*usual_plan);
  const ProgramOutcome* const fresh_last = control_runs(*last_plan);
  const ProgramOutcome* const fresh_none = none_plan ? control_runs(*none_plan) : nullptr;
  for (const ProgramOutcome* const one : {&run, fresh_usual, fresh_last}) {
    if (one == nullptr || one->ending != baseline.run.ending) return {};
  }
  if (baseline.SaysMore(run) || baseline.SaysMore(*fresh_last)) return {};
  const Step& change = trial.steps.back();
  const auto is_final_and_unfollowed = [&](const Step& step) {
    const auto replaces = [&step](const Step& other) {
      return other.key == step.key && TimeOf(other) > TimeOf(step);
    };
    return std::ranges::none_of(trial.steps, replaces) && !FollowsChange(run, step);
  };
  if (TimeOf(change) < baseline.change_ns ||
      std::ranges::any_of(trial.steps, is_final_and_unfollowed))
    return {};
  const std::string key = *change.key;
  const auto lines_of = [&baseline](const std::string& text) {
    return MaskedLines(text, baseline.ignored);
  };
  const auto shown = lines_of(run.output);
  const auto right = lines_of(fresh_last->output);
  // The program shows a state if its last lines depend on the map alone, not on earlier changes.
  const auto usual = lines_of(fresh_usual->output);
  const size_t state = CountOfSameLastLines(usual, lines_of(baseline.run.output));
  const size_t head = usual.size() - state;
  const auto begin = usual.begin() + static_cast<std::ptrdiff_t>(head);
  const auto of_map = [&baseline](const std::string& line) {
    return baseline.statements.DependsOnMap(line);
  };
  if (std::none_of(usual.begin(), begin, of_map) && std::any_of(begin, usual.end(), of_map)) {
    const size_t same = CountOfSameLastLines(right, shown);
    if (same + head < right.size()) {
      return WrongAnswer("the program shows " + QuotedLineFromEnd(shown, same) +
                             " after changes to " + key + ", but a newly started instance shows " +
                             QuotedLineFromEnd(right, same),
                         kOtherState, same < shown.size() ? shown[shown.size() - 1 - same] : "");
    }
    const auto none = lines_of(fresh_none == nullptr ? "" : fresh_none->output);
    const size_t differs = CountOfSameLastLines(none, usual);
    if (differs + head < none.size() && CountOfSameLastLines(none, shown) + head >= none.size()) {
      return WrongAnswer("the program shows " + QuotedLineFromEnd(none, differs) + " when " + key +
                             " is a long string, as if the key did not exist",
                         kOtherState, none[none.size() - 1 - differs]);
    }
  }
  const auto compare = [&](const auto& now, const auto& then, const auto& before,
                           const auto& begun) -> MaybeFinding {
    if (before.empty() || before != begun || then.empty() || then == now) return {};
    const auto [a, b] = std::ranges::mismatch(now, then);
    return WrongAnswer("after changes to " + key + ", the program's files or keys contain " +
                           (a == now.end() ? "nothing" : QuotedLine(*a)) +
                           " where a newly started instance writes " +
                           (b == then.end() ? "nothing" : QuotedLine(*b)),
                       kOtherState);
  };
  const auto files_of = [&](const ProgramOutcome& one) {
    return lines_of(one.files + one.removed);
  };
  if (auto found = compare(files_of(run), files_of(*fresh_last), files_of(baseline.run),
                           files_of(*fresh_usual))) {
    return found;
  }
  return compare(ValuesOfOwnKeys(baseline, run), ValuesOfOwnKeys(baseline, *fresh_last),
                 ValuesOfOwnKeys(baseline, baseline.run), ValuesOfOwnKeys(baseline, *fresh_usual));
}

}  // namespace programs
}  // namespace cmapsim
