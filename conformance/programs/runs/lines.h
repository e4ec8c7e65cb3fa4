// Compares what programs print, line by line.
//
//   LineCounts before = CountLines("a\nb\nb\n", ignore);
//   MissingLines(before, CountLines("b\n", ignore))       // {"a", "b"}
//
// Order does not count: a program may print in another order after a fault.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/match/pattern.h"

namespace cmapsim {
inline namespace programs {

// How often each line occurs.
using LineCounts = std::map<std::string, int64_t, std::less<>>;

// A line, split into its numbers and the text between them. Names of days and months count as
// numbers.
struct LineShape {
  std::string text;                       // with "#" for each number
  std::vector<std::string_view> numbers;  // parts of the line
};
[[nodiscard]] LineShape ShapeOf(std::string_view line);

// Numbers that differ from run to run without a defect: times of day, durations, addresses.
//
//   VaryingNumbers numbers;
//   numbers.Learn("12:00:05 limit 7", "13:17:24 limit 7");
//   numbers.Masked("15:00:00 limit 8") == "#:#:# limit 8"
class VaryingNumbers {
 public:
  // Returns the lines of `a` in which it found new varying numbers.
  // The numbers of `except` do not count.
  std::vector<std::string> Learn(std::string_view a, std::string_view b,
                                 const VaryingNumbers* except = nullptr);
  [[nodiscard]] bool Has(const std::string& shape, size_t number) const {
    const auto numbers = varying_.find(shape);
    return numbers != varying_.end() && numbers->second.contains(number);
  }
  void Add(const std::string& shape, size_t number) { varying_[shape].insert(number); }
  [[nodiscard]] std::string Masked(const std::string& line) const;

 private:
  // By the line without its numbers: the indices of the numbers that vary.
  std::map<std::string, std::set<size_t>> varying_;
};

// The lines, and the numbers within lines, that a comparison of outputs ignores.
struct IgnoredLines {
  std::vector<Pattern> patterns;  // lines in which one of these is found do not count
  VaryingNumbers numbers;         // these do not count either
  VaryingNumbers counters;        // nor do these, which are masked after `numbers`

  [[nodiscard]] std::string Masked(const std::string& line) const {
    return counters.Masked(numbers.Masked(line));
  }
};

// Counts how often each line occurs, without the ignored lines and with ignored numbers masked.
[[nodiscard]] LineCounts CountLines(std::string_view text, const IgnoredLines& ignored);
// Returns the lines that `part` has less often than `whole`, each as often as it is missing.
[[nodiscard]] std::vector<std::string> MissingLines(const LineCounts& whole,
                                                    const LineCounts& part);
// Returns the lines that neither of the others has at all, each once.
[[nodiscard]] std::vector<std::string> LinesNotIn(const LineCounts& lines, const LineCounts& one,
                                                  const LineCounts& other = {});
[[nodiscard]] inline int64_t CountOf(const LineCounts& lines, std::string_view line) {
  const auto at = lines.find(line);
  return at == lines.end() ? 0 : at->second;
}

// Returns the first line in which two texts differ, from both: "\"a\" and \"b\"". Empty: they are
// equal.
[[nodiscard]] std::string FirstDifference(std::string_view a, std::string_view b,
                                          const IgnoredLines& ignored);
// Puts a line in quotation marks for a message, cut to 100 bytes.
[[nodiscard]] std::string QuotedLine(const std::string& line);
// Quotes the first line, and counts the others: "\"a\" and 2 more lines".
[[nodiscard]] std::string QuotedLines(const std::vector<std::string>& lines);
// Returns a diff like that of diff -U1, for texts of up to a few thousand lines. For longer texts
// it shows everything between the first and the last difference.
[[nodiscard]] std::string DiffOf(std::string_view before, std::string_view after);

}  // namespace programs
}  // namespace cmapsim
