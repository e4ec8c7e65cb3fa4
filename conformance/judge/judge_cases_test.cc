// Tests the judge with the cases in conformance/judge/cases: a plan's steps, a trace, and the
// expected observations.
//
//   parts:
//     CONNECTED: |
//       > 0 initialize
//       < 0 CS_OK handle=h1
//   cases:
//     - name: not finalized
//       steps: |
//         {op: initialize}
//         {op: finalize}
//       trace: |
//         CONNECTED
//         > 1 finalize
//         < 1 CS_ERR_LIBRARY
//         = finished
//       departs: cmap_finalize.returns [] CS_ERR_LIBRARY
//
// A case has the fields of JudgeCase. A single observation needs no list. In `plan`, `steps`,
// `trace` and in later parts, a line with the name of a part stands for that part.
//
// If the environment variable CMAPSIM_JUDGED names a file, each case appends its observations to it
// (observation_text.h), behind its name and a hash of its plan and trace. tools/dev/baseline uses
// this.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <numeric>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/judge/observation_text.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/process/files.h"
#include "sim/core/sha256.h"
#include "sim/core/text.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace judge {
namespace {

struct JudgeCase {
  std::string name = {};
  std::string steps = {};  // one on each line
  std::string trace = {};  // a line without a time has the time 0
  std::string plan = {};   // lines before the steps: transport, keys, faults
  bool live = false;
  bool in_world = false;
  bool is_driver = false;
  // "clause [situation] outcome"; []: the usual situation. Exactly these depart, and are unknown.
  std::vector<std::string> departs = {};
  std::vector<std::string> unknown = {};
  // At least these conform, and are recorded.
  std::vector<std::string> conforms = {};
  std::vector<std::string> records = {};
  std::string file = {};
  std::string mistake = {};  // in the file
};

void PrintTo(const JudgeCase& c, std::ostream* out) { *out << c.file << ": " << c.name; }

// Replaces each line that is not empty, without its indentation, by what `change` returns.
template <typename Change>
std::string TransformEachLine(std::string_view text, Change change) {
  std::string changed;
  while (!text.empty()) {
    const std::string_view line = TakeTo(text, "\n");
    const size_t begin = line.find_first_not_of(' ');
    if (begin != line.npos) changed += change(std::string(line.substr(begin)));
  }
  return changed;
}

void ReadCases(const std::filesystem::path& path, std::vector<JudgeCase>& cases) {
  const std::string file = path;
  const auto root = ReadYaml(ReadWhole(file).value_or(""), file);
  if (!root) return cases.push_back({.file = file, .mistake = root.error()});
  std::map<std::string, std::string> parts;
  const auto expand = [&parts](const std::string& text) {
    return TransformEachLine(text, [&](const std::string& line) {
      return parts.contains(line) ? parts[line] : line + "\n";
    });
  };
  FieldReader top(*root, file);
  const YamlNode* const named = top.Find("parts");
  for (size_t i = 0; named != nullptr && i + 1 < named->children.size(); i += 2) {
    parts.emplace(named->children[i].text, expand(named->children[i + 1].text));
  }
  for (const YamlNode* node : top.Maps("cases")) {
    FieldReader fields(*node, file);
    cases.push_back({.name = fields.Text("name"),
                     .steps = expand(fields.Text("steps")),
                     .trace = expand(fields.Text("trace")),
                     .plan = expand(fields.TextOr("plan", "")),
                     .live = fields.TextOr("live", "false") == "true",
                     .in_world = fields.TextOr("in_world", "false") == "true",
                     .is_driver = fields.TextOr("driver", "false") == "true",
                     .departs = fields.TextsOrNone("departs"),
                     .unknown = fields.TextsOrNone("unknown"),
                     .conforms = fields.TextsOrNone("conforms"),
                     .records = fields.TextsOrNone("records"),
                     .file = file,
                     .mistake = fields.Finish().value_or("")});
  }
  if (const auto mistake = top.Finish()) cases.push_back({.file = file, .mistake = *mistake});
}

// If there is no case, googletest fails.
std::vector<JudgeCase> WrittenCases() {
  std::error_code none;
  const std::set<std::filesystem::path> files(
      std::filesystem::directory_iterator("conformance/judge/cases", none), {});
  std::vector<JudgeCase> cases;
  for (const std::filesystem::path& file : files) ReadCases(file, cases);
  return cases;
}

std::vector<Observation> ObservationsOfCase(const JudgeCase& c) {
  const std::string text =
      "cmapsim: 1\n" + c.plan + "steps:\n" +
      TransformEachLine(c.steps, [](const std::string& line) { return "  - " + line + "\n"; });
  const std::string trace = TransformEachLine(c.trace, [](const std::string& line) {
    return (std::isdigit(line.front()) != 0 ? "" : "0 ") + line + "\n";
  });
  const auto plan = ParsePlan(text, "case.yaml");
  EXPECT_TRUE(plan.has_value()) << plan.error();
  if (!plan) return {};
  std::vector<Observation> seen =
      Judge(*plan, trace, {.live = c.live, .in_world = c.in_world, .is_driver = c.is_driver});
  if (const char* path = std::getenv("CMAPSIM_JUDGED")) {
    std::ofstream file(path, std::ios::app);
    const std::string hash = Sha256Hex(text + trace + (c.live ? "live" : "")).substr(0, 12);
    for (const Observation& o : seen) {
      file << c.name << '\t' << hash << '\t'
           << ObservationText(o, JudgementOf(o, CorosyncExpectations(), {})) << '\n';
    }
    EXPECT_TRUE(file.flush().good()) << path;
  }
  return seen;
}

void ExpectJudged(const JudgeCase& c) {
  using Lines = std::multiset<std::string>;
  std::map<Conformity, Lines> seen;
  for (const Observation& o : ObservationsOfCase(c)) {
    const std::string situation = o.situation.IsUsual() ? "" : o.situation.Id();
    seen[o.conformity].insert(std::string(o.clause) + " [" + situation + "] " + o.outcome);
    // The detail of a failed call's effect is complete by itself, and may be about another clause.
    const bool is_whole = o.situation.row().parameter == SituationParameter::kFailedCall ||
                          o.detail.find("expected") != std::string::npos ||
                          o.detail.find(o.outcome) != std::string::npos;
    EXPECT_EQ(o.adds_to_outcome, o.conformity == Conformity::kDeparts && !is_whole) << o.detail;
  }
  EXPECT_EQ(seen[Conformity::kDeparts], Lines(c.departs.begin(), c.departs.end()));
  EXPECT_EQ(seen[Conformity::kUnknown], Lines(c.unknown.begin(), c.unknown.end()));
  const auto expect_among = [](const Lines& lines, const std::vector<std::string>& wanted) {
    for (const std::string& line : wanted) {
      EXPECT_TRUE(lines.contains(line)) << line << " is not in " << testing::PrintToString(lines);
    }
  };
  expect_among(seen[Conformity::kConforms], c.conforms);
  expect_among(seen[Conformity::kUndocumented], c.records);
}

class WrittenCase : public testing::TestWithParam<JudgeCase> {};

TEST_P(WrittenCase, IsJudged) {
  ASSERT_EQ(GetParam().mistake, "");
  ExpectJudged(GetParam());
}

// Returns "service_a_late_reply" for the case "a late reply" of service.yaml.
std::string NameOfCase(const testing::TestParamInfo<JudgeCase>& info) {
  std::string name = std::filesystem::path(info.param.file).stem().string() + " " + info.param.name;
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0; }, '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Each, WrittenCase, testing::ValuesIn(WrittenCases()), NameOfCase);

// --- Cases that no file can have: a loop makes them, or they count observations.

using Numbers = std::vector<int>;

Numbers Range(int begin, int end) {
  Numbers numbers(static_cast<size_t>(end - begin));
  std::iota(numbers.begin(), numbers.end(), begin);
  return numbers;
}

// Makes a live case in which another client adds keys with this value. Each of `dispatches` lists
// the keys, by number, for which one dispatch ALL calls back.
JudgeCase Backlog(int keys, const std::string& value, const std::vector<Numbers>& dispatches) {
  JudgeCase c = {.name = "a large backlog", .live = true};
  c.steps =
      "{op: initialize}\n"
      "{op: track_add, key: test., track: [add, modify, delete, prefix]}\n";
  c.trace = "> 0 initialize\n< 0 CS_OK handle=h1\n> 1 track_add\n< 1 CS_OK track=k1\n";
  int id = 2;
  for (int key = 0; key < keys; ++key) {
    c.steps += fmt::format("{{op: set, by: peer, key: test.a{}, value: {}}}\n", key, value);
    c.trace += fmt::format("@ {} set CS_OK\n", id++);
  }
  for (const Numbers& told : dispatches) {
    c.steps += "{op: dispatch, mode: ALL}\n";
    c.trace += fmt::format("> {} dispatch\n", id);
    for (const int key : told) {
      c.trace += fmt::format(
          "! 1 handle=h1 track=k1 event=ADD key=test.a{} new={} old=unset\n~ 1\n", key, value);
    }
    c.trace += fmt::format("< {} CS_OK\n", id++);
  }
  c.trace += "= finished";
  return c;
}

JudgeCase WithDeparture(JudgeCase c, const std::string& departure) {
  c.departs = {departure};
  return c;
}

constexpr char kLeftWaiting[] = "cmap_dispatch.all [] callbacks left waiting";
constexpr char kLarge[] = "binary:07*16384";

TEST(JudgeDispatch, ALiveServiceMayHoldBackEventsThatDoNotFit) {
  const auto split_at = [](int n) { return Backlog(300, "uint8:1", {Range(0, n), Range(n, 300)}); };
  ExpectJudged(split_at(200));
  ExpectJudged(WithDeparture(split_at(199), kLeftWaiting));
  JudgeCase simulated = split_at(299);
  simulated.live = false;
  ExpectJudged(WithDeparture(simulated, kLeftWaiting));
}

// Linux 6 charges a socket 20,736 bytes for each of these events, so a stock buffer takes 21.
TEST(JudgeDispatch, LargeEventsFillASocketBeforeTheirValuesDo) {
  const auto split_at = [](int n) { return Backlog(24, kLarge, {Range(0, n), Range(n, 24)}); };
  ExpectJudged(split_at(21));
  ExpectJudged(WithDeparture(split_at(16), kLeftWaiting));
}

TEST(JudgeDispatch, AnEventThatWasHeldBackIsLostIfALaterOneComes) {
  ExpectJudged(WithDeparture(Backlog(24, kLarge, {Range(0, 21), {21, 23}, {}}),
                             "cmap_track_add.notify_fn [] not called"));
}

TEST(JudgeDispatch, AnEventThatWasHeldBackComesOnce) {
  ExpectJudged(WithDeparture(Backlog(24, kLarge, {Range(0, 21), {21, 22, 21, 23}}),
                             "cmap_track_add.notify_fn [] called twice for one change"));
}

// Adds steps to a case. Their lines begin with times, and have the ending.
JudgeCase WithFurtherSteps(JudgeCase c, const std::string& steps, const std::string& lines) {
  c.steps += steps;
  c.trace = c.trace.substr(0, c.trace.rfind('\n') + 1) + lines;
  return c;
}

TEST(JudgeDispatch, TheEventOfADeletedTrackerMayStillBeHeldBackAfterADispatch) {
  const JudgeCase c =
      WithFurtherSteps(Backlog(24, kLarge, {}),
                       "{op: track_delete}\n{op: dispatch, mode: ALL}\n{op: dispatch, mode: ONE}",
                       "> 26 track_delete\n< 26 CS_OK\n> 27 dispatch\n< 27 CS_OK\n"
                       "> 28 dispatch\n< 28 CS_ERR_BAD_HANDLE\n= finished");
  ExpectJudged(
      WithDeparture(c, "cmap_dispatch.one [deleted_tracker.only] CS_ERR_BAD_HANDLE, 0 callbacks"));
}

TEST(JudgeDispatch, InAWorldAnEventThatWasHeldBackIsDueAfterASecond) {
  JudgeCase c = WithFurtherSteps(Backlog(24, kLarge, {Range(0, 21)}),
                                 "{op: sleep, duration: 1s}\n{op: dispatch, mode: ALL}",
                                 "> 27 sleep\n1000000000 < 27 CS_OK\n1000000000 > 28 dispatch\n"
                                 "1000000000 < 28 CS_OK\n1000000000 = finished");
  ExpectJudged(c);
  c.in_world = true;
  ExpectJudged(WithDeparture(c, kLeftWaiting));
}

TEST(JudgeDispatch, OnlyARunningDaemonSendsWhatItHeldBack) {
  const JudgeCase c = Backlog(24, kLarge, {Range(0, 21)});
  ExpectJudged(WithFurtherSteps(c, "{op: service, action: stop}\n{op: dispatch, mode: ONE}",
                                "@ 27 service CS_OK\n> 28 dispatch\n= deadlock"));
  ExpectJudged(
      WithDeparture(WithFurtherSteps(c, "{op: dispatch, mode: ONE}", "> 27 dispatch\n= deadlock"),
                    "cmap_dispatch.one [] blocked with a callback pending"));
}

// An observation that nearly every call gives is reported once for each run if it conforms, and
// each time if it departs.
TEST(JudgePartsOfARun, AreReportedOnceIfItConforms) {
  const std::string get = "{op: get, key: test.n, buffer: 8}\n";
  const std::string right = "CS_OK type=int8 len=1 value=int8:5\n";
  const JudgeCase c = {
      .name = "twice",
      .steps = "{op: initialize}\n" + get + get,
      .trace = "> 0 initialize\n< 0 CS_OK handle=h1\n> 1 get\n< 1 " + right + "> 2 get\n< 2 " +
               right + "= finished",
      .plan = "keys:\n- {key: test.n, value: int8:5}\n- {key: test.s, value: string:\"on\"}\n"};
  int types = 0;
  int values = 0;
  for (const Observation& seen : ObservationsOfCase(c)) {
    types += seen.clause == "cmap_get.types.int8" ? 1 : 0;
    values += seen.clause == "cmap_get.value" ? 1 : 0;
  }
  EXPECT_EQ(types, 1);
  EXPECT_EQ(values, 2);
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
