// Tests how files of cases are read, and that each mistake is reported with its place.
#include "conformance/judge/judge_case_file.h"

#include <gtest/gtest.h>

namespace cmapsim::inline judge {
namespace {

constexpr std::string_view kGood = R"(# A head.
parts:
  CONNECTED: |
    > 0 initialize
    < 0 CS_OK handle=h1
  CONNECT_AND_END: |
    CONNECTED
    = finished
  KEYS: "keys: []"
cases:
  - name: one thing
    plan: KEYS
    steps: "{op: initialize}"
    trace: |
      CONNECTED
      = finished
    conforms: cmap_initialize.returns [] CS_OK
  - name: and another
    live: true
    steps: |
      {op: initialize}

      {op: sleep, duration: 1s}
    trace: CONNECT_AND_END
    departs:
      - cmap_initialize.returns [] CS_ERR_LIBRARY
      - cmap_initialize.returns [] CS_ERR_LIBRARY
    unknown: ["cmap_set.returns [fault.in_call] an error"]
    records: undocumented.null_output [function(cmap_get)] CS_OK
)";

// Returns the error for a file with these cases.
std::string ErrorOf(const std::string& fields, const std::string& before = "") {
  const auto read = ReadJudgeCases(before + "cases:\n" + fields, "a.yaml");
  return read ? "no error" : read.error();
}

const std::string kCase = "- name: x\n  steps: a\n  trace: b\n";

TEST(JudgeCaseFile, ReadsCases) {
  const auto read = ReadJudgeCases(kGood, "a.yaml");
  ASSERT_TRUE(read.has_value()) << read.error();
  ASSERT_EQ(read->size(), 2u);
  const JudgeCase& one = read->front().judged;
  EXPECT_EQ(read->front().line, 11);
  EXPECT_EQ(one.name, "one thing");
  EXPECT_EQ(one.plan, "keys: []\n");
  EXPECT_EQ(one.steps, "{op: initialize}\n");
  EXPECT_EQ(one.trace, "> 0 initialize\n< 0 CS_OK handle=h1\n= finished\n");
  EXPECT_EQ(one.conforms, std::vector<std::string>{"cmap_initialize.returns [] CS_OK"});
  EXPECT_FALSE(one.live);
  const JudgeCase& other = read->back().judged;
  EXPECT_EQ(other.steps, "{op: initialize}\n\n{op: sleep, duration: 1s}\n");
  EXPECT_EQ(other.trace, one.trace);
  EXPECT_EQ(other.departs.size(), 2u);
  EXPECT_EQ(other.unknown.size(), 1u);
  EXPECT_EQ(other.records.size(), 1u);
  EXPECT_TRUE(other.live);
}

TEST(JudgeCaseFile, WantsCases) {
  EXPECT_EQ(ErrorOf(""), "a.yaml:2:1: expected a list of cases");
  EXPECT_EQ(ErrorOf("  []\n"), "a.yaml:2:3: expected a list of cases");
}

TEST(JudgeCaseFile, KnowsItsFields) {
  EXPECT_EQ(ErrorOf(kCase), "no error");
  EXPECT_EQ(ErrorOf(kCase + "  depart: x\n"),
            "a.yaml:5:3: unknown field \"depart\"; did you mean \"departs\"?");
  EXPECT_EQ(ErrorOf(kCase + "  trace: c\n"),
            "a.yaml:5:3: the field \"trace\" stands here twice; expected it once");
  EXPECT_EQ(ErrorOf(kCase, "part: {}\n"),
            "a.yaml:1:1: unknown field \"part\"; did you mean \"parts\"?");
  EXPECT_EQ(ErrorOf(kCase + "  live: yes\n"), "a.yaml:5:9: expected true or false");
  EXPECT_EQ(ErrorOf("- name: x\n  trace: b\n"), "a.yaml:2:3: a case has \"steps\"");
  EXPECT_EQ(ErrorOf("- name: x\n  steps: b\n"), "a.yaml:2:3: a case has a \"trace\"");
  EXPECT_EQ(ErrorOf("- name: x\n  steps: [b]\n  trace: c\n"), "a.yaml:3:10: expected lines");
}

TEST(JudgeCaseFile, NamesEachCaseOnce) {
  EXPECT_EQ(ErrorOf(kCase + kCase),
            "a.yaml:5:9: another case of this file has this name, or one that reads the same");
  EXPECT_EQ(ErrorOf("- steps: a\n  trace: b\n"),
            "a.yaml:2:3: \"name\" is missing; expected it in this map");
}

TEST(JudgeCaseFile, WantsEachPartOnceAndUsed) {
  EXPECT_EQ(ErrorOf("- name: x\n  steps: |\n    a\n      SET_A\n  trace: b\n"),
            "a.yaml:5:7: there is no part SET_A");
  EXPECT_EQ(ErrorOf("- name: x\n  steps: |\n    a\n    SET_A\n  trace: b\n"),
            "a.yaml:5:5: there is no part SET_A");
  EXPECT_EQ(ErrorOf("- name: x\n  steps: SET_A\n  trace: b\n"),
            "a.yaml:3:10: there is no part SET_A");
  EXPECT_EQ(ErrorOf(kCase, "parts: {A: b}\n"), "a.yaml:1:9: no case uses the part A");
  EXPECT_EQ(ErrorOf(kCase, "parts: {A: B, B: c}\n"), "a.yaml:1:12: there is no part B");
  EXPECT_EQ(ErrorOf(kCase, "parts: {A: b, A: c}\n"), "a.yaml:1:15: a second part A");
  EXPECT_EQ(ErrorOf(kCase, "parts: {a: b}\n"),
            "a.yaml:1:9: expected a part's name, one word of capitals");
  EXPECT_EQ(ErrorOf(kCase, "parts: [a]\n"), "a.yaml:1:8: expected parts, NAME: lines");
}

TEST(JudgeCaseFile, WantsObservationsThatCanBeSeen) {
  EXPECT_EQ(ErrorOf(kCase + "  departs: cmap_get.returns CS_OK\n"),
            "a.yaml:5:12: expected an observation, clause [situation] outcome");
  EXPECT_EQ(ErrorOf(kCase + "  departs:\n  - cmap_got.returns [] CS_OK\n"),
            "a.yaml:6:5: unknown clause \"cmap_got.returns\"");
  EXPECT_EQ(ErrorOf(kCase + "  unknown: cmap_get.returns [usual] CS_OK\n"),
            "a.yaml:5:12: the usual situation is written []");
  const std::string unknown = ErrorOf(kCase + "  records: cmap_get.returns [fault.in] CS_OK\n");
  EXPECT_TRUE(unknown.starts_with("a.yaml:5:12: unknown situation")) << unknown;
  EXPECT_EQ(ErrorOf(kCase + "  conforms: []\n"), "a.yaml:5:13: an empty list; leave the field out");
  const std::string twice = "  - cmap_get.returns [] CS_OK\n  - cmap_get.returns [] CS_OK\n";
  EXPECT_EQ(ErrorOf(kCase + "  conforms:\n" + twice),
            "a.yaml:7:5: an observation that the list has already");
  EXPECT_EQ(ErrorOf(kCase + "  departs:\n" + twice), "no error");
}

}  // namespace
}  // namespace cmapsim::judge
