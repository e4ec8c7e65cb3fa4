#include "tools/commands/search/status_screen.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace tools {
namespace {

std::string TextOf(const SearchStatus& status, double seconds) {
  std::string text;
  for (const StatusRow& row : StatusRows(status, seconds))
    text += row.name + ": " + row.text + "\n";
  return text;
}

TEST(StatusRows, SayHowLongASweepTakes) {
  const SearchStatus status = {
      .runs = 300,
      .total = 1500,
      .reached = "299 faults injected",
      .findings = {{FindingKind::kCrash, 1}, {FindingKind::kWrongAnswer, 2}},
      .last_new = 212};
  EXPECT_EQ(TextOf(status, 10),
            "runs: 300 of 1500, 30 per second, 40 s left\n"
            "reached: 299 faults injected\n"
            "findings: 3: 1 crash, 2 wrong answer\n"
            "last new: in run 212\n");
}

TEST(StatusRows, ShowTheTimeLeftOfASearchThatEndsByTime) {
  EXPECT_EQ(TextOf({.runs = 50, .for_ns = 600 * kSecond, .reached = "nothing"}, 5),
            "runs: 50, 10 per second, 10 min left\nreached: nothing\nfindings: 0\n");
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
