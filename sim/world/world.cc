#include "sim/world/world.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <set>

#include "sim/core/machine/kill_cause.h"
#include "sim/core/real_machine.h"
#include "sim/world/checkpoint.h"
#include "sim/world/configure.h"
#include "sim/world/kernel/shared/record.h"
#include "sim/world/kernel_image.h"
#include "sim/world/memory/memory_limit.h"
#include "sim/world/read_result.h"
#include "sim/world/sandbox/processes.h"
#include "sim/world/snapshot.h"
#include "sim/world/spin_guard.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr int kLookMs = 20;

// What a world needs before it can notice a shortage itself (sim/world/kernel/shortage.h).
ErrorOr<void> CheckLimitsForWorld() {
  constexpr rlim_t kLeastDescriptors = 256;
  rlimit limit = {};
  if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < kLeastDescriptors) {
    return Error("insufficient system resources: the limit on open files is " +
                 std::to_string(limit.rlim_cur) + "; raise it with ulimit -n 1024");
  }
  if (getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur < kWorldSize) {
    return Error("insufficient system resources: the file size limit is " +
                 std::to_string(limit.rlim_cur / 1024) +
                 " KiB, which is too low for the sparse file that holds a world's memory; raise it "
                 "with ulimit -f 1048576");
  }
  return {};
}

SnapshotStage AwaitSnapshotStage(SnapshotState& snapshot, int most_ms) {
  const timespec patience = {.tv_sec = 0, .tv_nsec = most_ms * kMillisecond};
  syscall(SYS_futex, &snapshot.news, FUTEX_WAIT, SnapshotStage::kNone, &patience);
  return snapshot.news.exchange(SnapshotStage::kNone);
}

// Until a step or a delay of the plan is over, something is still to come.
Nanos LastPlannedTime(const Plan& plan) {
  Nanos planned_ns = 0;
  for (const Step& step : plan.steps) planned_ns = std::max(planned_ns, step.after_ns.value_or(0));
  for (const Fault& fault : plan.faults) {
    if (fault.kind != FaultKind::kHostClockJump) planned_ns = std::max(planned_ns, fault.delay_ns);
  }
  return planned_ns;
}

}  // namespace

World::World(std::shared_ptr<WorldHost> host, WorldSpec spec)
    : host_(std::move(host)), spec_(std::move(spec)) {}

World::~World() {
  End();
  if (memory_ != nullptr) munmap(memory_, kWorldSize);
  CloseDescriptors();
}

ErrorOr<std::unique_ptr<World>> World::Start(std::shared_ptr<WorldHost> host, const WorldSpec& spec,
                                             const WorldScenario& scenario) {
  NoteOutOfMemoryKills();
  const HostFacts& facts = host->facts();
  std::unique_ptr<World> world(new World(std::move(host), spec));
  const bool adopts = std::holds_alternative<AdoptEntry>(spec.entry);
  const auto load = [&](const auto& plan) { return world->Load(plan.get()); };
  const auto started =
      CheckLimitsForWorld()
          .and_then([&] { return adopts ? MapKernel(facts.files.kernel) : ErrorOr<void>(); })
          .and_then([&] { return world->host_->Prepare(HasInitialFiles(spec)); })
          .and_then([&] { return world->MakeMemory(); })
          .and_then([&] { return world->FillMemory(); })
          .and_then([&] { return std::visit(load, scenario); })
          .and_then([&] { return world->host_->Start(world->FirstProcess()); });
  if (!started) return Error(started.error());
  world->lives_ = true;
  return world;
}

ErrorOr<void> World::MakeMemory() {
  const std::string& preload = host_->facts().files.preload;
  preload_fd_ = MoveAboveWorldDescriptors(open(preload.c_str(), O_RDONLY | O_CLOEXEC));
  if (preload_fd_ < 0) return SystemError("opening " + preload);
  const int into = spec_.checkpoint.into;
  memory_fd_ = MoveAboveWorldDescriptors(into >= 0 ? fcntl(into, F_DUPFD_CLOEXEC, 0)
                                                   : memfd_create("cmapsim-world", MFD_CLOEXEC));
  void* const memory =
      memory_fd_ < 0 || ftruncate(memory_fd_, 0) != 0 || ftruncate(memory_fd_, kWorldSize) != 0
          ? MAP_FAILED
          : mmap(nullptr, kWorldSize, PROT_READ | PROT_WRITE, MAP_SHARED, memory_fd_, 0);
  if (memory == MAP_FAILED) {
    return Error(SystemError("cannot allocate memory for a world").value() +
                 "; free some memory, or raise ulimit -v");
  }
  memory_ = static_cast<WorldMemory*>(memory);
  if (spec_.recording.logs) log_ = std::make_unique<MemoryFile>("cmapsim-log");
  return {};
}

ErrorOr<void> World::FillMemory() {
  const CheckpointSpec& checkpoint = spec_.checkpoint;
  auto filled = checkpoint.from >= 0 ? LoadCheckpoint(checkpoint.from, host_->facts(), *memory_)
                                     : Configure(spec_, host_->facts(), *memory_);
  memory_->checkpoint.wanted = checkpoint.into >= 0 ? checkpoint.place + 1 : 0;
  // Replace the requested stops, since a checkpoint brings those of the run that saved it.
  Watch(spec_.watcher);
  return filled;
}

void World::Watch(WorldWatcher* watcher) {
  spec_.watcher = watcher;
  memory_->stops.request = watcher == nullptr ? StopRequest() : watcher->Request();
  stops_seen_ = memory_->stops.count;
}

// Writes the plan and its bounds, which is all that differs between the runs from one snapshot.
ErrorOr<void> World::Load(const Plan& plan) {
  WorldMemory& memory = *memory_;
  memory.scheduler.until = spec_.bounds.until_ns;
  memory.program.call_cost = plan.clock_reading_ns.value_or(kMicrosecond);
  if (const auto* const adopt = std::get_if<AdoptEntry>(&spec_.entry)) {
    const Nanos planned_ns = LastPlannedTime(plan);
    memory.scheduler.until = std::min(spec_.bounds.until_ns, kNever - planned_ns) + planned_ns;
    memory.scheduler.random = plan.seed;
    memory.program.call_cost = adopt->call_ns;
  } else if (spec_.corosync && std::ranges::any_of(plan.faults, &HitsCorosync)) {
    memory.config.counted_service = spec_.corosync->build.daemon;
  }
  // The trace numbers the program's calls after the plan's steps. Keep the count if the snapshot
  // was taken past the gate: its steps are the same, and the program may have made calls.
  const Gate gate = memory.scheduler.gate;
  if (memory.scenario.plans++ == 0 || gate == Gate::kShut || gate == Gate::kDeferred) {
    memory.program.next_call = static_cast<int64_t>(plan.steps.size());
  }
  return PutPlan(plan, memory);
}

ErrorOr<void> World::Load(const EncodedScenario& scenario) {
  if (!memory_->checkpoint.restores) SeedWorld(scenario.start_seed, *memory_);
  return PutScenario(scenario.bytes, scenario.seed, *memory_);
}

// Without a log, the preloaded library's descriptor takes kLogFd, so that no program gets it.
std::vector<std::pair<int, int>> World::Descriptors() const {
  return {{memory_fd_, kMemoryFd},
          {log_ ? log_->fd() : preload_fd_, kLogFd},
          {preload_fd_, kPreloadFd}};
}

// sim/cluster/init/main.cc has these words.
IsolatedStart World::FirstProcess() const {
  const WorldFiles& files = host_->facts().files;
  const auto* const own = std::get_if<OwnInitEntry>(&spec_.entry);
  const std::string& init = own != nullptr ? own->words.front() : files.init;
  IsolatedStart first = {
      files.kernel, {"cmapsim-world", init, init}, spec_.variables, spec_.descriptors};
  const auto add = [&](const std::vector<std::string>& words) {
    first.arguments.insert(first.arguments.end(), words.begin(), words.end());
  };
  if (own != nullptr) {
    add(own->words);
  } else if (const auto* const exec = std::get_if<ExecEntry>(&spec_.entry)) {
    add({"cmapsim-first", exec->program});
    add(exec->arguments);
  } else if (const auto* const cluster = std::get_if<ClusterEntry>(&spec_.entry)) {
    add({"cmapsim-cluster"});
    if (cluster->is_real) first = {init, {"cmapsim-real-cluster"}, spec_.variables};
  } else {
    add({"cmapsim-first"});
  }
  if (spec_.output >= 0) first.descriptors.emplace_back(spec_.output, STDOUT_FILENO);
  if (spec_.errors >= 0) first.descriptors.emplace_back(spec_.errors, STDERR_FILENO);
  for (const auto& descriptor : Descriptors()) first.descriptors.push_back(descriptor);
  if (spec_.checkpoint.from >= 0)
    first.descriptors.emplace_back(spec_.checkpoint.from, kCheckpointFd);
  return first;
}

void World::CloseDescriptors() {
  if (memory_fd_ >= 0) close(std::exchange(memory_fd_, -1));
  if (preload_fd_ >= 0) close(std::exchange(preload_fd_, -1));
}

void World::End() {
  snapshot_.reset();
  if (!std::exchange(lives_, false)) return;
  host_->Kill();
  IsolatedEnd end;
  static_cast<void>(host_->Ended(end, -1));
}

ErrorOr<RunResult> World::Run(const Follower& follows) {
  WorldMemory& memory = *memory_;
  const Nanos begin_ns = RealNow();
  const Nanos limit_ns = memory.stops.request.is_for_debugger ? 0 : spec_.bounds.real_limit_ns;
  std::optional<SpinGuard> guard;
  if (std::holds_alternative<OwnInitEntry>(spec_.entry))
    guard.emplace(memory.scheduler, spec_.bounds.cpu_limit_ns);
  IsolatedEnd end;
  bool late = false;
  for (auto news = SnapshotStage::kNone; lives_;) {
    const bool tells = spec_.snapshot.place != SnapshotPoint::kNone && news == SnapshotStage::kNone;
    if (tells) news = AwaitSnapshotStage(memory.snapshot, spec_.watcher == nullptr ? kLookMs : 0);
    if (news == SnapshotStage::kBack) break;
    if (news == SnapshotStage::kTaken) {
      snapshot_ = std::make_unique<WorldSnapshot>(memory, host_->facts().directory,
                                                  std::vector{spec_.output, spec_.errors});
      RunResult result;
      result.paused = true;
      return result;
    }
    const bool has_waited = spec_.watcher != nullptr && HandleWorldStop();
    lives_ = !host_->Ended(end, tells || has_waited ? 0 : kLookMs);
    late = late || (lives_ && spec_.watcher != nullptr && !spec_.watcher->GoesOn(MomentOf(memory)));
    late = late || (limit_ns != 0 && RealNow() - begin_ns > limit_ns) ||
           (follows && !memory.checkpoint.restores && !follows(TraceOf(memory))) ||
           (lives_ && guard && !guard->Check()) || (lives_ && UsesTooMuchMemory());
    if (lives_ && (late || memory.end.how != WorldEnd::kNone || HasLostChild())) host_->Kill();
  }
  if (!lives_) snapshot_.reset();
  return Conclude(end, late);
}

// Passes a stop of the world to the watcher. Returns whether it has handled or awaited a stop.
bool World::HandleWorldStop() {
  StopState& stops = memory_->stops;
  // Stops are frequent with kExit or in runs from a snapshot, so wait for them here. Other stops
  // are rare and can wait for the next poll. But one may begin a burst, so after any stop also wait
  // here in the next `quick_looks_` calls.
  const bool waits = stops.request.Has(StopReason::kExit) || snapshot_ || quick_looks_ > 0;
  quick_looks_ = std::max(quick_looks_ - 1, 0);
  const timespec patience = {.tv_sec = 0, .tv_nsec = kMillisecond};
  if (waits) syscall(SYS_futex, &stops.count, FUTEX_WAIT, stops_seen_, &patience);
  if (stops.count == stops_seen_) return waits;
  quick_looks_ = kLookMs;
  stops_seen_ = stops.count;
  WorldStop stop(*memory_, memory_fd_, host_->facts().files);
  spec_.watcher->OnStop(stop);
  stop.End();
  return true;
}

// Whether the child has ended before it came into the world.
bool World::HasLostChild() {
  if (child_ < 0 || memory_->adopted.pid != 0) return false;
  siginfo_t ended = {};
  waitid(P_PID, static_cast<id_t>(child_), &ended, WEXITED | WNOHANG | WNOWAIT);
  if (ended.si_pid == 0 || memory_->adopted.pid != 0) return false;
  return memory_->adopted.ended = true;
}

bool World::UsesTooMuchMemory() {
  if (!memory_guard_.IsDue()) return false;
  std::vector<pid_t> roots = {host_->root_process()};
  std::set<pid_t> program;
  const SchedulerState& scheduler = memory_->scheduler;
  for (int i = 0; i < scheduler.top && !std::holds_alternative<ClusterEntry>(spec_.entry); ++i) {
    // A child of vfork(2) shows its parent's memory, which must not be counted twice.
    const Thread& thread = scheduler.threads[static_cast<size_t>(i)];
    if (thread.state != State::kFree && thread.of_program && !thread.borrows && thread.pid > 0)
      program.insert(thread.pid);
  }
  // An adopted process and its children do not descend from the first process.
  if (child_ > 0) roots.insert(roots.end(), program.begin(), program.end());
  memory_excess_ = memory_guard_.Check(roots, program);
  return memory_excess_.has_value();
}

std::string World::WhyNotBegun() const {
  const InitState& init = memory_->init;
  const auto* const exec = std::get_if<ExecEntry>(&spec_.entry);
  if (exec != nullptr && init.exec_error != 0) {
    return "cannot start " + exec->program + ": " + WhyNotExecuted(init.exec_error);
  }
  if (!init.no_service) {
    const bool never_began = exec != nullptr && spec_.corosync && init.program == 0;
    return never_began ? "corosync never became ready, because it is stuck in a busy loop" : "";
  }
  if (exec == nullptr) return "the service failed to start; see its message on standard error";
  return spec_.corosync ? "corosync did not become ready (see above), so nothing else was started"
                        : "the service failed to start, so the program was not run";
}

RunResult World::ResultAtCheckpoint() {
  const CheckpointState& state = memory_->checkpoint;
  const auto saved = state.saved ? FinishCheckpoint(host_->facts().directory, *memory_, memory_fd_)
                     : state.obstacle.empty() ? Error("a process exited")
                                              : Error(state.obstacle.c_str());
  RunResult result;
  result.saved = saved.has_value();
  if (!saved) result.checkpoint_obstacle = saved.error();
  return result;
}

ErrorOr<RunResult> World::Conclude(const IsolatedEnd& end, bool late) {
  const WorldMemory& memory = *memory_;
  const HostFacts& host = host_->facts();
  int status = memory.adopted.expected ? 0 : memory.init.status;
  if (child_ > 0) {
    kill(child_, SIGKILL);
    TEMP_FAILURE_RETRY(waitpid(child_, &status, 0));
    child_ = -1;
  }
  if (end.execution_error != 0) {
    return Error("cannot start " + host.files.kernel + ": " + std::strerror(end.execution_error));
  }
  if (memory.end.how == WorldEnd::kCheckpoint || memory.checkpoint.restores)
    return ResultAtCheckpoint();
  if (memory.end.reason[0] != '\0') return Error(memory.end.reason.data());
  if (memory_excess_ && !memory_excess_->is_program)
    return Error(ExplainMemoryLimit(memory_excess_->name, memory_guard_.limit()));
  const bool by_itself = memory.end.how == WorldEnd::kNone;
  if (std::holds_alternative<OwnInitEntry>(spec_.entry)) {
    const std::string advice = "; use --real-time";
    if (late) return Error("the library entered a busy loop while it was being loaded" + advice);
    if (!by_itself) return Error(WhyEnded(memory) + advice);
    RunResult result;
    result.status = end.status;
    return result;
  }
  const bool was_killed = end.lost || (WIFSIGNALED(end.status) && by_itself && !late);
  if ((memory.scheduler.lost_process || was_killed) && OutOfMemoryKills() > 0) {
    return Error("insufficient system resources: a process was killed; " + CauseOfKill());
  }
  if (std::string why = WhyNotBegun(); !why.empty()) return Error(std::move(why));
  const bool stopped = by_itself && (late || end.lost || end.status != 0);
  if (stopped && !late)
    return Error("the first process in the world was killed from outside the simulation");
  const char* const limit = memory_excess_ ? "limit memory" : stopped ? "limit real-time" : "";
  auto result = ReadResult(memory, spec_, status, limit, host.name_of_call);
  if (result && log_) result->log = LogOf(memory, log_->Read(), host.name_of_call);
  return result;
}

void World::StopForOutput() { memory_->end.how = WorldEnd::kOutput; }

const SharedState& World::shared() const { return SharedOf(*memory_); }

ErrorOr<bool> World::Restore(const Plan& plan, const std::string& earlier, WorldWatcher* watcher) {
  if (!snapshot_->PutBack(earlier)) {
    End();
    return false;
  }
  spec_.bounds.until_ns = plan.horizon_ns;
  if (auto loaded = Load(plan); !loaded) return Error(loaded.error());
  Watch(watcher);
  SchedulerState& scheduler = memory_->scheduler;
  std::atomic<uint32_t>& go = scheduler.threads[static_cast<size_t>(scheduler.running)].go;
  go = kHasTurn;
  syscall(SYS_futex, &go, FUTEX_WAKE, 1);
  return true;
}

ErrorOr<void> World::Enter() {
  for (const auto& [fd, number] : Descriptors()) dup2(fd, number);
  CloseDescriptors();
  const long result = CallKernelForAdoption(Visit::kBegins);
  if (result == 0) return {};
  memory_->end.detail = static_cast<int>(-result);
  memory_->end.how = WorldEnd::kRefused;
  return Conclude({}, /*late=*/false).map([](const RunResult&) {});
}

ErrorOr<pid_t> World::Fork(const std::function<void()>& prepare) {
  const pid_t child = fork();
  if (child < 0) return SystemError("fork");
  if (child > 0) return child_ = child;
  if (spec_.files.changes != FileSpec::kMachine) umask(kWorldUmask);
  prepare();
  host_->Release();
  lives_ = false;  // the parent, not this child, ends the world's processes
  setpgid(0, 0);   // signals to its group reach nobody outside
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (!Enter()) _exit(1);
  return 0;
}

ErrorOr<void> World::Join() {
  constexpr int kDispatch = 59;  // PR_SET_SYSCALL_USER_DISPATCH; unlike seccomp, it can be undone
  if (prctl(kDispatch, 0, 0, 0, 0) != 0) {
    return Error(
        "the kernel does not support syscall user dispatch; Linux 5.11 or later is required");
  }
  return Enter();
}

ErrorOr<RunResult> World::Leave() {
  memory_->end.closed_at = memory_->clock.now;
  static_cast<void>(CallKernelForAdoption(Visit::kEnds));
  for (int fd = kFirstOwnFd; fd <= kMemoryFd; ++fd) close(fd);
  return Conclude({}, /*late=*/false);
}

}  // namespace world
}  // namespace cmapsim
