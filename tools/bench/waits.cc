// The commands that users wait for, each once and as a whole: checks, sweeps and clusters.
#include <sys/resource.h>

#include <array>
#include <cstdio>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/core/text.h"
#include "sim/core/time.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// What a command does many times.
struct Unit {
  const char* name;
  const char* follows;     // its number in the output
  bool is_summed = false;  // over all places with that text; or else the last line has the number
};
constexpr Unit kCases = {"cases", " cases in ", true};
constexpr Unit kSweepRuns = {"runs", " runs, in ", true};
constexpr Unit kClusterRuns = {"runs", " runs"};
constexpr Unit kVirtualSeconds = {"virtual seconds", " of virtual time"};

struct Wait {
  std::string figure;
  std::string words;  // for a shell, behind "cmapsim"; $d is an empty directory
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

// A duration counts in seconds.
double CountIn(const std::string& output, const Unit& unit) {
  double sum = 0;
  size_t end = unit.is_summed ? 0 : output.rfind('\n') + 1;
  while ((unit.is_summed || sum == 0) &&
         (end = output.find(unit.follows, end + 1)) != output.npos) {
    const size_t begin = output.rfind(' ', end - 1) + 1;
    std::string word = output.substr(begin, end - begin);
    std::erase(word, ',');
    const auto count = ParseNumber<int64_t>(word);
    sum += count ? static_cast<double>(*count)
                 : static_cast<double>(ParseDuration(word).value_or(0)) / kSecond;
  }
  return sum;
}

// Any exit status is right, because a search may find something.
tl::expected<Waited, std::string> WaitFor(const std::string& words, const Unit& unit) {
  const std::string command =
      "d=$(mktemp -d); exec 2>&1; " + std::string(kCmapsim) + " " + words + "\nrm -r \"$d\"";
  std::string output;
  Waited waited;
  const double before = ProcessorSecondsOfChildren();
  waited.seconds = SecondsOf([&] {
    std::FILE* const pipe = popen(command.c_str(), "r");
    if (pipe == nullptr) return;
    std::array<char, 512> line;
    while (std::fgets(line.data(), line.size(), pipe) != nullptr) output += line.data();
    pclose(pipe);
  });
  waited.processor_seconds = ProcessorSecondsOfChildren() - before;
  if (output.ends_with('\n')) output.pop_back();
  waited.count = CountIn(output, unit);
  if (waited.count > 0) return waited;
  return tl::unexpected(output.substr(output.rfind('\n') + 1));
}

Rate RateOf(const std::string& words, const Unit& unit) {
  return WaitFor(words, unit).and_then([](const Waited& waited) {
    return PerSecond(waited.count, waited.seconds);
  });
}

// The label has the unit, and what it is compared with.
void Measure(benchmark::State& state, const Wait& wait) {
  while (state.KeepRunning()) {
    const auto waited = WaitFor(wait.words, wait.unit);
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

void Register(Wait wait) {
  const std::string figure = wait.figure;
  benchmark::RegisterBenchmark(
      figure.c_str(), [wait = std::move(wait)](benchmark::State& state) { Measure(state, wait); })
      ->Iterations(1)
      ->UseManualTime()
      ->Unit(benchmark::kSecond);
}

void RegisterChecks() {
  const std::string check = "check --findings=$d ";
  const auto cases_of = [check](const std::string& words) {
    return [words = check + words] { return RateOf(words, kCases); };
  };
  Register({"check --service=sim", check + "--service=sim", kCases});
  Register({"check --service=corosync", check + "--service=corosync", kCases, "with --real-time",
            cases_of("--service=corosync --cases=40 --real-time")});
  Register({"check --service=sim --cases=30 --clause='cmap_inc.*' of a driver in Python",
            check + "--service=sim --cases=30 --clause='cmap_inc.*' --driver='python3 "
                    "fixtures/drivers/driver.py'",
            kCases});
}

// Each is compared with runs of the same command with corosync, without any fault.
void RegisterSweeps() {
  const auto add = [](const std::string& figure, const std::string& options,
                      const std::string& command) {
    constexpr int kRuns = 20;
    Register({figure, "sweep --output=$d " + options + " -- " + command, kSweepRuns,
              "runs with corosync", [command] { return CommandsBesideCorosync(command, kRuns); }});
  };
  const std::string get = kGet;
  add("sweep -- " + get, "", get);
  add("the same with --check", "--check='test -e \"$CMAPSIM_OUTPUT\"'", get);
  add("sweep -- corosync-cmapctl", "", "corosync-cmapctl");
  add("sweep of a script that writes a file", "",
      "sh -c 'f=$(mktemp) && " + get + " >$f && cat $f && rm $f'");
  add("sweep --corosync -- corosync-quorumtool -s", "--corosync", "corosync-quorumtool -s");
}

Wait OfCluster(const std::string& figure, const std::string& plan) {
  return {figure, "cluster " + plan, kVirtualSeconds, "in real time", [] { return Rate(1); }};
}

void RegisterClusters() {
  const std::string plans = "fixtures/clusters/";
  const std::string search = " --cluster --output=$d --shrink-runs=0 ";
  for (const std::string plan : {"partition.yaml", "pacemaker.yaml"})
    Register(OfCluster("cluster " + plan, plans + plan));
  Register({"fuzz --cluster --runs=20", "fuzz" + search + "--runs=20", kClusterRuns});
  Register({"sweep --cluster --shard=1/8 two-nodes.yaml",
            "sweep" + search + "--shard=1/8 " + plans + "two-nodes.yaml", kClusterRuns});
}

// One node is cut off, and comes back when the others have formed a new ring.
void RegisterNodes() {
  for (const int nodes : {4, 8, 16}) {
    const std::string heal = std::to_string(6 + 2 * nodes) + "s";
    Register(OfCluster("by nodes: " + std::to_string(nodes),
                       "- <<END\ncmapsim: 1\nnodes: " + std::to_string(nodes) +
                           "\ncorosync: |\n  totem {\n    transport: udpu\n  }\n"
                           "steps: [{after: 1s, cut: node2}, {after: " +
                           heal + ", heal: all}]\nEND"));
  }
}

}  // namespace

Rate RunsOfSweep(const std::string& words) {
  return RateOf("sweep --output=$d " + words, kSweepRuns);
}

void RegisterWaits() {
  RegisterChecks();
  RegisterSweeps();
  RegisterClusters();
  RegisterNodes();
}

}  // namespace tools
}  // namespace cmapsim
