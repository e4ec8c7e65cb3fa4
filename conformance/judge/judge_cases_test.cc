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
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/judge/observation_text.h"
#include "conformance/spec/yaml_fields.h"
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
std::string EachLine(std::string_view text, Change change) {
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
  std::ifstream stream(file);
  const auto root = ReadYaml(std::string(std::istreambuf_iterator<char>(stream), {}), file);
  if (!root) return cases.push_back({.file = file, .mistake = root.error()});
  std::map<std::string, std::string> parts;
  const auto expand = [&parts](const std::string& text) {
    return EachLine(text, [&](const std::string& line) {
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

std::vector<Observation> SeenIn(const JudgeCase& c) {
  const std::string text =
      "cmapsim: 1\n" + c.plan + "steps:\n" +
      EachLine(c.steps, [](const std::string& line) { return "  - " + line + "\n"; });
  const std::string trace = EachLine(c.trace, [](const std::string& line) {
    return (std::isdigit(line.front()) != 0 ? "" : "0 ") + line + "\n";
  });
  const auto plan = ParsePlan(text, "case.yaml");
  EXPECT_TRUE(plan.has_value()) << plan.error();
  if (!plan) return {};
  std::vector<Observation> seen = Judge(*plan, trace, {.live = c.live});
  if (const char* path = std::getenv("CMAPSIM_JUDGED")) {
    std::ofstream file(path, std::ios::app);
    const std::string hash = Sha256Hex(text + trace + (c.live ? "live" : "")).substr(0, 12);
    for (const Observation& o : seen) {
      file << c.name << '\t' << hash << '\t'
           << ObservationText(o, Weigh(o, CorosyncExpectations(), {})) << '\n';
    }
    EXPECT_TRUE(file.flush().good()) << path;
  }
  return seen;
}

void ExpectJudged(const JudgeCase& c) {
  using Lines = std::multiset<std::string>;
  std::map<Conformity, Lines> seen;
  for (const Observation& o : SeenIn(c)) {
    const std::string situation = o.situation.IsUsual() ? "" : o.situation.Id();
    seen[o.conformity].insert(std::string(o.clause) + " [" + situation + "] " + o.outcome);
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

// --- Cases that no file can have: a loop makes the first, and the second counts observations.

// Makes a case with 300 events. The first dispatch ALL handles `told` of them, and a second one the
// rest.
JudgeCase Backlog(int told, bool live) {
  constexpr int kEvents = 300;
  JudgeCase c = {.name = "a large backlog", .live = live};
  c.steps =
      "{op: initialize}\n"
      "{op: track_add, key: test., track: [add, modify, delete, prefix]}\n";
  c.trace = "> 0 initialize\n< 0 CS_OK handle=h1\n> 1 track_add\n< 1 CS_OK track=k1\n";
  std::string callbacks[2];
  for (int i = 0; i < kEvents; ++i) {
    const std::string key = "test.a" + std::to_string(i);
    c.steps += "{op: set, by: peer, key: " + key + ", value: uint8:1}\n";
    c.trace += "1 @ " + std::to_string(i + 2) + " set CS_OK\n";
    callbacks[i < told ? 0 : 1] +=
        "3 ! 1 handle=h1 track=k1 event=ADD key=" + key + " new=uint8:1 old=unset\n3 ~ 1\n";
  }
  for (int i = 0; i < 2; ++i) {
    const std::string id = std::to_string(kEvents + 2 + i);
    c.steps += "{op: dispatch, mode: ALL}\n";
    c.trace.append("3 > ").append(id).append(" dispatch\n").append(callbacks[i]);
    c.trace.append("3 < ").append(id).append(" CS_OK\n");
  }
  c.trace += "3 = finished";
  return c;
}

TEST(JudgeDispatch, ALiveServiceMayHoldBackEventsThatDoNotFit) {
  ExpectJudged(Backlog(200, true));
  for (JudgeCase left : {Backlog(199, true), Backlog(299, false)}) {
    left.departs = {"cmap_dispatch.all [] callbacks left waiting"};
    ExpectJudged(left);
  }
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
  for (const Observation& seen : SeenIn(c)) {
    types += seen.clause == "cmap_get.types.int8" ? 1 : 0;
    values += seen.clause == "cmap_get.value" ? 1 : 0;
  }
  EXPECT_EQ(types, 1);
  EXPECT_EQ(values, 2);
}

}  // namespace
}  // namespace judge
}  // namespace cmapsim
