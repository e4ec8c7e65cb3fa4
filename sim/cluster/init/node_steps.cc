#include "sim/cluster/init/node_steps.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdlib>
#include <iterator>
#include <string_view>
#include <utility>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/calls/caller.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/command.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/plan/client_calls.h"
#include "sim/cluster/trace/corosync_log.h"
#include "sim/core/value.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/corosync/nodelist.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/simulated_nodes.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr std::string_view kIsOff = "the power is off";
constexpr std::string_view kNoDaemon = "corosync is not running";

}  // namespace

NodeSteps::NodeSteps(const ClusterScenario& scenario, Node& node, ProbeState& probe_state)
    : scenario_(scenario),
      planned_(scenario.plan.nodes[static_cast<size_t>(node.index())]),
      node_(node),
      state_(probe_state) {}

void NodeSteps::Take(const ClusterStep& step, int number) {
  const Nanos end = WorldTime() + step.duration;
  if (step.is_about_part()) return InjectIntoParts(step);
  if (is_reset_ && step.has(StepRow::kIsCommand)) {
    Note(index_, ev::Remark{"is powered off, so the step is skipped on this node"});
    return Note(index_, ev::Kill());
  }
  switch (step.verb) {
    case Verb::kKill:
      return Kill(step.loses_unsynced);
    case Verb::kKillCorosync:
      if (!runs()) return;
      next_start_.reset();
      stops_ = true;
      kill(node_.corosync().pid(), SIGKILL);
      return;
    case Verb::kKillProgram:
      return KillProgram(step.program - 1);
    case Verb::kStart:
      return Start(step);
    case Verb::kStop:
      return Stop();
    case Verb::kFreeze:
      node_.FreezeUntil(end);
      return Note(index_, ev::Held{end, true});
    case Verb::kPause:
      if (!runs()) return;
      if (paused_until_ == 0) node_.corosync().Apply(ServiceAction::kStop);
      paused_until_ = std::max(paused_until_, end);
      return Note(index_, ev::Held{end});
    case Verb::kClock:
      node_.machine().clock_ahead += step.jump;
      return;
    case Verb::kReload:
      reloaded_keys_.Expect();
      return Configure(step.sections);
    case Verb::kRejoin:
      if (!served_) return;
      if (step.by_cpg_leave && has_probe()) {
        state_.leaves = true;
        kill(probe_, kWake);
        return;
      }
      EndProbe();
      return StartProbe();
    case Verb::kJoin:
    case Verb::kLeave:
      if (!runs())
        return Note(index_,
                    ev::Remark{"is not running corosync, so the step is skipped on this node"});
      has_commands_ = true;
      return served_ ? group_members_.Take(step) : group_members_.Postpone(step);
    case Verb::kSay:
      state_.size = step.message_bytes;
      std::atomic_ref(state_.says) += step.messages;
      if (has_probe()) kill(probe_, kWake);
      return;
    case Verb::kRun:
      Run(step.command, Source::kStep, number, step.status >= 0 || !step.prints.empty());
      return;
    case Verb::kCall:
      return StartCaller(step, number);
    default:
      return;
  }
}

std::string_view NodeSteps::WhyNoEffect(const ClusterStep& step) const {
  const ClusterPlan& plan = scenario_.plan;
  switch (step.verb) {
    case Verb::kKill:
      // A kill affects even a node that is off: it cancels a pending boot, and with a CIB it stops
      // a `later` node from answering pings and fencing.
      return is_off() && StatusOfNode(index_).boots_at == 0 && (!has_power() || plan.cib.empty())
                 ? kIsOff
                 : "";
    case Verb::kReset:
      return is_off() && plan.boot == kNeverBoots ? kIsOff : "";
    case Verb::kRun:
    case Verb::kCall:
      return is_reset_ ? kIsOff : "";
    case Verb::kStart:
      return WhyNoStart();
    case Verb::kStop:
      return WhyNoStop();
    case Verb::kRemove:
      return Has(unlisted_, index_) ? "corosync was already removed" : "";
    case Verb::kFreeze:
      return node_.machine().frozen_until >= WorldTime() + step.duration
                 ? "a longer freeze is in progress"
                 : "";
    case Verb::kKillProgram:
      return due_programs_.contains(step.program - 1) || ProcessOfProgram(step.program - 1)
                 ? ""
                 : "the program is not running";
    default:
      return WhyNoEffectOnDaemon(step);
  }
}

std::string_view NodeSteps::WhyNoStart() const {
  if (planned_.member) {
    const bool has_all = !served_ || (killed_programs_.empty() && services_.has_all());
    return runs_on() && has_all ? "corosync is already running" : "";
  }
  for (int index = 0; index < std::ssize(planned_.programs); ++index) {
    if (!ProcessOfProgram(index)) return {};
  }
  return !is_off() && services_.has_all() ? "everything is already running" : "";
}

std::string_view NodeSteps::WhyNoStop() const {
  if (runs_on() || next_start_) return {};
  if (stops_ || services_.shuts_down()) return "corosync is already stopping";
  const bool stops_more =
      scenario_.plan.cib.empty() ? services_.is_starting() : services_.has_any();
  return stops_more ? "" : kNoDaemon;
}

std::string_view NodeSteps::WhyNoEffectOnDaemon(const ClusterStep& step) const {
  const bool needs_daemon =
      step.has(StepRow::kNeedsTalk) || step.has(StepRow::kKillsDaemon) || step.verb == Verb::kPause;
  if (!needs_daemon) return {};
  if (!runs()) return kNoDaemon;
  if (step.verb == Verb::kPause)
    return held_until() >= WorldTime() + step.duration ? "a longer pause or freeze is in progress"
                                                       : "";
  if (step.has(StepRow::kChangesGroup)) {
    const bool joins = step.verb == Verb::kJoin;
    if (joins != group_members_.HasJoined(step)) return {};
    return joins ? "the process is already in the group" : "the process is not in the group";
  }
  return step.has(StepRow::kNeedsTalk) && !served_ ? "corosync is not ready yet" : "";
}

bool NodeSteps::Runs(const PlannedResource& resource) const {
  return RunsResource(node_, resource.id);
}

void NodeSteps::InjectIntoParts(const ClusterStep& step) {
  const ClusterPlan& plan = scenario_.plan;
  for (size_t i = 0; i < plan.disks.size(); ++i) {
    const PartFault fault = FaultAfter(plan, TheCluster().steps_taken, plan.disks[i], {}, index_);
    DevicesAt(index_).disks.at(i) = {fault.fails, fault.hangs, fault.delay};
    TheDevices().has_bad_paths = true;
  }
  for (const PlannedResource& resource : plan.resources) {
    if (CrashesResource(plan, step, resource.id)) CrashResource(node_, resource.id);
  }
}

void NodeSteps::Stop() {
  next_start_.reset();
  services_.CancelRestarts();
  if (scenario_.plan.cib.empty()) return StopCorosync();
  if (!has_power() || stops_ || services_.shuts_down()) return;
  Note(index_, ev::Shutdown());
  services_.BeginShutdown();
}

void NodeSteps::StopCorosync() {
  if (!runs() || std::exchange(stops_, true)) return;
  Note(index_, ev::Stop());
  node_.corosync().Terminate();
}

void NodeSteps::AdvanceServices() {
  if (node_.machine().frozen_until > WorldTime()) return;
  services_.Advance();
  const bool is_coordinator = StatusOfNode(index_).is_coordinator;
  if (!std::exchange(was_coordinator_, is_coordinator) && is_coordinator &&
      std::getenv(kTicketsVariable) != nullptr)
    RunService(Service::kTickets, /*awaited=*/false);
  if (services_.TakeEndOfShutdown()) {
    StopCorosync();
    if (const auto step = runs() ? std::nullopt : std::exchange(next_start_, std::nullopt))
      Start(*step);
  }
  const SystemdUnit* const unit = services_.TakeRestart();
  if (unit == nullptr) return;
  if (unit->corosync == SystemdUnit::kIndependent) return services_.Start();
  if (unit->corosync == SystemdUnit::kRequiresIt)
    return StartWithWantedServices({.verb = Verb::kStart});
  Stop();
  Start({.verb = Verb::kStart});
}

void NodeSteps::StartCaller(const ClusterStep& step, int number) {
  has_commands_ = true;
  const pid_t pid = node_.Fork();
  if (pid == 0) BecomeCaller(index_, step.calls, number);
  if (ExpectsAnswers(step.calls)) awaited_.push_back(pid);
}

std::string NodeSteps::EditedConfiguration(const std::string& file,
                                           const std::string& sections) const {
  // `sections` refers to nodes by their position in the full nodelist, so restore that first.
  return WithUnlisted(WithSections(WithUnlisted(file, 0), sections), unlisted_);
}

void NodeSteps::Configure(const std::string& sections) {
  NoteEdits(sections);
  const std::string text = EditedConfiguration(node_.Configuration(), sections);
  node_.Configure(text);
  if (settings_) settings_ = ConfigurationFile(text).Keys();
}

void NodeSteps::NoteEdits(const std::string& sections) {
  if (!settings_) return;
  const std::string file = node_.Configuration();
  const auto before = *std::exchange(settings_, ConfigurationFile(file).Keys());
  std::map<std::string, std::string> edited;
  std::ranges::set_symmetric_difference(before, *settings_, std::inserter(edited, edited.end()));
  for (const auto& [key, value] : edited) {
    if (SectionOfSetting(key) == "quorum") {
      const auto next = ConfigurationFile(WithSections(file, sections)).Keys();
      Note(index_, ev::QuorumOption{std::string(NameOfSetting(key)),
                                    next.contains(key) ? next.at(key) : kRemovedValue});
    }
    Note(index_, ev::Effect{CommandEffect::kEditsSetting, 0, key});
  }
}

void NodeSteps::Unlist(NodeSet nodes) {
  has_old_nodelist_ = runs();
  if (!planned_.member || std::exchange(unlisted_, nodes) == nodes) return;
  if (runs()) reloaded_keys_.Expect();
  Configure({});
}

bool NodeSteps::NeedsReload() const {
  return has_old_nodelist_ && served_ && !stops_ && held_until() <= WorldTime();
}

void NodeSteps::Start(const ClusterStep& step) {
  services_.MarkAllWanted();
  StartWithWantedServices(step);
}

void NodeSteps::StartWithWantedServices(const ClusterStep& step) {
  node_.PowerOn();
  has_started_ = true;
  is_reset_ = StatusOfNode(index_).is_killed = false;
  if (!planned_.member) return StartPrograms();
  if (stops_ || services_.shuts_down()) {
    next_start_ = step;
    return;
  }
  if (served_) {
    services_.Start();
    due_programs_.merge(std::exchange(killed_programs_, {}));
    StartDuePrograms();
  }
  if (runs()) return;
  step.sections.empty() ? NoteEdits() : Configure(step.sections);
  if (Has(unlisted_, index_)) return;
  has_old_nodelist_ = false;
  std::array<int, 2> ends = {};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) _exit(1);
  if (log_ >= 0) close(log_);
  log_ = ends[0];
  fcntl(log_, F_SETFL, O_NONBLOCK);
  UpdateUnlistedRings();
  Note(index_, ev::Start());
  if (step.build >= 0) build_ = step.build;
  node_.StartCorosync(StartOfCorosync(ends[1]));
  close(ends[1]);
}

void NodeSteps::UpdateUnlistedRings() {
  if (node_.machine().addresses < 2) return;
  unlisted_rings_before_ = UnlistedRingsOf(index_);
  SetUnlistedRings(scenario_.plan, index_, RingsMissingIn(scenario_.plan, node_.Configuration()));
}

CorosyncStart NodeSteps::StartOfCorosync(int log) const {
  const auto build = static_cast<size_t>(build_);
  return {.daemon = scenario_.daemons[build],
          .libraries = scenario_.libraries[build],
          .log = log,
          .coverage_library = scenario_.coverage_library,
          .coverage_directory = scenario_.coverage_directory,
          .limits_memory = true};
}

void NodeSteps::StartProbe() {
  const ProbeState last = std::exchange(state_, {});
  state_.look = last.look;
  state_.device_calls = last.device_calls;
  sigset_t wake;
  sigset_t before;
  sigemptyset(&wake);
  sigaddset(&wake, kWake);
  sigprocmask(SIG_BLOCK, &wake, &before);
  probe_ = node_.Fork();
  if (probe_ == 0) RunProbe(index_, scenario_.plan.talk, state_);
  sigprocmask(SIG_SETMASK, &before, nullptr);
}

void NodeSteps::EndProbe() {
  if (!has_probe()) return;
  Backend().Kill(std::exchange(probe_, -1));
  state_.members = 0;
  Note(index_, ev::Blind());
}

void NodeSteps::StartPrograms() {
  services_.Start();
  killed_programs_.clear();
  for (int index = 0; index < std::ssize(scenario_.plan.ProgramsOf(index_)); ++index)
    due_programs_.insert(index);
  StartDuePrograms();
}

// Like a supervisor, starts no second copy: a program that outlived its corosync must end first.
void NodeSteps::StartDuePrograms() {
  std::erase_if(due_programs_, [this](int index) {
    if (ProcessOfProgram(index)) return false;
    services_.StartLog(/*follows_controller=*/false);
    Run(scenario_.plan.ProgramsOf(index_).at(static_cast<size_t>(index)), Source::kProgram, index,
        false);
    return true;
  });
}

std::optional<NodeProcess> NodeSteps::ProcessOfProgram(int index) const {
  const PlannedCommand command = {
      .exists = true, .source = static_cast<int>(Source::kProgram), .index = index};
  for (const NodeProcess& process : node_.Processes()) {
    if (process.command == command) return process;
  }
  return std::nullopt;
}

void NodeSteps::KillProgram(int index) {
  due_programs_.erase(index);
  // Loop, because a process may fork between two kills.
  while (const auto left = ProcessOfProgram(index)) {
    killed_programs_.insert(index);
    Note(index_, ev::Signal{Source::kProgram, index, SIGKILL, left->program.data()});
    Backend().Kill(left->pid);
  }
}

void NodeSteps::Kill(bool loses_unsynced) {
  Backend().Halt(index_);  // so that the node records no event after ev::Kill
  Note(index_, ev::Kill());
  StatusOfNode(index_).is_killed = planned_.member;
  StatusOfNode(index_).fed_at = 0;
  EndProbe();
  group_members_.EndAll();
  node_.PowerOff(loses_unsynced);
  services_.NotePowerOff();
  has_agents_ = has_agents_ && !loses_unsynced;
  phase_ = Phase::kNone;
  served_ = stops_ = false;
  next_start_.reset();
  paused_until_ = 0;
}

void NodeSteps::Reset() {
  Kill(/*loses_unsynced=*/false);
  is_reset_ = true;
}

void NodeSteps::Reload(int number) {
  has_old_nodelist_ = false;
  reloader_ = node_.Fork();
  if (reloader_ != 0) return;
  if (const cs_error_t result = CorosyncClient::Reload(); result != CS_OK) {
    Note(index_, ev::Refused{Source::kStep, number, CsErrorName(result)});
  }
  _exit(0);
}

void NodeSteps::PutBadFile(const std::string& sections) {
  good_file_ = node_.Configuration();
  has_read_bad_file_ = false;
  node_.Configure(EditedConfiguration(*good_file_, sections));
}

void NodeSteps::RestoreFile() {
  if (const auto file = std::exchange(good_file_, std::nullopt)) node_.Configure(*file);
}

void NodeSteps::SetKeys() {
  if (scenario_.plan.keys.empty()) return;
  awaited_.push_back(node_.Fork());
  if (awaited_.back() != 0) return;
  CorosyncClient client;
  if (!client.Load()) _exit(1);
  for (int number = 0; number < std::ssize(scenario_.plan.keys); ++number) {
    const PlannedKey& key = scenario_.plan.keys[static_cast<size_t>(number)];
    if (IsKeyOfDaemon(key.key)) Note(index_, ev::Effect{CommandEffect::kSetsKey, 0, key.key});
    const std::string result = client.CarryOut(Op::kSet, key.key, ParseValue(key.value));
    if (result == "CS_OK") continue;
    Note(index_, ev::Refused{Source::kKey, number, result});
  }
  client.Disconnect();
  _exit(0);
}

pid_t NodeSteps::Run(std::string_view command, Source source, int number, bool awaited) {
  has_commands_ = true;
  if (!std::exchange(has_agents_, true)) InstallAgents(scenario_.plan, node_);
  if (!settings_ && source != Source::kService)
    settings_ = ConfigurationFile(node_.Configuration()).Keys();
  if (source != Source::kStep) Note(index_, ev::Runs{source, number});
  const pid_t pid = node_.Fork();
  if (pid == 0) BecomeCommand(index_, std::string(command), source, number);
  if (awaited) awaited_.push_back(pid);
  return pid;
}

pid_t NodeSteps::RunService(Service service, bool awaited) {
  return Run(CommandOf(service).command, Source::kService, static_cast<int>(service), awaited);
}

void NodeSteps::Look(int look) {
  state_.look = look;
  state_.heard = 0;
  if (has_probe()) kill(probe_, kWake);
}

void NodeSteps::ReactToLogLine(const ev::Says& says) {
  if (says.meaning == LogMeaning::kNodeShutsDown && says.name == std::to_string(node_.machine().id))
    Note(index_, ev::Effect{CommandEffect::kEndsDaemon});
  has_read_bad_file_ |= says.meaning == LogMeaning::kReloads;
  if (good_file_) return;
  if (says.meaning == LogMeaning::kRefusesReload)
    SetUnlistedRings(scenario_.plan, index_, unlisted_rings_before_);
  if (says.meaning != LogMeaning::kReloads) return;
  UpdateUnlistedRings();
  has_old_nodelist_ = false;
  NoteEdits();
  if (runs()) reloaded_keys_.RecordReloaded(StartOfCorosync(-1));
}

void NodeSteps::ReadLog(const std::function<void(Phase)>& on_phase) {
  std::array<char, 16384> bytes;
  ssize_t size = -1;
  while (log_ >= 0 && (size = read(log_, bytes.data(), bytes.size())) > 0) {
    unread_.append(bytes.data(), static_cast<size_t>(size));
  }
  if (size == 0) close(std::exchange(log_, -1));
  for (size_t end = 0; (end = unread_.find('\n')) != unread_.npos; unread_.erase(0, end + 1)) {
    const std::string line = unread_.substr(0, end);
    Note(index_, ev::Log{line});
    const std::optional<ev::Says> says = MeaningOfLog(line);
    if (says) ReactToLogLine(*says);
    if (!says || says->phase == Phase::kNone || !runs()) continue;
    phase_ = says->phase;
    Note(index_, ev::Phase{phase_});
    on_phase(phase_);
    if (phase_ != Phase::kReady || std::exchange(served_, true)) continue;
    StartProbe();
    group_members_.TakePostponed();
    if (scenario_.device_poll != 0 && node_.Fork() == 0)
      BecomeDevice(scenario_.device_poll, state_.device_calls);
    if (const Nanos timeout = scenario_.plan.watchdog; timeout != 0) {
      has_commands_ = true;
      if (node_.Fork() == 0) BecomeWatchdogFeeder(index_, timeout);
    }
    StartPrograms();
  }
}

void NodeSteps::NoteChild(pid_t pid, int status) {
  services_.NoteChild(pid, status);
  std::erase(awaited_, pid);
  reloaded_keys_.NoteChild(pid);
  group_members_.NoteChild(pid);
  if (pid == reloader_) reloader_ = -1;
  if (served_ && !stops_ && !services_.shuts_down()) StartDuePrograms();
  if (pid != probe_) return;
  probe_ = -1;
  if (state_.leaves && served_) StartProbe();
}

void NodeSteps::NoteEndOfCorosync() {
  ReadLog({});
  EndProbe();
  group_members_.EndAll();
  Note(index_, ev::End{node_.corosync().status()});
  phase_ = Phase::kNone;
  served_ = stops_ = false;
  paused_until_ = 0;
  if (const auto step = std::exchange(next_start_, std::nullopt)) Start(*step);
}

void NodeSteps::Advance() {
  if (Backend().FollowMachine(index_) && paused_until_ != 0)
    node_.corosync().Apply(ServiceAction::kStop);
  if (paused_until_ == 0 || paused_until_ > WorldTime()) return;
  paused_until_ = 0;
  node_.corosync().Apply(ServiceAction::kContinue);
  if (held_until() > WorldTime()) Backend().Halt(index_);
}

void NodeSteps::RecordIfDaemonSpins() {
  // A busy daemon does not wait either, but unlike a spinning one it moves data every few calls.
  constexpr uint64_t kIdleCalls = 50;
  if (held_until() > WorldTime() || Spinning() < kClusterTick) spinning_ = 0;
  // Count a tick only if the daemon spun throughout. With --real-time, a daemon may also seem
  // busy because it has waited for a processor.
  if (held_until() > WorldTime() || Spinning(kIdleCalls) < std::max(kClusterTick, spinning_))
    return;
  spinning_ += kClusterTick;
  if (spinning_ != kSecond) return;
  const Spin spin = MayHaveWaitingClient() ? Spin::kClientWaits : Spin::kNoClient;
  NoteSpin(spinning_, spin);
}

void NodeSteps::NoteSpin(Nanos duration, Spin spin) const {
  if (const Thread* const thread = SpinningThread(index_, node_.corosync().pid(), 0))
    OfferStop(StopReason::kSpin, static_cast<int>(thread - UsedThreads().data()));
  Note(index_, ev::Spins{duration, spin});
}

void NodeSteps::OfferStopIfDaemonHangs() const {
  if (!runs() || held_until() > WorldTime()) return;
  for (const Thread* const thread : ThreadsOn(index_)) {
    const bool is_idle = thread->call == SYS_epoll_wait || thread->call == SYS_epoll_pwait;
    if (thread->number == node_.corosync().pid() && !is_idle && !thread->stopped &&
        thread->state == State::kWaits && thread->deadline > WorldTime() + kClusterTick) {
      OfferStop(StopReason::kHang, static_cast<int>(thread - UsedThreads().data()));
    }
  }
}

bool NodeSteps::MayHaveWaitingClient() const {
  const bool is_joining = scenario_.plan.talk != ProbeTraffic::kNone && !Has(state_.group, index_);
  return has_commands_ || reloader_ > 0 || state_.is_owed || state_.members == 0 || is_joining ||
         state_.answered != state_.look || state_.leaves || reloaded_keys_.is_reading() ||
         state_.device_calls;
}

Nanos NodeSteps::held_until() const {
  return std::max(paused_until_, node_.machine().frozen_until);
}

Nanos NodeSteps::Spinning(uint64_t idle_calls) const {
  return runs() ? Backend().Spinning(index_, node_.corosync().pid(), idle_calls) : 0;
}

bool NodeSteps::HasForeignDaemon() const {
  return !runs() && std::ranges::any_of(node_.Processes(), [](const NodeProcess& process) {
    return process.program.data() == std::string_view("corosync");
  });
}

}  // namespace init
}  // namespace cmapsim
