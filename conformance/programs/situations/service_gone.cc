#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"
#include "sim/core/match/pattern.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Returns the trial. It is empty for a program that lives only for a moment.
Trial TrialThatKillsService(const Baseline& baseline) {
  const Nanos life_ns = EndsWithoutSignal(baseline) ? baseline.run.end_ns : baseline.signal_ns;
  const std::vector<Call>& calls = baseline.run.history().calls;
  if (baseline.waits || calls.empty() || life_ns - calls.front().begin_ns < 4 * kSecond) return {};
  // Kill the service at a third past a whole second, because programs tend to act at whole seconds.
  const Nanos begin_ns = calls.front().begin_ns;
  const Nanos at_ns = (begin_ns + (life_ns - begin_ns) / 4) / kSecond * kSecond + kSecond / 3;
  return {{}, {ServiceAt(ServiceAction::kKill, at_ns)}};
}

// Returns the value that another instance of the program would set: another name or id, or a time
// that is a little later.
Value RivalValue(Value value) {
  if (FixedValueSize(value.type) > 0 && !value.bytes.empty()) {
    for (int i = 0; i < 2; ++i) {
      for (char& byte : value.bytes) {
        if (++byte != 0) break;
      }
    }
    return value;
  }
  if (value.type == ValueType::kString)
    value.bytes.erase(std::min(value.bytes.find('\0'), value.bytes.size()));
  Value rival = value;
  const Value other = OtherValue(value);
  constexpr size_t kTimeDigits = 4;
  for (size_t i = 0; i < value.bytes.size();) {
    const size_t end = std::min(value.bytes.find_first_not_of("0123456789", i), value.bytes.size());
    if (end - i < kTimeDigits) rival.bytes[i] = other.bytes[i];
    i = end - i < kTimeDigits ? i + 1 : end;
  }
  return rival == value ? other : rival;
}

// Tells whether `line` says what `model` does, perhaps with another reason: "stepping down (error
// 2)" and "node2 leads, stepping down". Phrases in `usual` do not count. All three are shapes.
bool SaysSameAs(const std::string& line, const std::string& model, const std::string& usual) {
  static const auto* const phrase = new Pattern(*Pattern::Parse("[A-Za-z][a-z]+( [a-z]+)+"));
  if ((line + " ").starts_with(model + " ") || line.ends_with(" " + model)) return true;
  for (std::string_view rest = model; !rest.empty();) {
    const std::string words = phrase->FirstIn(std::string(TakeTo(rest, ":,;(")));
    if (line.find(words) != line.npos && usual.find(words) == usual.npos) return true;
  }
  return false;
}

// Counts the lines that differ from `line` only in their numbers.
int64_t CountOfShape(const LineCounts& all, const std::string& line) {
  const std::string shape = ShapeOf(line).text;
  int64_t sum = 0;
  for (const auto& [other, count] : all) sum += ShapeOf(other).text == shape ? count : 0;
  return sum;
}

class GoneJudge {
 public:
  GoneJudge(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
            const ProgramOutcome& quiet, const ControlRunner& control_runs)
      : baseline_(baseline),
        trial_(trial),
        run_(run),
        quiet_(quiet),
        control_runs_(control_runs),
        gone_ns_(TimeOf(trial.steps.front())),
        noticed_ns_(gone_ns_ + std::min(kSettle, (run.end_ns - gone_ns_) / 4)),
        plan_(WithoutChangesFrom(baseline.plan, gone_ns_)),
        done_(baseline.LinesDoneIn(run)),
        usual_(baseline.LinesDoneIn(quiet)) {}

  MaybeFinding Find() const {
    if (!CouldKnowOfLoss()) return {};
    auto finding = JudgeLeader();
    return finding ? finding : JudgeOldValues();
  }

 private:
  // Tells whether the program has met the loss twice, or had much time to notice it.
  [[nodiscard]] bool CouldKnowOfLoss() const {
    std::set<Nanos> seconds;
    for (const Call& call : run_.history().calls) {
      if (call.Failed() && call.end_ns >= gone_ns_) seconds.insert(call.end_ns / kSecond);
    }
    if (seconds.size() > 1) return true;
    // Over sockets the descriptor of a dead connection never becomes ready.
    const bool can_hear = plan_.transport == Transport::kShm &&
                          std::ranges::count(run_.history().calls, Op::kTrackAdd, &Call::op) > 0;
    return (can_hear || !seconds.empty()) && run_.end_ns - gone_ns_ >= kSettle;
  }

  // Returns the lines that only the run without corosync has. Counters count here, because the
  // program may report the loss by one: "corosync_up 0".
  [[nodiscard]] std::vector<std::string> NewLines(const std::string& text,
                                                  const std::string& usual_text) const {
    return LinesNotIn(CountLines(text, baseline_.ignored),
                      CountLines(usual_text, baseline_.ignored));
  }

  [[nodiscard]] bool IsSilent() const {
    return run_.ending == quiet_.ending && !baseline_.SaysMore(run_) &&
           NewLines(OutputAndFilesOf(run_), OutputAndFilesOf(quiet_)).empty();
  }

  [[nodiscard]] LineCounts LinesDoneWithPlan(const Plan& plan) const {
    const ProgramOutcome* const run = control_runs_(plan);
    return run == nullptr ? LineCounts() : baseline_.LinesDoneIn(*run);
  }

  // Returns the plan in which all keys that the program reads have other values from then on.
  [[nodiscard]] Plan WithOtherValuesFrom(Nanos at_ns) const {
    constexpr size_t kMostKeys = 100;
    std::map<std::string, Value> values;
    for (const Call& call : quiet_.history().calls) {
      const auto value = ParseValue(ValueIn(quiet_.keys, call.name));
      if (call.Reads() && value && values.size() < kMostKeys) values.emplace(call.key, *value);
    }
    Plan plan = plan_;
    for (const auto& [key, value] : values) {
      plan.steps.push_back(ChangeAt(key, OtherValue(value), at_ns));
      plan.steps.back().map = MapOfKey(key);
    }
    return plan;
  }

  [[nodiscard]] MaybeFinding JudgeOldValues() const {
    // Compare only output and files: an error or log line does not excuse a claim of health.
    const auto served = [](const ProgramOutcome& run) {
      return run.output + "\n" + run.files + run.removed;
    };
    const LineCounts now = CountLines(served(run_), baseline_.ignored);
    const LineCounts usual = CountLines(served(quiet_), baseline_.ignored);
    const auto claims = [&](const auto& one) {
      return baseline_.words.Says(Topic::kGoodHealth, one.first) &&
             10 * CountOf(now, one.first) >= 9 * one.second &&
             (!run_.files.empty() || one.second > 2 || CountOfShape(usual, one.first) > 2);
    };
    const bool misleads =
        NewLines(served(run_), served(quiet_)).empty() && std::ranges::any_of(usual, claims);
    if (!IsSilent() && !misleads) return {};
    const ProgramOutcome* const changed = control_runs_(WithOtherValuesFrom(noticed_ns_));
    if (changed == nullptr || changed->ending != quiet_.ending) return {};
    const auto found = [](const std::string& what, const std::string& line) {
      return WrongAnswer("corosync stays down, but the program continues to " + what +
                             QuotedLine(line) + " as if the value were current",
                         kValueNotRead, line);
    };
    // A line that a change at `noticed_ns_` would replace was printed after that time.
    const LineCounts fresh = baseline_.LinesDoneIn(*changed);
    const IgnoredLines& ignored = baseline_.ignored_in_responses;
    // If a counter makes each line unique, that change leaves early lines and replaces later ones.
    std::map<std::string, std::pair<int, int>> stay_and_change;  // by shape
    for (const auto& [line, count] : CountLines(run_.output + "\n" + run_.log, ignored)) {
      const int64_t earlier = CountOf(fresh, line);
      if (earlier > 0 && earlier < std::min(count, CountOf(usual_, line))) {
        return found("print ", line);
      }
      if (usual_.contains(line) && baseline_.statements.DependsOnMap(line)) {
        auto& [stay, change] = stay_and_change[ShapeOf(line).text];
        ++(earlier > 0 ? stay : change);
        if (stay > 0 && change > 1 && IsLineReplaced(line, fresh)) return found("print ", line);
      }
    }
    for (const auto& [line, count] : CountLines(run_.files + run_.removed, ignored)) {
      if (!fresh.contains(line) && RenewsFile()) return found("write ", line);
    }
    return {};
  }

  // Tells whether a line with other numbers has taken the place of this one.
  [[nodiscard]] bool IsLineReplaced(const std::string& line, const LineCounts& fresh) const {
    return !fresh.contains(line) && CountOfShape(fresh, line) == CountOfShape(usual_, line);
  }

  // Tells whether the program's files get a new time although corosync is gone.
  [[nodiscard]] bool RenewsFile() const {
    if (EndsWithoutSignal(baseline_)) return false;
    Plan longer = PlanOf(plan_, trial_);
    PostponeEndBy(longer, kSettle);
    const ProgramOutcome* const run = control_runs_(longer);
    if (run == nullptr) return false;
    const std::string now = run_.files + run_.removed;
    const std::string later = run->files + run->removed;
    return now != later &&
           CountLines(now, baseline_.ignored) == CountLines(later, baseline_.ignored);
  }

  // Returns a key that the program reads, and then changes `times` times. Empty: none.
  [[nodiscard]] std::string KeyReadThenChanged(int times) const {
    std::set<std::string> read;
    std::map<std::string, int> changes;
    for (const Call& call : quiet_.history().calls) {
      if (call.Reads()) read.insert(call.key);
      if (!call.Changes() || !call.IsOk() || !read.contains(call.key)) continue;
      if (changes[call.key] == 0 && call.begin_ns >= gone_ns_) continue;
      if (++changes[call.key] == times) return call.key;
    }
    return {};
  }

  struct Rival {
    Plan plan;         // ends early, by CutAt
    std::string own;   // the program's value of the key
    std::string name;  // the rival's value of the key
  };

  // The rival has the key from this time on. It does what the program would, a moment before it.
  [[nodiscard]] Rival RivalFrom(Nanos from_ns, const std::string& key) const {
    constexpr size_t kMostSteps = 200;
    Rival rival = {plan_, {}, {}};
    std::vector<Step>& steps = rival.plan.steps;
    Nanos cut_ns = noticed_ns_;
    std::set<std::string> met;
    for (const Call& call : quiet_.history().calls) {
      if (!call.Changes() || !call.IsOk() || call.begin_ns >= cut_ns) continue;
      const bool is_first = met.insert(call.key).second;
      if (!is_first && call.begin_ns <= from_ns + kMillisecond) continue;
      if (steps.size() >= plan_.steps.size() + kMostSteps) cut_ns = call.begin_ns;
      const Nanos at_ns = is_first ? from_ns : call.begin_ns - kMillisecond;
      if (const auto value = ParseValue(call.given)) {
        steps.push_back(ChangeAt(call.key, RivalValue(*value), at_ns));
        if (call.key != key) continue;
        rival.own = value->bytes.substr(0, value->bytes.find('\0'));
        rival.name = RivalValue(*value).bytes;
      } else if (EffectOf(call.op) == OpEffect::kCounts) {
        steps.push_back(ChangeAt(call.key, std::nullopt, at_ns));
        steps.back().op = call.op;
      }
    }
    rival.plan = CutAt(std::move(rival.plan), cut_ns);
    return rival;
  }

  // Tells whether the program announces it when a rival takes the key, but has only messages about
  // errors when corosync has gone.
  [[nodiscard]] bool OmitsResignation(const std::string& key) const {
    const auto shown = NewLines(OutputAndFilesOf(run_), OutputAndFilesOf(quiet_));
    auto said = NewLines(run_.errors, quiet_.errors);
    said.insert(said.end(), shown.begin(), shown.end());
    // A resignation is printed only once, while a failed call is reported each time.
    const LineCounts counts = CountLines(OutputAndFilesOf(run_), baseline_.ignored);
    const auto may_resign = [&](const auto& line) {
      return CountOfShape(counts, line) == 1 && !baseline_.words.Says(Topic::kError, line);
    };
    if (std::ranges::any_of(shown, may_resign)) return false;
    const ProgramOutcome* const replaced = control_runs_(RivalFrom(gone_ns_, key).plan);
    if (replaced == nullptr) return false;
    const auto announced = NewLines(AllTextOf(*replaced), AllTextOf(quiet_));
    const std::string usual = ShapeOf(AllTextOf(quiet_)).text;
    const auto shape = [&](const auto& line) {
      return ShapeOf(baseline_.words.WithoutPrefix(line)).text;
    };
    for (const std::string& model : announced) {
      const auto resigns = [&](const auto& line) {
        return line.starts_with(model + " ") || SaysSameAs(shape(line), shape(model), usual);
      };
      if (std::ranges::any_of(said, resigns)) return false;
    }
    return !announced.empty();
  }

  // Returns the lines that the program has only if no rival has the key.
  [[nodiscard]] std::vector<std::string> LinesOfLeader(const std::string& key) const {
    const Rival rival = RivalFrom(0, key);
    const ProgramOutcome* const follower = control_runs_(rival.plan);
    const auto sets = [&key](const Call& call) { return call.Changes() && call.key == key; };
    if (follower == nullptr || std::ranges::any_of(follower->history().calls, sets)) return {};

    std::set<std::string> shapes;
    for (auto [line, count] : baseline_.LinesDoneIn(*follower)) {
      shapes.insert(ShapeOf(line).text);
      std::string own = line;
      const size_t at = rival.name.empty() ? own.npos : own.find(rival.name);
      if (at != own.npos)
        shapes.insert(ShapeOf(own.replace(at, rival.name.size(), rival.own)).text);
    }
    std::vector<std::string> lines;
    for (const auto& [line, count] : LinesDoneWithPlan(CutAt(plan_, rival.plan.horizon_ns))) {
      if (!line.starts_with("cmap_") && !shapes.contains(ShapeOf(line).text)) lines.push_back(line);
    }
    return lines;
  }

  [[nodiscard]] MaybeFinding JudgeLeader() const {
    // A leader renews or releases its key. A program that sets it once may only set a default.
    const std::string renewed = KeyReadThenChanged(2);
    const std::string key = renewed.empty() ? KeyReadThenChanged(1) : renewed;
    std::vector<std::string> lines = key.empty() ? std::vector<std::string>() : LinesOfLeader(key);
    // A line with a varying number ('#') may be a lease that runs out, so it does not count.
    const auto tells_lead = [this](const std::string& line) {
      return baseline_.words.Says(Topic::kLead, line) && line.find('#') == line.npos;
    };
    if (renewed.empty()) std::erase_if(lines, std::not_fn(tells_lead));
    if (lines.empty()) return {};
    const auto found = [&key](const std::string& what, const std::string& line) {
      return WrongAnswer("corosync stays down, but the program still acts as the leader: it " +
                             what + QuotedLine(line) + ", although it may no longer hold the key " +
                             key,
                         "leader", line);
    };
    const LineCounts before = LinesDoneWithPlan(CutAt(plan_, noticed_ns_));
    const ProgramOutcome* const last =
        control_runs_(CutAt(PlanOf(plan_, trial_), run_.end_ns - kSecond));
    const IgnoredLines& ignored = baseline_.ignored_in_responses;
    const LineCounts kept = CountLines(last == nullptr ? "" : last->files, ignored);
    bool has_file = false;
    for (const std::string& line : lines) {
      const int64_t usual = CountOfShape(usual_, line);
      if (usual > CountOfShape(before, line) + 1 && 10 * CountOfShape(done_, line) >= 9 * usual) {
        return found("keeps producing ", line);
      }
      // A file marks a leader if its text says so, or if it is gone at the program's end.
      const bool is_mark = line.starts_with('/') || !usual_.contains(line);
      has_file = has_file || is_mark;
      if (kept.contains(line) &&
          (tells_lead(line) || !CountLines(quiet_.files, ignored).contains(line))) {
        return found("does not remove ", line);
      }
    }
    const auto goes_on = [this](const std::string& line) {
      return CountOf(done_, line) == CountOf(usual_, line);
    };
    if (has_file || !std::ranges::all_of(lines, goes_on)) return {};
    if (!IsSilent() && !OmitsResignation(key)) return {};
    return found("never retracts ", lines.front());
  }

  const Baseline& baseline_;
  const Trial& trial_;
  const ProgramOutcome& run_;
  const ProgramOutcome& quiet_;  // the run of `plan_`
  const ControlRunner& control_runs_;
  const Nanos gone_ns_;
  const Nanos noticed_ns_;  // a program may go on until then
  const Plan plan_;         // without the changes that never come
  const LineCounts done_;
  const LineCounts usual_;
};

}  // namespace

void AddServiceGone(const Baseline& baseline, std::vector<Trial>& trials) {
  if (Trial trial = TrialThatKillsService(baseline); trial.size() > 0)
    trials.push_back(std::move(trial));
}

MaybeFinding JudgeServiceGone(const Baseline& baseline, const Trial& trial,
                              const ProgramOutcome& run, const ControlRunner& control_runs) {
  if (trial.size() != 1 || trial.steps.empty() || !EndsItself(run)) return {};
  if (run.ending != baseline.run.ending && EndsWithoutSignal(baseline)) return {};
  const Step& step = trial.steps.front();
  if (step.op != Op::kService || step.action != ServiceAction::kKill || TimeOf(step) == 0 ||
      2 * TimeOf(step) > baseline.run.end_ns || run.end_ns + kSecond < baseline.run.end_ns) {
    return {};
  }
  const ProgramOutcome* const quiet = control_runs(WithoutChangesFrom(baseline.plan, TimeOf(step)));
  if (quiet == nullptr || quiet->ending != baseline.run.ending) return {};
  return GoneJudge(baseline, trial, run, *quiet, control_runs).Find();
}

}  // namespace programs
}  // namespace cmapsim
