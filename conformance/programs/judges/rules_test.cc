// Tests the rules for programs with the runs in conformance/programs/judges/cases, without a world.
//
//   - finds: wrong answer [] does not print "limit 3"  # the kind, the place, and some words
//     given: READER; REFUSED                           # statements of all runs of this rule
//     breaks: prints limit 0
//     keeps: prints limit 3                            # no finding with this in place of `breaks`
//     unless:
//       it reports the error: says no answer           # no finding with this after `breaks`
//
// `breaks` and `keeps` may be lists. Story::ApplyStatement has the statements, and parts.yaml names
// groups of them. They are about the judged run at the time 0. Until the end of a line, these words
// set:
//
//   90s             the time
//   usual, both     the baseline run; that run and the judged one
//   other, early    the run with other values in the map; with the trial's change from the start
//   control(set@1s)    the run that a judge gets if it asks for a plan with these steps
//
// If that plan has initial keys or is cut off, the name is like control(uint32:7,set@1s,cut@1m).
// A case that fails lists the control runs that it lacks.
//
// "20x1s" before a statement repeats it 20 times, once a second, with a count in place of "{}".
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "conformance/programs/judges/judge_run.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace programs {
namespace {

const std::filesystem::path kCases = "conformance/programs/judges/cases";
using NamedTexts = std::map<std::string, std::string>;

YamlNode YamlIn(const std::string& file) {
  const auto root = ReadYaml(ReadWhole(file).value_or(""), file);
  EXPECT_TRUE(root) << root.error();
  return root.value_or(YamlNode());
}

NamedTexts TextsOf(const YamlNode& map) {
  NamedTexts texts;
  for (size_t i = 0; i + 1 < map.children.size(); i += 2) {
    EXPECT_TRUE(texts.emplace(map.children[i].text, map.children[i + 1].text).second);
  }
  return texts;
}

// Turns "op=set key=a.b" into an item of a YAML list.
std::string ItemOf(std::string_view fields) {
  std::string item;
  while (!fields.empty()) {
    const TraceField field = TakeField(fields);
    AddListed(item, fmt::format("{}: '{}'", field.name, field.value));
  }
  return fmt::format("{{{}}},", item);
}

struct WrittenRun {
  ProgramOutcome outcome;
  std::multimap<Nanos, std::string> lines;
  std::string ending = "exit 0", summary, notes, steps, faults, switches;
  int injections = 0;

  [[nodiscard]] Plan ToPlan() const {
    const auto plan = ParsePlan(
        fmt::format("{{cmapsim: 1, steps: [{}], faults: [{}], schedule: {{switches: [{}]}}}}",
                    steps, faults, switches),
        "plan");
    EXPECT_TRUE(plan) << plan.error();
    return plan.value_or(Plan());
  }

  // The last `ends` counts, and cuts off the trace.
  [[nodiscard]] ProgramOutcome ToOutcome() const {
    ProgramOutcome run = outcome;
    for (const auto& [at_ns, line] : lines) {
      if (at_ns <= run.end_ns) run.trace += fmt::format("{} {}\n", at_ns, line);
    }
    if (!summary.empty()) run.trace += fmt::format("{} | {}\n", run.end_ns, summary);
    run.trace += fmt::format("{} = {}\n", run.end_ns, ending);
    run.ending = RunEnding::Parse(ending);
    ReadNotes(notes, -1, run);
    return run;
  }
};

// All runs of one case.
class Story : public ProgramRunner {
 public:
  explicit Story(std::string_view text) { Read(text, "judged", 0); }

  // Returns "KIND [PLACE] DETAIL", or "library's KIND [PLACE] REASON". Empty: there is no finding.
  std::string Judge() {
    const Trial trial = TrialIn(runs_["judged"].ToPlan());
    CompleteBaseline(trial);
    MaybeFinding found = JudgeShownValues(baseline_);
    if (!found) found = JudgeHandlesWithoutFault(baseline_.run);
    if (!found) found = ProgramJudge(baseline_).Find(trial, runs_["judged"].ToOutcome(), *this);
    if (!found) return {};
    const bool own = found->library.empty();
    return fmt::format("{}{} [{}] {}", own ? "" : "library's ", FindingKindName(found->kind),
                       found->place, own ? found->detail : found->library);
  }

  ErrorOr<ProgramOutcome> Run(const Plan& plan) override {
    std::string name;
    for (const FirstKey& first : plan.added_keys)
      AddListed(name, fmt::format("{:.12}", FormatValue(first.value)), ",");
    for (const Step& step : plan.steps) {
      const auto what = step.op == Op::kService ? ServiceActionName(step.action) : OpName(step.op);
      AddListed(name, fmt::format("{}@{}", what, FormatDuration(TimeOf(step))), ",");
    }
    if (plan.horizon_ns < baseline_.plan.horizon_ns)
      AddListed(name, fmt::format("cut@{}", FormatDuration(plan.horizon_ns)), ",");
    name = fmt::format("control({})", name);
    if (runs_.contains(name)) return runs_[name].ToOutcome();
    AddListed(unwritten, name);
    return Error(name);
  }

  std::string
      unwritten;  // control runs that a judge has asked for, and that the case does not have

 private:
  void Read(std::string_view text, const std::string& outer_run, Nanos outer_ns) {
    for (const std::string_view line : SplitAt(text, '\n')) {
      std::string run = outer_run;
      Nanos at_ns = outer_ns;
      for (std::string_view rest : SplitAt(line, ';')) {
        for (rest = Trimmed(rest); !rest.empty();) {
          const std::string word(TakeWord(rest));
          std::string_view period = word;
          if (const auto time = ParseDuration(word)) {
            at_ns = outer_ns + *time;
          } else if (word == "usual" || word == "both" || word == "other" || word == "early" ||
                     word.starts_with("control(")) {
            run = word;
          } else if (const auto times = ParseNumber<int>(TakeTo(period, "x"))) {
            for (int i = 0; i < *times; ++i) {
              Read(fmt::format(fmt::runtime(rest), i), run,
                   at_ns + i * ParseDuration(period).value());
            }
            break;
          } else {
            if (run == "both") ApplyStatement(word, rest, "usual", at_ns);
            ApplyStatement(word, rest, run == "both" ? "judged" : run, at_ns);
            break;
          }
        }
      }
    }
  }

  void ApplyStatement(const std::string& word, std::string_view rest, const std::string& name,
                      Nanos at_ns) {
    static const NamedTexts parts = TextsOf(YamlIn(kCases / "parts.yaml"));
    WrittenRun& run = runs_[name];
    const std::map<std::string, std::string*> texts = {
        {"prints", &run.outcome.output}, {"says", &run.outcome.errors},
        {"map", &run.outcome.keys},      {"file", &run.outcome.files},
        {"check", &run.outcome.checked}, {"note", &run.notes}};
    const size_t arrow = rest.find("-> ");
    if (parts.contains(word) && rest.empty()) {
      Read(parts.at(word), name, at_ns);
    } else if (texts.contains(word)) {
      texts.at(word)->append(rest) += '\n';
    } else if (word.size() == 1) {  // a line of the trace
      run.lines.emplace(at_ns, fmt::format("{} {}", word, rest));
    } else if (ParseOp(word) && arrow != rest.npos) {  // a call, and its result
      const size_t call = run.lines.size();
      const char* const handle = word == "initialize" ? "" : "handle=h1";
      run.lines.emplace(at_ns,
                        fmt::format("> {} {} {}{}", call, word, rest.substr(0, arrow), handle));
      run.lines.emplace(at_ns, fmt::format("< {} {}", call, rest.substr(arrow + 3)));
    } else if (word == "ends") {
      run.ending = rest;
      run.outcome.end_ns = at_ns;
    } else if (word == "sanitizer") {  // a line that a sanitizer has written
      run.notes += fmt::format("sanitizer {}\r\n", rest);
    } else if (word == "summary") {
      run.summary = rest;
    } else if (word == "leaks") {  // frames such as "app:main"
      MemoryLeak& leak = run.outcome.leaks.emplace_back(MemoryLeak{24, 1, {}});
      for (std::string_view frame : SplitAt(rest, ' ')) {
        CallFrame& made = leak.stack.frames.emplace_back();
        made.module = TakeTo(frame, ":");
        made.function = frame;
      }
    } else if (word == "child_crashes") {
      run.outcome.crashed = ParseSignal(rest).value();
    } else if (word == "step") {
      run.steps += ItemOf(fmt::format("op={} after={}", rest, FormatDuration(at_ns)));
    } else if (word == "fault") {
      run.faults += ItemOf(fmt::format("fault={}", rest));
      run.lines.emplace(at_ns, fmt::format("* {} {}", run.injections++, TakeWord(rest)));
    } else if (word == "switch") {
      run.switches += ItemOf(rest);
    } else {
      ApplyBaselineStatement(word, rest, at_ns);
    }
  }

  // Takes what MakeBaseline gets from the user, or learns from further runs.
  void ApplyBaselineStatement(const std::string& word, std::string_view rest, Nanos at_ns) {
    using enum BetweenCalls;
    const std::map<std::string_view, BetweenCalls> moments = {
        {"length", kLength}, {"listed", kListed}, {"again", kAgain}, {"tracked", kTracked},
        {"races", kRaces},   {"away", kAway},     {"waits", kWaits}};
    const std::string text(rest);
    if (word == "responds") {
      ++responses_[at_ns].lines[text];
    } else if (word == "responds_late") {
      ++responses_[at_ns].late[text];
    } else if (word == "between") {
      baseline_.between = {{moments.at(TakeWord(rest)), {}, {}, std::string(rest), {}}};
    } else if (word == "survives") {
      baseline_.survived.push_back(ParseSignal(rest).value());
    } else if (word == "expect_output") {
      baseline_.expected.output.push_back({text, Pattern::Parse(text).value()});
    } else if (word == "expect_key") {
      baseline_.expected.keys.push_back({std::string(TakeWord(rest)), std::string(rest)});
    } else if (word == "expect_exit") {
      baseline_.expected.exits.push_back(ParseNumber<int>(rest).value());
    } else if (word == "first_number_varies") {
      baseline_.ignored.numbers.Add(ShapeOf(rest).text, 0);
      baseline_.ignored_in_responses = baseline_.ignored;
    } else if (word == "over_sockets") {
      baseline_.plan.transport = Transport::kSocket;
    } else {
      ASSERT_EQ(word, "daemon") << "unknown statement";
      baseline_.daemon.emplace();
    }
  }

  void CompleteBaseline(const Trial& trial) {
    Baseline& b = baseline_;
    b.plan.steps = runs_["usual"].ToPlan().steps;
    b.plan.horizon_ns = kDay;
    b.run = runs_["usual"].ToOutcome();
    b.lines = b.OutputLines(b.run);
    b.errors = CountLines(b.run.errors, {});
    b.words.AddUsualWords(AllTextOf(b.run));
    b.steady_keys = b.run.keys;
    b.change_ns = LastTime(b.plan.steps, IsChange);
    b.signal_ns = LastSignal(b.plan);
    b.waits = !EndsItself(b.run);
    b.statements = MapDependentLines(b.lines);
    b.statements.Compare(b.OutputLines(runs_["other"].outcome));
    if (b.daemon) b.daemon = SummariseDaemon(b.run.trace, b.signal_ns);
    for (RacingChange& moment : b.between) {
      moment.faults = trial.faults;
      moment.steps = trial.steps;
      moment.from_start = b.OutputLines(runs_["early"].outcome);
    }
    for (auto& [at_ns, response] : responses_) {
      const auto next = responses_.upper_bound(at_ns);
      response.key = "app.limit";
      response.at_ns = at_ns;
      response.until_ns = next == responses_.end() ? INT64_MAX : next->first;
      response.heard = b.run.history().CountCallbacks(response.key, at_ns, response.until_ns);
      b.responses.push_back(response);
    }
  }

  std::map<std::string, WrittenRun> runs_;
  std::map<Nanos, Response> responses_;  // to the changes of app.limit
  Baseline baseline_;
};

// Returns the findings of the runs that break the rule, one on each line.
std::string ExpectRule(const YamlNode& rule, const std::string& file) {
  FieldReader fields(rule, file);
  const std::string finds = fields.Text("finds");
  const std::string given = fields.Text("given");
  const std::vector<std::string> breaks = fields.Texts("breaks");
  NamedTexts keeps;
  for (const std::string& text : fields.Texts("keeps")) keeps[text] = text;
  if (const YamlNode* const unless = fields.Find("unless")) {
    for (const auto& [why, text] : TextsOf(*unless))
      keeps[why] = fmt::format("{}\n{}", breaks.at(0), text);
  }
  EXPECT_EQ(fields.Finish().value_or(""), "");
  const testing::ScopedTrace trace(file.c_str(), rule.line, finds);
  for (const auto& [why, text] : keeps) {
    Story story(fmt::format("{}\n{}", given, text));
    EXPECT_EQ(story.Judge(), "") << why << "\nunwritten: " << story.unwritten;
  }
  std::string findings;
  std::string_view words = finds;
  const std::string_view id = TakeTo(words, "]");
  for (const std::string& text : breaks) {
    Story story(fmt::format("{}\n{}", given, text));
    const std::string found = story.Judge();
    EXPECT_TRUE(found.substr(0, found.find(']')) == id && found.find(words) != found.npos)
        << text << "\nfound: " << found << "\nunwritten: " << story.unwritten;
    findings.append(found) += '\n';
  }
  return findings;
}

TEST(RulesForPrograms, EachIsKeptAndBroken) {
  std::string findings = "\n";
  for (const auto& entry : std::filesystem::directory_iterator(kCases)) {
    const std::filesystem::path& file = entry.path();
    if (file.stem() == "parts") continue;
    for (const YamlNode& rule : YamlIn(file).children) findings += ExpectRule(rule, file);
  }
  for (const FindingKind kind : AllFindingKinds()) {
    EXPECT_NE(findings.find(fmt::format("\n{} [", FindingKindName(kind))), findings.npos)
        << "no case finds " << FindingKindName(kind);
  }
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
