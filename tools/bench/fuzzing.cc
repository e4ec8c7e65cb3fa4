// Fuzz targets of cmapsim/fuzz.h under libFuzzer. All programs here are built with ASan.
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>

#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The programs, in a directory that goes with this object.
class FuzzedPrograms {
 public:
  static ErrorOr<std::shared_ptr<FuzzedPrograms>> Build() {
    if (auto there = RequireProgram("clang", "clang"); !there) return Error(there.error());
    auto programs = std::make_shared<FuzzedPrograms>();
    if (mkdtemp(programs->directory_.data()) == nullptr) return SystemError("no directory");
    const std::string compile = "clang -O1 -g -Itesting/include -o " + programs->directory_;
    const std::string as_target =
        " -fsanitize=fuzzer,address testing/libcmapsim_fuzz.a -Ltesting/fuzz -lcmapsim_fuzz_host "
        "-Wl,-rpath,\"$PWD/testing/fuzz\" -lcmap";
    for (const std::string& rest :
         {"/values fixtures/fuzz/values.c" + as_target,
          "/limit fixtures/example_workspace/fuzz/*.c" + as_target,
          std::string("/program fixtures/fuzz/values.c -DPROGRAM -fsanitize=address -lcmap")}) {
      if (const Rate built = RateOfCommand(compile + rest, 1); !built) return Error(built.error());
    }
    return programs;
  }
  ~FuzzedPrograms() { std::filesystem::remove_all(directory_); }

  [[nodiscard]] Rate ExecutionRate(const std::string& target) const {
    const int runs = brief_benchmark ? 500 : 30'000;
    return RateOfRuns(runs, directory_ + "/" + target + " -seed=1 -len_control=0 -max_len=128 " +
                                "-artifact_prefix=" + directory_ + "/ -runs=");
  }
  [[nodiscard]] Rate RunsOfCommand() const {
    const int runs = brief_benchmark ? 10 : 150;
    return RateOfRuns(runs,
                      std::string(kCmapsim) + " fuzz --jobs=1 --plan=fixtures/fuzz/values.yaml " +
                          "--findings=" + directory_ + "/findings --runs=",
                      " -- " + directory_ + "/program");
  }

 private:
  static Rate RateOfRuns(int runs, const std::string& before, const std::string& after = "") {
    return Times(RateOfCommand(before + std::to_string(runs) + after, 1), runs);
  }

  std::string directory_ = std::filesystem::temp_directory_path() / "cmapsim-bench-XXXXXX";
};

ErrorOr<ComparedRates> OpenCommandComparison() {
  return FuzzedPrograms::Build().map([](const auto& programs) {
    return ComparedRates{.ours = [programs] { return programs->ExecutionRate("values"); },
                         .instead = [programs] { return programs->RunsOfCommand(); }};
  });
}

ErrorOr<ComparedRates> OpenSettlingComparison() {
  return FuzzedPrograms::Build().map([](const auto& programs) {
    return ComparedRates{.ours = [programs] { return programs->ExecutionRate("limit"); },
                         .instead = [programs] { return programs->ExecutionRate("values"); }};
  });
}

}  // namespace

void CompareFuzzing() {
  Compare({.figure = "executions of a fuzz target with ASan",
           .instead = "runs of cmapsim fuzz, one job",
           .open = OpenCommandComparison});
  Compare({.figure = "executions of a fuzz target that reconnects and settles",
           .instead = "of one that does neither",
           .open = OpenSettlingComparison});
}

}  // namespace tools
}  // namespace cmapsim
