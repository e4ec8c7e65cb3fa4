#include "tools/bench/comparison.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int kPairs = 9;

// The names of the figures in the library's counters.
constexpr char kOurs[] = "cmapsim";
constexpr char kInstead[] = "instead";
constexpr char kTimes[] = "times";
constexpr char kLeast[] = "least";
constexpr char kMost[] = "most";

void MeasurePairs(benchmark::State& state, const Comparison& comparison) {
  const auto sides = comparison.open();
  if (!sides) return state.SkipWithError(sides.error().c_str());
  std::vector<double> ours;
  std::vector<double> instead;
  std::vector<double> ratios;
  while (state.KeepRunning()) {
    const Rate here = sides->ours();
    const Rate there = here ? sides->instead() : here;
    if (!there) return state.SkipWithError(there.error().c_str());
    ours.push_back(*here);
    instead.push_back(*there);
    ratios.push_back(*here / *there);
  }
  const auto [least, most] = std::minmax_element(ratios.begin(), ratios.end());
  state.counters[kOurs] = Median(ours);
  state.counters[kInstead] = Median(instead);
  state.counters[kTimes] = Median(ratios);
  state.counters[kLeast] = *least;
  state.counters[kMost] = *most;
  state.SetLabel(comparison.instead);
}

// "58,300" or "0.93": three digits are enough.
std::string FormatFigure(double value) {
  if (value < 1000) return fmt::format("{:.3g}", value);
  return fmt::format("{}", fmt::group_digits(std::llround(value)));
}

}  // namespace

void Compare(const Comparison& comparison) {
  benchmark::RegisterBenchmark(comparison.figure.c_str(), MeasurePairs, comparison)
      ->Iterations(brief_benchmark ? 1 : kPairs)
      ->UseRealTime()
      ->Unit(benchmark::kMillisecond);
}

double Median(std::vector<double> values) {
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

Rate PerSecond(double count, double seconds) {
  if (seconds <= 0) return Error("it took no time");
  return count / seconds;
}

ComparisonReporter::ComparisonReporter()
    : ConsoleReporter(isatty(STDOUT_FILENO) != 0 && std::getenv("NO_COLOR") == nullptr ? OO_Color
                                                                                       : OO_None) {}

// Replaces the library's own context, which warns that Debian's build of the library has
// assertions. They do not matter here: one iteration takes a millisecond or more.
bool ComparisonReporter::ReportContext(const Context& context) {
  name_field_width_ = context.name_field_width;
  const auto& load = context.cpu_info.load_avg;
  fmt::print("{} processors of {:.0f} MHz, load {:.1f}\n", context.cpu_info.num_cpus,
             context.cpu_info.cycles_per_second / 1e6, load.empty() ? 0 : load.front());
  return true;
}

void ComparisonReporter::ReportRuns(const std::vector<Run>& runs) {
  std::vector<Run> others;
  for (const Run& run : runs) {
    const auto& counters = run.counters;
    errors_ += run.error_occurred ? 1 : 0;
    if (run.error_occurred || !counters.contains(kTimes)) {
      others.push_back(run);
      continue;
    }
    const auto figure = [&](const char* name) { return FormatFigure(counters.at(name).value); };
    fmt::print("{}: {} a second, {} {}: {} times ({} to {})\n", run.run_name.function_name,
               figure(kOurs), run.report_label, figure(kInstead), figure(kTimes), figure(kLeast),
               figure(kMost));
    std::fflush(stdout);
  }
  if (!others.empty()) ConsoleReporter::ReportRuns(others);
}

}  // namespace tools
}  // namespace cmapsim
