#include "tools/bench/comparison.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int kPairs = 9;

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
  state.counters["cmapsim"] = Median(ours);
  state.counters["instead"] = Median(instead);
  state.counters["times"] = Median(ratios);
  state.counters["least"] = *least;
  state.counters["most"] = *most;
  state.SetLabel(comparison.instead);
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

CountingReporter::CountingReporter()
    : ConsoleReporter(isatty(STDOUT_FILENO) != 0 && std::getenv("NO_COLOR") == nullptr ? OO_Color
                                                                                       : OO_None) {}

// Replaces the library's own context, which warns that Debian's build of the library has
// assertions. They do not matter here: one iteration takes a millisecond or more.
bool CountingReporter::ReportContext(const Context& context) {
  name_field_width_ = context.name_field_width;
  const auto& load = context.cpu_info.load_avg;
  fmt::print("{} processors of {:.0f} MHz, load {:.1f}\n", context.cpu_info.num_cpus,
             context.cpu_info.cycles_per_second / 1e6, load.empty() ? 0 : load.front());
  return true;
}

void CountingReporter::ReportRuns(const std::vector<Run>& runs) {
  for (const Run& run : runs) errors_ += run.error_occurred ? 1 : 0;
  ConsoleReporter::ReportRuns(runs);
}

}  // namespace tools
}  // namespace cmapsim
