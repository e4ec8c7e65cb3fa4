// The commands that users wait for, each once and as a whole: checks, sweeps and clusters.
#include <sys/resource.h>

#include <cstdio>
#include <functional>
#include <string>
#include <string_view>

#include "conformance/compare/result_file.h"
#include "sim/cluster/trace/events.h"
#include "sim/core/error_or.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/core/time.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Sums up the cases of the targets and the runs of the searches.
ErrorOr<double> CountInResults(std::string_view json) {
  const auto results = ReadResults(json, "its results");
  if (!results) return Error(results.error());
  int64_t sum = 0;
  for (const RecordedTarget& target : results->targets)
    sum += target.cases + target.cases_enumerated + target.cases_written;
  for (const RecordedSearch& search : results->searches) {
    for (const auto& [name, count] : search.counts) sum += name == "runs" ? count : 0;
  }
  return static_cast<double>(sum);
}

ErrorOr<double> SecondsInTrace(std::string_view trace) {
  Nanos last = 0;
  while (!trace.empty()) {
    if (const auto event = ParseEvent(TakeTo(trace, "\n"))) last = event->at;
  }
  return static_cast<double>(last) / kSecond;
}

// What a command does many times, and how the file $d/output tells their number.
struct Unit {
  const char* name;
  ErrorOr<double> (*count)(std::string_view output);
};
constexpr Unit kCases = {"cases", CountInResults};
constexpr Unit kRuns = {"runs", CountInResults};
constexpr Unit kVirtualSeconds = {"virtual seconds", SecondsInTrace};

constexpr char kSweep[] = "sweep --format=json --output=$d ";

// Options that a command gets only with --brief.
std::string OptionsIfBrief(const char* options) { return brief_benchmark ? options : ""; }

struct Wait {
  std::string figure;
  std::string words;  // for a shell, behind "cmapsim"; standard output goes to $d/output
  Unit unit;
  std::string instead = {};  // what gives the rate that it is compared with
  std::function<Rate()> other = {};
};

struct Waited {
  double seconds = 0;
  double processor_seconds = 0;
  double count = 0;
};

double ProcessorSecondsOfChildren() {
  rusage used = {};
  getrusage(RUSAGE_CHILDREN, &used);
  return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

// A search may find something, so status 1 is right too. After another one, the command's last
// words are the error.
ErrorOr<Waited> RunAndTimeCommand(const std::string& words, const Unit& unit) {
  const std::string command = "d=$(mktemp -d); { " + std::string(kCmapsim) + " " + words + R"(
} >"$d/output" 2>"$d/said"
status=$(($? > 1))
if [ $status = 0 ]; then cat "$d/output"; else tail -n 1 "$d/said"; fi
rm -r "$d"; exit $status)";
  ErrorOr<std::string> output = Error("no shell can be started");
  int status = 0;
  Waited waited;
  const double before = ProcessorSecondsOfChildren();
  waited.seconds = SecondsOf([&] {
    std::FILE* const pipe = popen(command.c_str(), "r");
    if (pipe == nullptr) return;
    output = ReadAll(fileno(pipe));
    status = pclose(pipe);
  });
  waited.processor_seconds = ProcessorSecondsOfChildren() - before;
  if (!output) return Error(output.error());
  if (status != 0) return Error(output->substr(0, output->find('\n')));
  const auto count = unit.count(*output);
  if (!count) return Error(count.error());
  if (*count <= 0) return Error("it counts no " + std::string(unit.name));
  waited.count = *count;
  return waited;
}

Rate RateOf(const std::string& words, const Unit& unit) {
  return RunAndTimeCommand(words, unit).and_then([](const Waited& waited) {
    return PerSecond(waited.count, waited.seconds);
  });
}

// The label has the unit, and what it is compared with.
void MeasureWait(benchmark::State& state, const Wait& wait) {
  while (state.KeepRunning()) {
    const auto waited = RunAndTimeCommand(wait.words, wait.unit);
    if (!waited) return state.SkipWithError(waited.error().c_str());
    state.SetIterationTime(waited->seconds);
    state.counters["processor"] = waited->processor_seconds;
    state.counters["count"] = waited->count;
    if (!wait.other) continue;
    const Rate other = wait.other();
    if (!other) return state.SkipWithError(other.error().c_str());
    state.counters["ratio"] = waited->count / waited->seconds / *other;
  }
  state.SetLabel(std::string(wait.unit.name) + "; " + wait.instead);
}

void Register(const Wait& wait) {
  benchmark::RegisterBenchmark(wait.figure.c_str(), MeasureWait, wait)
      ->Iterations(1)
      ->UseManualTime()
      ->Unit(benchmark::kSecond);
}

void RegisterChecks() {
  const std::string check = "check --format=json --findings=$d ";
  const std::string few = OptionsIfBrief(" --cases=20 --clause='cmap_inc.*'");
  Register({"check --service=sim", check + "--service=sim" + few, kCases});
  Register({"check --service=corosync", check + "--service=corosync" + few, kCases});
  Register({"check --service=sim --cases=30 --clause='cmap_inc.*' of a driver in Python",
            check + "--service=sim --cases=30 --clause='cmap_inc.*' --driver='python3 "
                    "fixtures/drivers/driver.py'",
            kCases});
}

// Each is compared with runs of the same command with corosync, without any fault.
void RegisterSweeps() {
  const auto add = [](const std::string& figure, const std::string& options,
                      const std::string& command) {
    constexpr int kTimes = 20;
    Register({figure, kSweep + options + OptionsIfBrief(" --shard=1/16") + " -- " + command, kRuns,
              "runs with corosync",
              [command] { return RateOfCommandBesideCorosync(command, kTimes); }});
  };
  const std::string get = kGet;
  add("sweep -- " + get, "", get);
  add("the same with --check", "--check='test -e \"$CMAPSIM_OUTPUT\"'", get);
  add("sweep -- corosync-cmapctl", "", "corosync-cmapctl");
  add("sweep of a script that writes a file", "",
      "sh -c 'f=$(mktemp) && " + get + " >$f && cat $f && rm $f'");
  add("sweep --corosync -- corosync-quorumtool -s", "--corosync", "corosync-quorumtool -s");
}

Wait BenchmarkOfClusterPlan(const std::string& figure, const std::string& plan) {
  return {figure, "cluster --trace=$d/output >&2 " + plan, kVirtualSeconds, "in real time",
          [] { return Rate(1); }};
}

void RegisterClusters() {
  const std::string plans = "fixtures/clusters/";
  const std::string search = " --cluster --format=json --output=$d --shrink-runs=0 ";
  for (const std::string plan : {"partition.yaml", "pacemaker.yaml"})
    Register(BenchmarkOfClusterPlan("cluster " + plan, plans + plan));
  const std::string runs = brief_benchmark ? "--runs=2" : "--runs=20";
  Register({"fuzz --cluster " + runs, "fuzz" + search + runs, kRuns});
  Register({"sweep --cluster --shard=1/8 two-nodes.yaml",
            "sweep" + search + "--shard=1/8 " + plans + "two-nodes.yaml", kRuns});
}

// One node is cut off, and comes back when the others have formed a new ring.
void RegisterNodes() {
  for (const int nodes : {4, 8, 16}) {
    const std::string heal = std::to_string(6 + 2 * nodes) + "s";
    Register(BenchmarkOfClusterPlan("by nodes: " + std::to_string(nodes),
                                    "- <<END\ncmapsim: 1\nnodes: " + std::to_string(nodes) +
                                        "\ncorosync: |\n  totem {\n    transport: udpu\n  }\n"
                                        "steps: [{after: 1s, cut: node2}, {after: " +
                                        heal + ", heal: all}]\nEND"));
  }
}

}  // namespace

Rate RunRateOfSweep(const std::string& words) {
  // Sweep twice: with JSON to count the runs, and without JSON to measure the time, because looking
  // up the versions for the JSON takes extra time.
  const auto counted = RunAndTimeCommand(kSweep + words, kRuns);
  if (!counted) return Error(counted.error());
  constexpr Unit kCommands = {"commands", [](std::string_view) -> ErrorOr<double> { return 1; }};
  return Times(RateOf("sweep --findings=$d " + words, kCommands), counted->count);
}

void RegisterCommandBenchmarks() {
  RegisterChecks();
  RegisterSweeps();
  RegisterClusters();
  RegisterNodes();
}

}  // namespace tools
}  // namespace cmapsim
