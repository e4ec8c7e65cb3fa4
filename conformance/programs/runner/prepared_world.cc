#include "conformance/programs/runner/prepared_world.h"

#include <algorithm>

#include "conformance/programs/runner/program_file.h"
#include "conformance/programs/runner/program_kind.h"
#include "sim/service/model/configured_keys.h"
#include "sim/world/environment.h"

namespace cmapsim {
inline namespace programs {

namespace {

// The allocator of AddressSanitizer reads the clock dozens of times. If readings take time, as in
// the plans of a fuzzer, the steps would meet the program at other places than in the fuzzer.
void KeepSanitizerFromClock(std::vector<std::string>& variables) {
  constexpr std::string_view kName = "ASAN_OPTIONS=";
  auto at =
      std::ranges::find_if(variables, [&](const auto& each) { return each.starts_with(kName); });
  if (at == variables.end()) at = variables.emplace(at, kName);
  at->insert(kName.size(), "allocator_release_to_os_interval_ms=-1:");
}

}  // namespace

ErrorOr<PreparedWorld> PrepareWorld(const WorldOptions& options, const Plan& plan) {
  PreparedWorld prepared;
  WorldSpec& spec = prepared.spec;
  if (options.corosync) {
    auto setup = SetupForPlan(*options.corosync, plan);
    if (!setup) return Error(options.plan_file + ": " + setup.error());
    spec.corosync = *std::move(setup);
  } else if (const auto valid = model::CheckCluster(plan.cluster); !valid) {
    return Error(options.plan_file + ": " + valid.error());
  }
  const auto program = FindExecutable(options.program.front());
  if (!program) return Error(program.error());
  const auto takes = TakesPreload(*program);
  if (!takes) return Error(*program + " " + takes.error());
  const ProgramKind kind = KindOf(*program);
  if (kind.is_uncounted || !*takes) {
    prepared.told.push_back(
        *program +
        " is statically linked, written in Go, or built with ThreadSanitizer or MemorySanitizer, "
        "so cmapsim cannot trace its C library calls or inject host.* faults into them");
  }
  prepared.has_sanitizer = kind.seeks_leaks || kind.is_uncounted;
  spec.entry = ExecEntry{*program, options.program, /*own_input=*/!options.plan_file.empty()};
  spec.variables = ProgramEnvironment(options.variables);
  if (kind.seeks_leaks && plan.clock_reading_ns) KeepSanitizerFromClock(spec.variables);
  return prepared;
}

}  // namespace programs
}  // namespace cmapsim
