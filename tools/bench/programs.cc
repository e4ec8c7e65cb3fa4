// Whole programs and whole checks, beside the simulated service and beside a real corosync.
#include <array>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

Sides ARun() {
  constexpr int kRuns = 50;
  return {.ours = [] { return Commands(std::string(kCmapsim) + " run -- " + kGet, kRuns); },
          .instead = [] { return CommandsBesideCorosync(kGet, kRuns); }};
}

// The kernel does next to nothing for this call.
tl::expected<Sides, std::string> CaughtCalls() {
  if (auto there = Needs("strace", "strace"); !there) return tl::unexpected(there.error());
  const auto under = [](const std::string& tool, int calls) {
    const Rate runs =
        Commands(tool + " perl -e 'umask 0 for 1.." + std::to_string(calls) + "'", /*times=*/1);
    return runs ? Rate(*runs * calls) : runs;
  };
  return Sides{.ours = [=] { return under(std::string(kCmapsim) + " run --", 400'000); },
               .instead = [=] { return under("strace -o /dev/null", 20'000); }};
}

// Cases per second of a check, from the command's start to its last line. `client` is an option, or
// empty.
Rate Check(const std::string& service, int cases, const std::string& client = "") {
  const std::string command = std::string(kCmapsim) + " check --service=" + service +
                              " --cases=" + std::to_string(cases) +
                              " --findings=\"$(mktemp -d)\" " + client;
  const Rate checks = Commands(command, 1, true);
  constexpr int kTransports = 2;
  return checks ? Rate(*checks * cases * kTransports) : checks;
}

Sides AWholeCheck() {
  return {.ours = [] { return Check("sim", 10'000); },
          .instead = [] { return Check("corosync", 500); }};
}

Sides ALiveCheck() {
  return {.ours = [] { return Check("corosync", 1000); },
          .instead = [] { return Check("corosync", 300, "--real-time"); }};
}

// With a driver in Python, the driver itself takes most of the time of a case.
Sides ADriver() {
  static constexpr char kDriver[] = "--driver='python3 fixtures/drivers/driver.py'";
  return {.ours = [] { return Check("sim", 300, kDriver); },
          .instead = [] { return Check("corosync", 100, kDriver); }};
}

// Faults per second of a sweep, from the command's start to its last line. The number of faults is
// in its first lines: "..., 64 faults, 64 runs, in 64 of them all faults struck".
Rate Sweep(const std::string& words) {
  int64_t faults = 0;
  const double seconds = SecondsOf([&] {
    const std::string command = std::string(kCmapsim) +
                                " sweep --faults='host.*.errno *' --output=\"$(mktemp -d)\" " +
                                words + " 2>/dev/null";
    std::FILE* const sweep = popen(command.c_str(), "r");
    std::array<char, 512> line;
    while (sweep != nullptr && std::fgets(line.data(), line.size(), sweep) != nullptr) {
      const std::string_view text = line.data();
      const size_t end = text.find(" runs, in ");
      if (end != text.npos) faults += std::atoll(line.data() + text.rfind(' ', end - 1));
    }
    if (sweep != nullptr) pclose(sweep);
  });
  if (faults == 0) return tl::unexpected(std::string("the sweep struck no fault"));
  return static_cast<double>(faults) / seconds;
}

// Injects errnos that a sweep injects too, each in a run of its own. None of them makes the client
// wait, because that would favour the sweep.
Rate Traced() {
  constexpr std::array kErrnos = {"socket:error=EMFILE", "socket:error=ENOMEM",
                                  "openat:error=EMFILE", "openat:error=ENOMEM"};
  std::string all;
  for (const std::string_view fault : kErrnos) {
    all += "strace -qq --seccomp-bpf -f -o /dev/null -e trace=" +
           std::string(fault.substr(0, fault.find(':'))) + " -e inject=" + std::string(fault) +
           ":when=1 " + kGet + "; ";
  }
  const Rate rounds = CommandsBesideCorosync(all, 3, true);
  return rounds ? Rate(*rounds * kErrnos.size()) : rounds;
}

tl::expected<Sides, std::string> ASweep() {
  if (auto there = Needs("strace", "strace"); !there) return tl::unexpected(there.error());
  return Sides{.ours = [] { return Sweep(std::string("--jobs=1 -- ") + kGet); }, .instead = Traced};
}

// With a job for each processor, beside the same command without any fault.
Sides ASweepInWorlds(const std::string& options, const std::string& command) {
  constexpr int kRuns = 20;
  return {.ours = [=] { return Sweep(options + " -- " + command); },
          .instead = [=] { return CommandsBesideCorosync(command, kRuns); }};
}

}  // namespace

void ComparePrograms() {
  Compare({.figure = "runs of corosync-cmapctl -g", .instead = "beside corosync", .open = ARun});
  Compare({.figure = "faults of a sweep of corosync-cmapctl -g",
           .instead = "with strace -e inject",
           .asked = 10,
           .open = ASweep});
  Compare({.figure = "faults of a sweep of a script of three commands",
           .instead = "runs beside corosync",
           .open = [] {
             return ASweepInWorlds(
                 "", std::string("sh -c '") + kGet + "; " + kGet + "; " + kGet + "; true'");
           }});
  Compare({.figure = "faults of a sweep --corosync of corosync-quorumtool -s",
           .instead = "runs beside corosync",
           .open = [] { return ASweepInWorlds("--corosync", "corosync-quorumtool -s"); }});
  Compare({.figure = "cases of a whole check", .instead = "beside corosync", .open = AWholeCheck});
  Compare({.figure = "cases of check --service=corosync",
           .instead = "with --real-time",
           .open = ALiveCheck});
  Compare(
      {.figure = "system calls caught in a world", .instead = "by strace", .open = CaughtCalls});
  Compare({.figure = "cases of a driver in Python", .instead = "beside corosync", .open = ADriver});
}

}  // namespace tools
}  // namespace cmapsim
