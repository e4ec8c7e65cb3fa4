#include "sim/init/cluster/nodes.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <utility>

#include "sim/core/value.h"
#include "sim/init/cluster/command.h"
#include "sim/init/cluster/recorder.h"
#include "sim/init/corosync_client.h"
#include "sim/init/program/corosync_service.h"
#include "sim/init/virtual_time.h"
#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr int kLeadersNode = kMostNodes;
constexpr std::string_view kRunFolder = "/run/";

Machine& MachineOf(int node) { return MachineAt(node); }

// All but the first process of the world and its service.
std::vector<const Thread*> ThreadsOn(int node) {
  std::vector<const Thread*> threads;
  for (const Thread& thread : TheScheduler().threads) {
    if (thread.state != State::kFree && thread.node == node && thread.process > kFirstNumber + 1) {
      threads.push_back(&thread);
    }
  }
  return threads;
}

// What a machine has in memory only.
void RemoveVolatileFiles() {
  namespace fs = std::filesystem;
  std::error_code error;
  std::vector<fs::path> files;
  for (const char* const folder : {"/run", "/dev/shm"}) {
    for (fs::recursive_directory_iterator at(folder, error), end; at != end; at.increment(error)) {
      if (!at->is_directory(error)) files.push_back(at->path());
    }
  }
  for (const fs::path& file : files) fs::remove(file, error);
}

}  // namespace

ClusterNode::ClusterNode(const ClusterScenario& scenario, int index, ProbeState& probe_state)
    : scenario_(scenario),
      planned_(scenario.plan.nodes[static_cast<size_t>(index)]),
      index_(index),
      state_(probe_state) {
  MoveTo(TheMemory(), index);
  configuration_ = open("/etc/corosync/corosync.conf", O_WRONLY | O_APPEND | O_CLOEXEC);
  run_folder_ = open("/run", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  MoveTo(TheMemory(), kLeadersNode);
}

pid_t ClusterNode::Fork() const {
  const pid_t pid = fork();
  // The leader moves it too: a step that follows at once must find it there.
  for (Thread& thread : TheScheduler().threads) {
    if (thread.state != State::kFree && thread.process == pid) thread.node = index_;
  }
  if (pid == 0) MoveTo(TheMemory(), index_);
  return pid;
}

void ClusterNode::Take(const ClusterStep& step, int number) {
  const Nanos end = TheClock().now + step.value;
  switch (step.verb) {
    case Verb::kKill:
      return Kill();
    case Verb::kStart:
      return Start(step);
    case Verb::kStop:
      next_start_.reset();
      if (!runs() || std::exchange(stops_, true)) return;
      Note(index_, EventKind::kStop);
      kill(daemon_, SIGTERM);
      return;
    case Verb::kFreeze:
      MachineOf(index_).frozen_until = std::max(MachineOf(index_).frozen_until, end);
      return Note(index_, EventKind::kHeld, {end});
    case Verb::kPause:
      if (!runs()) return;
      if (paused_until_ == 0) kill(daemon_, SIGSTOP);
      paused_until_ = std::max(paused_until_, end);
      return Note(index_, EventKind::kHeld, {end});
    case Verb::kClock:
      MachineOf(index_).clock_ahead += step.value;
      return;
    case Verb::kReload:
      return Configure(step.text);
    case Verb::kRejoin:
      if (!served_) return;
      EndProbe();
      return StartProbe();
    case Verb::kSay:
      state_.says += step.value;
      state_.size = step.size;
      if (has_probe()) kill(probe_, kWake);
      return;
    case Verb::kRun:
      return Run(step.text, Source::kStep, number, step.status >= 0 || !step.prints.empty());
    default:
      return;
  }
}

void ClusterNode::Configure(const std::string& sections) const {
  if (write(configuration_, sections.data(), sections.size()) < 0) _exit(1);
}

void ClusterNode::Start(const ClusterStep& step) {
  if (!planned_.member) return StartPrograms();
  if (stops_) next_start_ = step;
  if (runs()) return;
  Configure(step.text);
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) _exit(1);
  if (log_ >= 0) close(log_);
  log_ = ends[0];
  fcntl(log_, F_SETFL, O_NONBLOCK);
  Note(index_, EventKind::kStart);
  if (step.build >= 0) build_ = step.build;
  const auto build = static_cast<size_t>(build_);
  daemon_ = Fork();
  if (daemon_ == 0) {
    BecomeDaemon(scenario_.daemons[build].c_str(), scenario_.libraries[build].c_str(), ends[1]);
  }
  close(ends[1]);
}

void ClusterNode::StartProbe() {
  const int look = state_.look;
  state_ = {};
  state_.look = look;
  sigset_t wake;
  sigset_t before;
  sigemptyset(&wake);
  sigaddset(&wake, kWake);
  sigprocmask(SIG_BLOCK, &wake, &before);
  probe_ = Fork();
  if (probe_ == 0) RunProbe(index_, scenario_.plan.talk, state_);
  sigprocmask(SIG_SETMASK, &before, nullptr);
}

void ClusterNode::EndProbe() {
  if (!has_probe()) return;
  kill(std::exchange(probe_, -1), SIGKILL);
  state_.members = 0;
  Note(index_, EventKind::kBlind);
}

void ClusterNode::StartPrograms() {
  int number = 0;
  for (const std::string& program : scenario_.plan.ProgramsOf(index_)) {
    Run(program, Source::kProgram, number++, false);
  }
}

void ClusterNode::Kill() {
  Note(index_, EventKind::kKill);
  EndProbe();
  // A process may start another one between two signals.
  for (auto left = ThreadsOn(index_); !left.empty(); left = ThreadsOn(index_)) {
    kill(left.front()->process, SIGKILL);
  }
  daemon_ = -1;
  phase_ = Phase::kNone;
  served_ = stops_ = false;
  next_start_.reset();
  paused_until_ = MachineOf(index_).frozen_until = 0;
  MoveTo(TheMemory(), index_);
  RemoveVolatileFiles();
  MoveTo(TheMemory(), kLeadersNode);
}

void ClusterNode::Reload(int number) {
  if (Fork() != 0) return;
  if (const cs_error_t result = CorosyncClient::Reload(); result != CS_OK) {
    Note(index_, EventKind::kRefused, {static_cast<int>(Source::kStep), number},
         CsErrorName(result));
  }
  _exit(0);
}

void ClusterNode::SetKeys() {
  if (scenario_.plan.keys.empty()) return;
  awaited_.push_back(Fork());
  if (awaited_.back() != 0) return;
  CorosyncClient client;
  if (!client.Load()) _exit(1);
  for (int number = 0; number < std::ssize(scenario_.plan.keys); ++number) {
    const PlannedKey& key = scenario_.plan.keys[static_cast<size_t>(number)];
    Step step;
    step.op = Op::kSet;
    step.key = key.key;
    step.value = ParseValue(key.value);
    const std::string result = client.CarryOut(step);
    if (result == "CS_OK") continue;
    Note(index_, EventKind::kRefused, {static_cast<int>(Source::kKey), number}, result);
  }
  client.Disconnect();
  _exit(0);
}

void ClusterNode::Run(const std::string& command, Source source, int number, bool awaited) {
  if (source != Source::kStep) Note(index_, EventKind::kRuns, {static_cast<int>(source), number});
  if (const pid_t pid = Fork(); pid != 0) {
    if (awaited) awaited_.push_back(pid);
    return;
  }
  BecomeCommand(index_, command, source, number);
}

void ClusterNode::Look(int look) {
  state_.look = look;
  state_.heard = 0;
  if (has_probe()) kill(probe_, kWake);
}

void ClusterNode::ReadLog(const std::function<void(Phase)>& on_phase) {
  std::array<char, 16384> bytes;
  ssize_t size = -1;
  while (log_ >= 0 && (size = read(log_, bytes.data(), bytes.size())) > 0) {
    unread_.append(bytes.data(), static_cast<size_t>(size));
  }
  if (size == 0) close(std::exchange(log_, -1));
  for (size_t end = 0; (end = unread_.find('\n')) != unread_.npos; unread_.erase(0, end + 1)) {
    const std::string line = unread_.substr(0, end);
    Note(index_, EventKind::kLog, {}, line);
    const auto* const found = std::ranges::find_if(
        kPhaseLines, [&](std::string_view part) { return line.find(part) != line.npos; });
    if (found == kPhaseLines.end() || !runs()) continue;
    phase_ = static_cast<Phase>(found - kPhaseLines.begin());
    Note(index_, EventKind::kPhase, {static_cast<int>(phase_)});
    on_phase(phase_);
    if (phase_ != Phase::kReady || std::exchange(served_, true)) continue;
    StartProbe();
    StartPrograms();
  }
}

void ClusterNode::Ended(pid_t pid, int status) {
  std::erase(awaited_, pid);
  if (pid == probe_) probe_ = -1;
  if (pid != daemon_) return;
  daemon_ = -1;
  ReadLog({});
  EndProbe();
  Note(index_, EventKind::kEnd, {status});
  phase_ = Phase::kNone;
  served_ = stops_ = false;
  paused_until_ = 0;
  if (const auto step = std::exchange(next_start_, std::nullopt)) Start(*step);
}

void ClusterNode::GoOn() {
  if (paused_until_ == 0 || paused_until_ > TheClock().now) return;
  paused_until_ = 0;
  kill(daemon_, SIGCONT);
}

Nanos ClusterNode::held_until() const {
  return std::max(paused_until_, MachineOf(index_).frozen_until);
}

bool ClusterNode::HasFile(const std::string& path) const {
  return faccessat(run_folder_, path.c_str() + kRunFolder.size(), F_OK, 0) == 0;
}

Nanos ClusterNode::Spinning() const {
  Nanos longest = 0;
  for (const Thread* const thread : ThreadsOn(index_)) {
    const bool busy = thread->awaits == kNothing || (thread->awaits & kBusy) != 0;
    if (thread->process != daemon_ || thread->stopped || !busy) continue;
    longest = std::max(longest, TheClock().now - thread->waited);
  }
  return longest;
}

bool ClusterNode::HasForeignDaemon() const {
  return !runs() && std::ranges::any_of(ThreadsOn(index_), [](const Thread* thread) {
    return thread->program.data() == std::string_view("corosync");
  });
}

}  // namespace init
}  // namespace cmapsim
