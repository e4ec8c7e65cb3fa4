// What the benchmarks measure (comparison.h): a client library on the virtual host, the same
// library beside a real corosync, and programs in a sandbox. A Rate is a number per second.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "conformance/targets/live/live_target.h"
#include "conformance/targets/simulated/simulated_target.h"
#include "sim/plan/plan.h"
#include "tools/bench/comparison.h"

namespace cmapsim {
inline namespace tools {

// Files of the target's `data`. Their paths are relative to the directory to which main changes.
inline constexpr char kCmapsim[] = "tools/cmapsim";
inline constexpr char kGet[] = "corosync-cmapctl -g totem.version";
inline constexpr char kCorosync[] = "/usr/sbin/corosync";
inline constexpr char kServedService[] = "sim/service/server/corosync";

// Opens a target with the machine's libcmap on the virtual host.
[[nodiscard]] ErrorOr<std::unique_ptr<SimulatedTarget>> OpenSimulated(Transport transport);
// Opens a target with the machine's libcmap beside its corosync, in real time.
[[nodiscard]] ErrorOr<std::unique_ptr<LiveTarget>> OpenLive(Transport transport);

// Reads fixtures/plans/scenarios/NAME. Ends the process if this fails.
[[nodiscard]] Plan ReadPlan(const std::string& name);

// Returns the plan with cmap_finalize as its last step, and with its steps numbered.
[[nodiscard]] Plan Finalized(Plan plan);
// A plan that tracks a key, sets it `count` times, and then dispatches the events if `dispatched`.
[[nodiscard]] Plan TrackedSets(int count, bool dispatched);

// Seconds that `body` takes.
[[nodiscard]] double SecondsOf(const std::function<void()>& body);

// Calls `body` in a sandbox with a daemon that accepts clients. `body` returns a rate, or less than
// 0 if something failed.
[[nodiscard]] Rate RateBesideDaemon(const std::string& binary, Transport transport,
                                    const std::function<double()>& body,
                                    const std::string& configuration = "");

// How many times per second a shell runs this command beside a corosync, one after another. Each
// run must end with status 0, unless `any_status`.
[[nodiscard]] Rate RateOfCommandBesideCorosync(const std::string& command, int times,
                                               bool any_status = false);
// How many times per second a shell runs this command, without a sandbox or a daemon. Each run must
// end with status 0.
[[nodiscard]] Rate RateOfCommand(const std::string& command, int times);

// How many runs per second `cmapsim sweep WORDS` makes, timed from its start to its last line.
[[nodiscard]] Rate RunRateOfSweep(const std::string& words);

// Returns an error if a program that a comparison needs is not installed.
[[nodiscard]] ErrorOr<void> RequireProgram(const std::string& program, const std::string& package);

}  // namespace tools
}  // namespace cmapsim
