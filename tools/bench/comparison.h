// Compares a figure with that of the tool that one would use instead. One run measures both in
// turns, A B A B. Documents quote the median of the pairs' ratios, because it depends less on the
// machine.
//
//   Compare({.figure = "whole scenario, shm",
//            .instead = "with corosync",
//            .open = [] { return ComparedRates{.ours = ..., .instead = ...}; }});
//
// The row's counters `cmapsim` and `instead` are the medians of the two rates. `times` is that of
// the ratios, which range from `least` to `most`. tools/dev/performance makes a table of them.
#pragma once

#include <benchmark/benchmark.h>

#include <functional>
#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Set by --brief before any row is registered. Then each row runs once, and the long commands do
// less. That shows errors, but the figures mean nothing.
inline bool brief_benchmark = false;

// The result of one measurement, which takes at least some tenths of a second: a number per second.
// The error says what is missing.
using Rate = ErrorOr<double>;

// The two measurements of a comparison: with cmapsim, and with the alternative.
struct ComparedRates {
  std::function<Rate()> ours;
  std::function<Rate()> instead;
};

// A benchmark of cmapsim against an alternative. `figure` and `instead` label its line of output.
struct Comparison {
  std::string figure;
  std::string instead;
  // Called once, directly before the first pair. The two functions own what they need.
  std::function<ErrorOr<ComparedRates>()> open;
};

// Registers the comparison with the benchmark library, under the name of its figure.
void Compare(const Comparison& comparison);

[[nodiscard]] double Median(std::vector<double> values);

// `count` things in this many seconds, as a rate.
[[nodiscard]] Rate PerSecond(double count, double seconds);
// The rate of things of which each command or round has `count`.
[[nodiscard]] inline Rate Times(const Rate& rate, double count) {
  return rate ? Rate(*rate * count) : rate;
}

// Prints the rows as the library does, and counts their errors.
class CountingReporter : public benchmark::ConsoleReporter {
 public:
  CountingReporter();
  bool ReportContext(const Context& context) override;
  void ReportRuns(const std::vector<Run>& runs) override;
  // The rows so far that have an error instead of a figure.
  [[nodiscard]] int errors() const { return errors_; }

 private:
  int errors_ = 0;
};

}  // namespace tools
}  // namespace cmapsim
