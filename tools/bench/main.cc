// //tools:bench measures the commands that users wait for, and compares cmapsim's speed with that
// of the tools that one would use instead. It takes about three minutes on two quiet cores.
//
//   bazel run //tools:bench
//   bazel run //tools:bench -- --benchmark_filter='whole scenarios'
//   bazel run //tools:bench -- --brief    # only shows that each row can be measured
//
// Absolute figures depend on the machine and its load, so documents quote the ratios. No time is
// judged: the exit status is 1 only if a row has an error instead of a figure.
#include <benchmark/benchmark.h>

#include <cstdio>
#include <filesystem>
#include <string_view>
#include <system_error>

#include "sim/core/machine/runfiles.h"
#include "tools/bench/comparison.h"
#include "tools/bench/figures.h"

namespace {

// Bazel puts the data beside the binary. So the binary can run from any directory.
void ChangeToRunfilesDirectory() {
  std::error_code error;
  const auto data = cmapsim::OwnExecutable() + ".runfiles/cmapsim";
  if (std::filesystem::is_directory(data, error)) std::filesystem::current_path(data, error);
}

}  // namespace

int main(int argc, char** argv) {
  benchmark::Initialize(&argc, argv);
  if (argc > 1 && std::string_view(argv[argc - 1]) == "--brief") {
    cmapsim::brief_benchmark = true;
    --argc;
  }
  if (benchmark::ReportUnrecognizedArguments(argc, argv)) return 2;
  ChangeToRunfilesDirectory();
  cmapsim::RegisterCommandBenchmarks();
  cmapsim::CompareScenarios();
  cmapsim::CompareFaults();
  cmapsim::ComparePrograms();
  cmapsim::CompareFuzzing();
  cmapsim::CompareUnitTests();
  cmapsim::CompareServices();
  cmapsim::CompareRequests();
  cmapsim::RegisterScaling();
  cmapsim::CountingReporter reporter;
  if (benchmark::RunSpecifiedBenchmarks(&reporter) == 0) return 2;
  if (reporter.errors() == 0) return 0;
  std::fflush(stdout);
  std::fprintf(stderr, "bench: %d of the rows could not be measured\n", reporter.errors());
  return 1;
}
