#include "sim/plan/trace/line.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace cmapsim {
inline namespace trace {
namespace {

constexpr std::string_view kTrace =
    "0 > 3 dispatch connection=h1 mode=ONE\n"
    "5 | switch from=0 to=12 at=7x\n"
    "- ~ 1\n"
    "no line\n"
    "\n"
    "7 = finished\n";

std::vector<TraceLine> Lines(std::string_view trace) {
  std::vector<TraceLine> lines;
  while (!trace.empty()) lines.push_back(TakeLine(trace));
  return lines;
}

TEST(TraceLine, HasTimeMarkAndRest) {
  const std::vector<TraceLine> lines = Lines(kTrace);
  ASSERT_EQ(lines.size(), 6U);
  EXPECT_EQ(lines[0].text, "0 > 3 dispatch connection=h1 mode=ONE");
  EXPECT_EQ(lines[0].time, "0");
  EXPECT_EQ(lines[0].mark, '>');
  EXPECT_EQ(lines[0].rest, "3 dispatch connection=h1 mode=ONE");
  EXPECT_EQ(lines[0].Word(1), "dispatch");
  EXPECT_EQ(lines[0].Word(4), "");
  EXPECT_EQ(lines[2].time, "-");
  EXPECT_EQ(lines[3].mark, 0);
  EXPECT_EQ(lines[4].mark, 0);
  EXPECT_EQ(lines[5].mark, '=');
}

TEST(TraceLine, HasNoMarkIfItIsMalformed) {
  for (const char* text : {" ", "0", "0 ", "0  ", "0  > 1", "0 >> 1", " > 1"}) {
    std::string_view rest = text;
    EXPECT_EQ(TakeLine(rest).mark, 0) << '"' << text << '"';
    EXPECT_TRUE(rest.empty());
  }
  std::string_view mark = "0 >";
  EXPECT_EQ(TakeLine(mark).mark, '>');
}

TEST(TraceLine, IsTakenFromEitherEnd) {
  for (const std::string_view trace : {kTrace, kTrace.substr(0, kTrace.size() - 1)}) {
    const std::vector<TraceLine> lines = Lines(trace);
    size_t left = lines.size();
    for (std::string_view rest = trace; !rest.empty();) {
      EXPECT_EQ(TakeLastLine(rest).text, lines.at(--left).text);
    }
    EXPECT_EQ(left, 0U);
  }
}

TEST(TraceLine, GivesFieldsByTheirNames) {
  const std::string_view rest = Lines(kTrace)[1].rest;
  EXPECT_EQ(FieldIn(rest, "to"), "12");
  EXPECT_EQ(NumberIn(rest, "to"), 12);
  EXPECT_EQ(FieldIn(rest, "o"), "") << "the end of a name is another name";
  EXPECT_FALSE(NumberIn(rest, "at")) << "7x is not a number";
  EXPECT_FALSE(NumberIn(rest, "none"));
  std::string_view word = "a=b=c switch";
  const TraceField field = TakeField(word);
  EXPECT_EQ(field.name, "a");
  EXPECT_EQ(field.value, "b=c");
  EXPECT_EQ(TakeField(word).value, "switch");
}

TEST(Summary, StandsBeforeTheEnding) {
  const std::string trace =
      "0 | left fds=9\n0 < 0 CS_OK\n0 | counts poll=2\n0 | reached\n0 | struck-at poll=1\n"
      "0 | left fds=1 maps=0\n0 = finished\n";
  EXPECT_EQ(SummaryIn(trace, "left"), "fds=1 maps=0");
  EXPECT_EQ(SummaryIn(trace, "counts"), "poll=2");
  EXPECT_EQ(SummaryIn(trace, "reached"), "");
  EXPECT_EQ(SummaryIn("0 | left fds=9\n0 < 0 CS_OK\n0 | a\n0 | a\n0 | a\n0 = finished\n", "left"),
            "");
  EXPECT_EQ(SummaryIn("0 < 0 left fds=1\n0 = finished\n", "left"), "");
  EXPECT_EQ(SummaryIn("", "left"), "");
}

}  // namespace
}  // namespace trace
}  // namespace cmapsim
