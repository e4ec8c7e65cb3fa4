// Whole programs, beside the simulated service and beside a real corosync.
#include <array>
#include <string>
#include <string_view>

#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

ComparedRates OpenRunComparison() {
  constexpr int kRuns = 20;
  return {.ours = [] { return RateOfCommand(std::string(kCmapsim) + " run -- " + kGet, kRuns); },
          .instead = [] { return RateOfCommandBesideCorosync(kGet, kRuns); }};
}

// The kernel does next to nothing for this call.
ErrorOr<ComparedRates> OpenSystemCallComparison() {
  if (auto there = RequireProgram("strace", "strace"); !there) return Error(there.error());
  const auto under = [](const std::string& tool, int calls) {
    return Times(RateOfCommand(tool + " perl -e 'umask 0 for 1.." + std::to_string(calls) + "'",
                               /*times=*/1),
                 calls);
  };
  return ComparedRates{.ours = [=] { return under(std::string(kCmapsim) + " run --", 400'000); },
                       .instead = [=] { return under("strace -o /dev/null", 20'000); }};
}

// Injects errnos that a sweep injects too, each in a run of its own. None of them makes the client
// wait, because that would favour the sweep.
Rate RateUnderStrace() {
  constexpr std::array kErrnos = {"socket:error=EMFILE", "socket:error=ENOMEM",
                                  "openat:error=EMFILE", "openat:error=ENOMEM"};
  std::string all;
  for (const std::string_view fault : kErrnos) {
    all += "strace -qq --seccomp-bpf -f -o /dev/null -e trace=" +
           std::string(fault.substr(0, fault.find(':'))) + " -e inject=" + std::string(fault) +
           ":when=1 " + kGet + "; ";
  }
  return Times(RateOfCommandBesideCorosync(all, 3, true), kErrnos.size());
}

ErrorOr<ComparedRates> OpenSweepComparison() {
  if (auto there = RequireProgram("strace", "strace"); !there) return Error(there.error());
  return ComparedRates{.ours = [] { return RunRateOfSweep(std::string("--jobs=1 -- ") + kGet); },
                       .instead = RateUnderStrace};
}

}  // namespace

void ComparePrograms() {
  Compare({.figure = "runs of corosync-cmapctl -g",
           .instead = "with corosync",
           .open = OpenRunComparison});
  Compare({.figure = "runs of a sweep of corosync-cmapctl -g, one job",
           .instead = "with strace -e inject",
           .open = OpenSweepComparison});
  Compare({.figure = "system calls caught in a world",
           .instead = "by strace",
           .open = OpenSystemCallComparison});
}

}  // namespace tools
}  // namespace cmapsim
