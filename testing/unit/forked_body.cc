#include "testing/unit/forked_body.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/core/process/proc.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/ending.h"
#include "sim/world/child_host.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/stuck/stuck_watch.h"
#include "sim/world/world.h"
#include "testing/unit/body.h"
#include "testing/unit/case_files.h"
#include "testing/unit/coverage.h"
#include "testing/unit/crash_places.h"
#include "testing/unit/engines/body_process.h"
#include "testing/unit/engines/world_engine.h"
#include "testing/unit/leaks/leaked_memory.h"
#include "testing/unit/refusal.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {
namespace {

const std::string& RootOfCmapsim() {
  static const auto* const root = new std::string(RootOfFile(PathOfTestHost(), kTestHost));
  return *root;
}

// What differs between the worlds of unit tests and of cases.
struct BodySetting {
  FileSpec files = {};
  Nanos cpu_limit_ns = CpuLimitOfTests();
};

std::unique_ptr<World> BeginWorld(const Plan& plan, const BodySetting& setting,
                                  WorldWatcher* watcher) {
  std::optional<CorosyncSetup> corosync = SetupFromEnvironment();
  if (corosync)
    corosync = SetupForPlan(*std::move(corosync), plan).value();  // the body has tried it
  // Use a shorter horizon for a real corosync: it is never idle, so virtual time costs real time.
  const Nanos horizon_ns = corosync ? 2 * kHour : kHorizonOfTests;
  WorldSpec spec = {
      .entry = AdoptEntry{.call_ns = plan.clock_reading_ns.value_or(kCallTimeOfTests)},
      .variables = {"LC_ALL=C", "TZ=UTC"},
      .corosync = std::move(corosync),
      .files = setting.files,
      .bounds = {.until_ns = plan.horizon_ns > 0 ? plan.horizon_ns : horizon_ns,
                 .call_limit = 4 * kMostIdleCalls,
                 .cpu_limit_ns = setting.cpu_limit_ns,
                 .idle_limit = kMostIdleCalls,
                 .memory_limit = MemoryLimitOfTests()},
      .recording = {.traces = true}};
  spec.watcher = watcher;
  auto world = World::Start(ChildHost::WithKeeper(WorldFiles().Below(RootOfCmapsim())), spec,
                            std::cref(plan));
  if (!world) RefuseTests(world.error());
  return std::move(*world);
}

// Moves the world's result into `end`. An error of the world itself fails only this test.
void StoreRunResult(ErrorOr<RunResult> ended, Reports& reports, BodyEnd& end) {
  if (!ended) {
    reports.Add(CMAPSIM_FATAL, "", 0, ended.error());
    end.ending = RunEnding::Parse("finished");
    end.trace = EndingLine(0, end.ending.text);
    return;
  }
  end.ending = std::move(ended->ending);
  end.trace = std::move(ended->trace);
  end.status = ended->status;
  end.sanitizer_reports = SanitizerReportsIn(SanitizerOutputIn(ended->notes));
  RemoveReportsOfDeathTests(end.sanitizer_reports);
}

BodyEnd RunForked(Reports& reports, const Plan& plan, const BodySetting& setting,
                  void (*body)(void*), void* context) {
  const CapturedStream errors;
  StuckWatch stuck(RootOfCmapsim() + "/" + std::string(kStackPrinter));
  const auto world = BeginWorld(plan, setting, &stuck);
  PrepareCoverage();
  std::fflush(nullptr);  // otherwise both processes would write the buffered text
  const auto child = world->Fork([&errors] { PrepareProcessOfBody(errors); });
  if (!child) RefuseTests(child.error());
  if (*child == 0) {
    BeginCoverage();
    TheAdopted().before_end = &ShareCoverage;
    WatchAllocationsOfBody();
    const auto engine = MakeWorldEngine(/*is_forked=*/true);
    Body own(*engine, reports, plan, /*is_forked=*/true);
    own.Run(body, context);
    own.EndProcess(0);
  }
  BodyEnd end;
  const auto look = [&](std::string_view /*trace*/) {
    if (errors.IsTooLong()) world->StopForOutput();
    return true;
  };
  StoreRunResult(world->Run(look), reports, end);
  end.errors = errors.Read();
  end.places = CrashPlaces(world->shared());
  end.stuck_threads = stuck.lines();
  return end;
}

void PrintGdbAdviceOnce() {
  static bool advised = false;
  if (!IsTraced("/proc/self") || std::exchange(advised, true)) return;
  std::fputs(
      "cmapsim: every system call in a test raises SIGSYS; to ignore it in gdb, enter: handle "
      "SIGSYS noprint\n",
      stderr);
}

BodyEnd RunWithoutFork(Reports& reports, const Plan& plan, const BodySetting& setting,
                       void (*body)(void*), void* context) {
  PrintGdbAdviceOnce();
  RemoveTestHostFromEnvironment();
  const auto world = BeginWorld(plan, {setting.files, /*cpu_limit_ns=*/0}, nullptr);
  if (auto joined = world->Join(); !joined) RefuseTests("CMAPSIM_NO_FORK: " + joined.error());
  Body(*MakeWorldEngine(/*is_forked=*/false), reports, plan, /*is_forked=*/false)
      .Run(body, context);
  BodyEnd end;
  StoreRunResult(world->Leave(), reports, end);
  return end;
}

BodyEnd RunInWorld(const BodySetting& setting, void (*body)(void*), void* context) {
  SharedReports reports;
  const auto run = std::getenv("CMAPSIM_NO_FORK") == nullptr ? &RunForked : &RunWithoutFork;
  BodyEnd end = run(reports, {}, setting, body, context);
  // A real corosync must start with the body's plan and cluster, which may come from two calls.
  for (int restarts = 0; !reports.plan().empty(); ++restarts) {
    const Plan plan = DecodePlan(reports.plan()).value_or(Plan());
    reports.Clear();
    if (restarts < 2) {
      end = run(reports, plan, setting, body, context);
    } else {
      reports.Add(
          CMAPSIM_FATAL, "", 0,
          "The test chooses another plan or cluster each time that it is started. With the "
          "real corosync, it is started again for that choice, which must then be the same.");
    }
  }
  CollectCoverage();
  reports.CopyTo(end);
  return end;
}

}  // namespace

BodyEnd RunBody(void (*body)(void* context), void* context) {
  return RunInWorld({}, body, context);
}

BodyEnd RunBodyOfCase(void (*body)(void* context), void* context) {
  return RunInWorld({FilesOfCases()}, body, context);
}

BodyEnd RunBodyAfterHang(void (*body)(void* context), void* context) {
  return RunInWorld({FilesOfCases(), std::min(CpuLimitOfTests(), 2 * kSecond)}, body, context);
}

}  // namespace unit
}  // namespace cmapsim
