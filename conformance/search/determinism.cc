// The determinism campaign runs random fault plans, each in two processes, while another core is
// busy. It compares their traces byte for byte, with the host level.
//
//   bazel run //conformance/search:determinism -- --plans=100000
//
// The first process runs the plans of a batch forwards and the second backwards. So a plan that
// changes the state for the next one would show. Crashes and hangs of the library are counted, and
// each costs a new process. 200 ms of CPU time without an interposed call are a hang, so that a
// hang costs little. Exit status: 0 without a difference, 1 with one (plan and both traces are
// written into --output), 2 if the campaign cannot run.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "conformance/generate/draw_plan.h"
#include "conformance/targets/worker_process.h"
#include "sim/plan/fault.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline search {
namespace {

constexpr size_t kBatch = 64;
constexpr int64_t kHangCpuMs = 200;
constexpr size_t kMostDifferencesWritten = 20;

using Options = std::map<std::string, std::string, std::less<>>;  // by name, with its dashes

class Campaign {
 public:
  explicit Campaign(const Options& options)
      : plans_(std::strtoull(options.at("--plans").c_str(), nullptr, 10)),
        seed_(std::strtoull(options.at("--seed").c_str(), nullptr, 10)),
        output_(options.at("--output")) {
    const std::string& library = options.at("--library");
    start_.executable = options.at("--worker");
    start_.arguments = {"--library=" + library};
    start_.library_folder = library.substr(0, library.rfind('/'));
    start_.hang_cpu_ms = kHangCpuMs;
  }

  // Returns the number of plans whose traces differ.
  ErrorOr<size_t> Run() {
    if (plans_ == 0) return Error("--plans: expected a number from 1");
    const auto first = WorkerProcess::Start(start_);
    const auto second = WorkerProcess::Start(start_);
    if (!first || !second) {
      return Error("the campaign cannot start a worker: " + (first ? second : first).error());
    }
    // Keeps another core busy.
    const std::jthread spinner([](const std::stop_token& stop) {
      while (!stop.stop_requested()) {
      }
    });
    for (size_t done = 0; done < plans_; done += kBatch) {
      const auto ran = RunBatch(**first, **second, done, std::min(kBatch, plans_ - done));
      if (!ran) return Error(ran.error());
    }
    Print();
    return differing_;
  }

 private:
  ErrorOr<void> RunBatch(WorkerProcess& first, WorkerProcess& second, size_t begin, size_t count) {
    const auto failed = [](const Plan& plan, const std::string& why) {
      return Error("plan with seed " + std::to_string(plan.seed) + ": " + why);
    };
    std::vector<Plan> plans;
    std::vector<std::string> traces;
    for (size_t i = 0; i < count; ++i) {
      const Plan& plan = plans.emplace_back(DrawFaultPlan(seed_ + begin + i));
      const auto trace = first.Run(plan, TraceLevel::kHost);
      if (!trace) return failed(plan, trace.error());
      Count(plan, traces.emplace_back(*trace));
    }
    for (size_t i = count; i-- > 0;) {
      const auto again = second.Run(plans[i], TraceLevel::kHost);
      if (!again) return failed(plans[i], again.error());
      if (*again != traces[i]) Differ(plans[i], traces[i], *again);
    }
    return {};
  }

  void Count(const Plan& plan, std::string_view trace) {
    const auto ending = EndingOf(trace);
    ++endings_[ending ? std::string(EndingName(ending->kind)) : "none"];
    if (!plan.tasks.empty()) ++with_tasks_;
    for (const TraceEvent& event : ParseTrace(trace).value_or(std::vector<TraceEvent>())) {
      const auto index = static_cast<size_t>(event.step);
      if (event.mark != '*' || index >= plan.faults.size()) continue;
      ++struck_[std::string(RowOf(plan.faults[index].kind).name)];
    }
  }

  void Differ(const Plan& plan, std::string_view one, std::string_view other) {
    if (++differing_ > kMostDifferencesWritten) return;
    std::error_code ignored;
    std::filesystem::create_directories(output_, ignored);
    const std::string base = output_ + "/" + std::to_string(plan.seed);
    std::ofstream(base + ".yaml") << FormatPlan(plan);
    std::ofstream(base + ".first.trace") << one;
    std::ofstream(base + ".second.trace") << other;
    std::printf("DIFFERS: %s.yaml, %s.first.trace, %s.second.trace\n", base.c_str(), base.c_str(),
                base.c_str());
  }

  void Print() {
    std::printf("plans %zu (with a second task %zu), each run twice\n", plans_, with_tasks_);
    for (const auto& [name, count] : endings_)
      std::printf("  ending %-28s %zu\n", name.c_str(), count);
    for (const FaultRow& row : FaultTable()) {
      const std::string name(row.name);
      std::printf("  struck %-28s %zu\n", name.c_str(), struck_[name]);
    }
    std::printf("differing traces %zu\n", differing_);
  }

  size_t plans_;
  uint64_t seed_;
  std::string output_;
  WorkerOptions start_;
  std::map<std::string, size_t> endings_;
  std::map<std::string, size_t> struck_;
  size_t with_tasks_ = 0;
  size_t differing_ = 0;
};

}  // namespace
}  // namespace cmapsim::search

int main(int argc, char** argv) {
  cmapsim::Options options = {{"--plans", "2000"},
                              {"--seed", "1"},
                              {"--output", "cmapsim-differences"},
                              {"--worker", "sim/host/worker"},
                              {"--library", "../system/lib/x86_64-linux-gnu/libcmap.so.4"}};
  for (int i = 1; i < argc; ++i) {
    const std::string_view argument = argv[i];
    const auto option = options.find(argument.substr(0, argument.find('=')));
    if (option == options.end() || option->first == argument) {
      std::fputs(
          "usage: determinism [--plans=N] [--seed=N] [--output=FOLDER] [--worker=PATH] "
          "[--library=PATH]\n",
          stderr);
      return 2;
    }
    option->second = argument.substr(option->first.size() + 1);
  }
  if (const std::string& library = options["--library"]; !std::filesystem::exists(library)) {
    std::fprintf(stderr, "%s is not there; install the package libcmap4\n", library.c_str());
    return 0;
  }
  const auto differing = cmapsim::Campaign(options).Run();
  if (!differing) std::fprintf(stderr, "%s\n", differing.error().c_str());
  return !differing ? 2 : *differing > 0 ? 1 : 0;
}
