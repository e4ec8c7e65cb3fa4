#include "tools/commands/world/world_run.h"

#include <linux/futex.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include "conformance/targets/kill_cause.h"
#include "conformance/targets/memory_file.h"
#include "sim/core/real_machine.h"
#include "sim/kernel/shared/memory.h"
#include "sim/kernel/shared/record.h"
#include "tools/commands/runfiles.h"
#include "tools/commands/world/world_end.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr int kLookMs = 20;

void SetUp(World& world, const WorldStart& start) {
  world.logs = start.logs;
  world.traces = start.traces;
  world.lists_calls = start.lists_calls;
  world.plans_input = start.own_input;
  world.wants_keys = start.dump_keys;
  world.real_time = start.real_time;
  world.call_limit = start.bounds.call_limit;
  world.processor_limit = start.bounds.cpu_limit_ns;
  if (!start.is_client) world.random = start.plan.seed;  // a cluster has no gate
  world.output_limit = start.bounds.output_limit;
  world.has_program = start.is_client;
  world.idle_limit = start.idle_limit;
  world.memory_limit = start.memory_limit;
  world.of_program.counts_service = std::ranges::any_of(start.plan.faults, &StrikesCorosync);
  world.of_program.takes_notes = start.takes_notes;
}

IsolatedStart StartOf(const WorldStart& start, const std::string& kernel,
                      const std::string& first) {
  IsolatedStart isolated = {.program = kernel,
                            .arguments = KernelWords(first, {"cmapsim-first", start.program}),
                            .variables = start.variables};
  isolated.arguments.insert(isolated.arguments.end(), start.arguments.begin(),
                            start.arguments.end());
  isolated.descriptors = start.descriptors;
  if (start.output >= 0) isolated.descriptors.emplace_back(start.output, STDOUT_FILENO);
  if (start.errors >= 0) isolated.descriptors.emplace_back(start.errors, STDERR_FILENO);
  return isolated;
}

// All in which runs from one snapshot can differ.
ErrorOr<void> PutRun(const WorldStart& start, World& world) {
  const Plan& plan = start.plan;
  world.until = start.bounds.until_ns;
  world.of_program.runs_alone = start.runs_alone;
  world.of_program.call_cost = plan.clock_reading_ns.value_or(kMicrosecond);
  // Else the steps are the same, and the program may have made calls.
  if (world.plans++ == 0 || world.gate == Gate::kShut) {
    world.of_program.next_call = static_cast<int64_t>(plan.steps.size());
  }
  return PutPlan(plan, world);
}

SnapshotNews AwaitNews(SnapshotState& snapshot) {
  const timespec patience = {.tv_sec = 0, .tv_nsec = kLookMs * kMillisecond};
  syscall(SYS_futex, &snapshot.news, FUTEX_WAIT, SnapshotNews::kNone, &patience);
  return snapshot.news.exchange(SnapshotNews::kNone);
}

std::string WhyNotBegun(const World& world, const WorldStart& start) {
  if (world.exec_error != 0) {
    return "cannot start " + start.program + ": " + WhyNotExecuted(world.exec_error);
  }
  if (start.corosync != nullptr && start.is_client && world.program == 0 && !world.no_service) {
    return "corosync never got ready: it computes or makes calls without end";
  }
  if (!world.no_service) return {};
  return start.corosync == nullptr
             ? "the service did not start, and so the program did not"
             : "corosync was not ready, as said above, and so nothing else started";
}

}  // namespace

ErrorOr<std::unique_ptr<Worlds>> Worlds::Make(int job) {
  NoteOutOfMemoryKills();
  std::unique_ptr<Worlds> worlds(new Worlds);
  const auto kernel = FindPreload(kWorldKernel);
  if (!kernel) return Error(kernel.error());
  const auto first = FindPreload(kWorldFirstProcess);
  if (!first) return Error(first.error());
  auto folder = WorldFolder::Make(worlds->saved_files());
  if (!folder) return Error(folder.error());
  worlds->kernel_ = *kernel;
  worlds->first_ = *first;
  worlds->processor_ = ProcessorOf(job);
  worlds->folder_ = std::move(*folder);
  auto isolation = Isolation::Enter({.filters_calls = false});
  if (!isolation) return Error(isolation.error());
  worlds->isolation_ = std::move(*isolation);
  return worlds;
}

void Worlds::End() {
  snapshot_.reset();
  if (!std::exchange(lives_, false)) return;
  isolation_->Kill();
  IsolatedEnd end;
  static_cast<void>(isolation_->Ended(end, -1));
}

ErrorOr<void> Worlds::Begin(const WorldStart& start, SnapshotPlace place,
                            const std::string& function) {
  End();
  if (std::exchange(used_, true)) {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder_->path(), error)) {
      std::filesystem::remove_all(entry.path(), error);
    }
  }
  const auto library = FindPreload();
  if (!library) return Error(library.error());
  auto made = NewWorld::Make(folder_->path(), *library);
  if (!made) return Error(made.error());
  made_ = std::move(*made);
  log_ = std::make_unique<MemoryFile>("cmapsim-log");
  World& world = *(world_ = &made_->world());
  SetUp(world, start);
  world.has_namespaces = isolation_->namespaces() != NamespaceKind::kNone;
  world.processor = processor_ + 1;
  world.snapshot.place = place;
  world.snapshot.obstacle = Obstacle::kNeverThere;
  function.copy(world.snapshot.function.data(), world.snapshot.function.size() - 1);
  if (start.corosync != nullptr) {
    if (auto put = start.corosync->PutInto(world, folder_->path()); !put) return put;
  }
  if (auto put = PutRun(start, world); !put) return put;
  IsolatedStart isolated = StartOf(start, kernel_, first_);
  for (const auto& descriptor : made_->Descriptors(log_->fd(), saved_.fd())) {
    isolated.descriptors.push_back(descriptor);
  }
  if (const auto first = isolation_->Start(isolated); !first) return Error(first.error());
  lives_ = true;
  return {};
}

ErrorOr<WorldRun> Worlds::Run(const WorldStart& start) {
  if (auto begun = Begin(start); !begun) return Error(begun.error());
  auto run = Await(start);
  if (!run) return Error(run.error());
  return std::move(*run).value_or(WorldRun());
}

ErrorOr<std::optional<WorldRun>> Worlds::TakeSnapshot(const WorldStart& start, SnapshotPlace place,
                                                      const std::string& function) {
  if (auto begun = Begin(start, place, function); !begun) return Error(begun.error());
  auto run = Await(start);
  if (run && !*run) {
    snapshot_ = std::make_unique<WorldSnapshot>(*world_, folder_->path(),
                                                std::vector{start.output, start.errors});
  }
  return run;
}

ErrorOr<std::optional<WorldRun>> Worlds::RunFromSnapshot(const WorldStart& start) {
  if (!snapshot_->PutBack()) {
    End();
    return std::nullopt;
  }
  if (auto put = PutRun(start, *world_); !put) return Error(put.error());
  std::atomic<uint32_t>& go = world_->threads[static_cast<size_t>(world_->turn)].go;
  go = kHasTurn;
  syscall(SYS_futex, &go, FUTEX_WAKE, 1);
  return Await(start);
}

ErrorOr<std::optional<WorldRun>> Worlds::Await(const WorldStart& start) {
  World& world = *world_;
  const Nanos begin_ns = RealNow();
  IsolatedEnd end;
  bool late = false;
  auto news = SnapshotNews::kNone;
  while (lives_) {
    const bool tells = world.snapshot.place != SnapshotPlace::kNone && news == SnapshotNews::kNone;
    if (tells) news = AwaitNews(world.snapshot);
    if (news == SnapshotNews::kTaken) return std::nullopt;
    if (news == SnapshotNews::kBack) break;
    lives_ = !isolation_->Ended(end, tells ? 0 : kLookMs);
    late = late ||
           (start.bounds.real_limit_ns != 0 && RealNow() - begin_ns > start.bounds.real_limit_ns);
    late = late || (start.follows && !start.follows(TraceOf(world)));
    if (lives_ && (late || world.end.load() != WorldEnd::kNone)) isolation_->Kill();
  }
  if (!lives_) snapshot_.reset();
  if (end.execution_error != 0) {
    return Error("cannot start " + kernel_ + ": " + strerror(end.execution_error));
  }
  if (world.reason[0] != '\0') return Error(world.reason.data());
  const bool was_killed =
      end.lost || (WIFSIGNALED(end.status) && world.end == WorldEnd::kNone && !late);
  if ((world.lost_process || was_killed) && OutOfMemoryKills() > 0) {
    return Error("this machine is too small: a process was killed; " + CauseOfKill());
  }
  if (std::string why = WhyNotBegun(world, start); !why.empty()) return Error(std::move(why));
  const bool stopped = world.end.load() == WorldEnd::kNone && (late || end.lost || end.status != 0);
  if (stopped && !late) return Error("the first process of the world was killed from outside");
  auto run = ReadWorld(world, start, stopped ? "limit real-time" : "");
  if (!run) return Error(run.error());
  run->obstacle = world.snapshot.obstacle;
  if (start.logs) run->log = LogOf(world, *log_);
  return std::move(*run);
}

ErrorOr<WorldRun> RunInWorld(const WorldStart& start) {
  const auto worlds = Worlds::Make();
  if (!worlds) return Error(worlds.error());
  return (*worlds)->Run(start);
}

}  // namespace tools
}  // namespace cmapsim
