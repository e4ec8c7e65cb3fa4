#include "testing/unit/forked_body.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csetjmp>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/core/process/proc.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/child_host.h"
#include "sim/world/stuck/stuck_watch.h"
#include "sim/world/world.h"
#include "testing/unit/body.h"
#include "testing/unit/coverage.h"
#include "testing/unit/crash_places.h"
#include "testing/unit/refusal.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr off_t kMostErrors = off_t{16} << 20;

std::string PathOfThisLibrary() {
  Dl_info own = {};
  dladdr(reinterpret_cast<const void*>(&PathOfThisLibrary), &own);
  return own.dli_fname;
}

const std::string& RootOfCmapsim() {
  static const auto* const root = new std::string(RootOfFile(PathOfThisLibrary(), kTestHost));
  return *root;
}

std::unique_ptr<World> BeginWorld(const Plan& plan, bool forks, WorldWatcher* watcher) {
  std::optional<CorosyncSetup> corosync = SetupFromEnvironment();
  if (corosync) {
    corosync->AdmitCaller();
    corosync->UseTransport(plan.transport);
  }
  // Use a shorter horizon for a real corosync: it is never idle, so virtual time costs real time.
  const Nanos horizon_ns = corosync ? 2 * kHour : 30 * kDay;
  // Unlike a plan's steps, test code reads clocks while it works, so by default a call takes 1 ns.
  WorldSpec spec = {.entry = AdoptEntry{.call_ns = plan.clock_reading_ns.value_or(1)},
                    .variables = {"LC_ALL=C", "TZ=UTC"},
                    .corosync = std::move(corosync),
                    .bounds = {.until_ns = plan.horizon_ns > 0 ? plan.horizon_ns : horizon_ns,
                               .call_limit = 4 * kMostIdleCalls,
                               .cpu_limit_ns = forks ? 2 * kSecond : 0,
                               .idle_limit = kMostIdleCalls},
                    .recording = {.traces = true}};
  spec.watcher = watcher;
  auto world = World::Start(ChildHost::WithKeeper(WorldFiles().Below(RootOfCmapsim())), spec,
                            std::cref(plan));
  if (!world) RefuseTests(world.error());
  return std::move(*world);
}

// The programs that a body starts get their library from the world.
void PrepareEnvironment() {
  const char* const preload = std::getenv("LD_PRELOAD");
  const std::string libraries = preload == nullptr ? "" : preload;
  if (const size_t own = libraries.find(PathOfThisLibrary()); own != libraries.npos) {
    // Drop this library and what is listed before it, which is the test program's sanitizer.
    setenv("LD_PRELOAD", libraries.substr(own + PathOfThisLibrary().size()).c_str(), 1);
  }
}

off_t SizeOf(int fd) {
  struct stat status = {};
  return fstat(fd, &status) == 0 ? status.st_size : 0;
}

std::string ReadErrors(int fd) {
  std::string bytes(static_cast<size_t>(std::min(SizeOf(fd), kMostErrors)), '\0');
  const ssize_t size = pread(fd, bytes.data(), bytes.size(), 0);
  bytes.resize(size > 0 ? static_cast<size_t>(size) : 0);
  return bytes;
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
}

BodyEnd RunForked(Reports& reports, const BodyPlan& plan, void (*body)(void*), void* context) {
  const int errors = memfd_create("cmapsim-errors", MFD_CLOEXEC);
  if (errors < 0) RefuseTests(SystemError("no memory for its standard error").value());
  StuckWatch stuck(RootOfCmapsim() + "/" + std::string(kStackPrinter));
  const auto world = BeginWorld(plan.plan, /*forks=*/true, &stuck);
  PrepareCoverage();
  std::fflush(nullptr);  // otherwise both processes would write the buffered text
  const auto child = world->Fork([errors] {
    dup2(errors, STDERR_FILENO);
    close(errors);
    // Remove the test framework's crash handlers, which would run the next test in this child.
    for (const int crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS, SIGTRAP}) {
      std::signal(crash, SIG_DFL);
    }
    PrepareEnvironment();
  });
  if (!child) RefuseTests(child.error());
  if (*child == 0) {
    BeginCoverage();
    WatchAllocations();
    Body own(reports, plan, nullptr);
    own.Run(body, context);
    own.EndProcess(0);
  }
  BodyEnd end;
  const auto look = [&](std::string_view /*trace*/) {
    if (SizeOf(errors) > kMostErrors) world->StopForOutput();
    return true;
  };
  StoreRunResult(world->Run(look), reports, end);
  end.errors = ReadErrors(errors);
  close(errors);
  end.places = CrashPlaces(world->shared());
  end.stuck_threads = stuck.lines();
  return end;
}

void PrintGdbAdviceOnce() {
  static bool advised = false;
  if (!IsTraced("/proc/self") || std::exchange(advised, true)) return;
  std::fputs(
      "cmapsim: each system call of a test raises SIGSYS; in gdb, say: handle SIGSYS noprint\n",
      stderr);
}

BodyEnd RunWithoutFork(Reports& reports, const BodyPlan& plan, void (*body)(void*), void* context) {
  PrintGdbAdviceOnce();
  PrepareEnvironment();
  const auto world = BeginWorld(plan.plan, /*forks=*/false, nullptr);
  if (auto joined = world->Join(); !joined) RefuseTests("CMAPSIM_NO_FORK: " + joined.error());
  std::jmp_buf again;
  {
    // A body that loads a plan jumps back here. That skips its destructors, so its memory may leak.
    Body own(reports, plan, [&again] { std::longjmp(again, 1); });
    if (setjmp(again) == 0) own.Run(body, context);
  }
  BodyEnd end;
  StoreRunResult(world->Leave(), reports, end);
  return end;
}

}  // namespace

BodyEnd RunBody(void (*body)(void* context), void* context) {
  void* const memory = mmap(nullptr, kReportsSize, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED) RefuseTests(SystemError("no memory for its reports").value());
  Reports reports(memory);
  const auto run = std::getenv("CMAPSIM_NO_FORK") == nullptr ? &RunForked : &RunWithoutFork;
  BodyPlan plan;
  BodyEnd end = run(reports, plan, body, context);
  if (!reports.plan().empty()) {  // the body has asked for a plan, and has checked that it parses
    plan = {std::string(reports.plan()), ParsePlan(reports.plan(), "plan").value_or(Plan())};
    reports.Clear();
    end = run(reports, plan, body, context);
  }
  CollectCoverage();
  end.reports = reports.Read();
  end.notes = reports.ReadNotes();
  end.has_copy = reports.has_copy();
  munmap(memory, kReportsSize);
  return end;
}

}  // namespace unit
}  // namespace cmapsim
