#include "sim/cluster/init/services/node_services.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <set>

#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/init/services/system_log.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace init {

void NodeServices::StartLog(bool follows_controller) {
  if (!std::exchange(has_log_, true)) StartSystemLog(node_, follows_controller);
}

void NodeServices::StartOne(const SystemdUnit& unit) {
  const Service service = unit.service;
  State& state = StateOf(service);
  if (!std::exchange(state.is_wanted, false) || state.process != 0) return;
  const Nanos now = WorldTime();
  if (state.starts == 0 || now > state.counted_since + unit.start_interval)
    state = {.counted_since = now};
  ++state.starts;
  StartLog(/*follows_controller=*/true);
  if (service == Service::kPacemaker && !(std::exchange(has_orphans_, false) && HasController()))
    NotePacemaker(node_.index(), /*runs=*/true);
  if (service == Service::kSbd) {
    const OnNode here(node_.index());
    unlink(kSbdHasStarted);
    const auto seconds = ParseNumber<uint32_t>(plan_.OfSbd(kSbdStartTimeout));
    sbd_timeout_ = seconds ? *seconds * kSecond : unit.start_timeout;
    // The start timeout applies only after the first step: a plan presumes a running cluster.
    if (TheCluster().steps_taken == 0) sbd_timeout_ = 0;
    sbd_started_ = now;
  }
  state.process = run_(service);
}

void NodeServices::MarkAllWanted() {
  is_stopped_ = false;
  for (const SystemdUnit& unit : kUnits) {
    StateOf(unit.service).is_wanted = HasService(plan_, node_.index(), unit.service);
    StateOf(unit.service).restart_at = 0;
  }
}

void NodeServices::Start() {
  if (shuts_down()) return;
  awaits_sbd_ = awaits_sbd_ || StateOf(Service::kSbd).is_wanted;
  for (const SystemdUnit& unit : kUnits) {
    if (unit.service != Service::kPacemaker || !awaits_sbd_) StartOne(unit);
  }
}

void NodeServices::CancelRestarts() {
  is_stopped_ = true;
  for (State& state : states_) state.restart_at = 0;
}

std::optional<Service> NodeServices::ServiceOfStage() const {
  if (stage_ == Stage::kPrograms) return std::nullopt;
  return stage_ == Stage::kPacemaker ? Service::kPacemaker
         : stage_ == Stage::kSbd     ? Service::kSbd
                                     : Service::kQdevice;
}

std::vector<pid_t> NodeServices::ProcessesOf(std::optional<Service> service,
                                             std::string_view name) const {
  std::set<pid_t> found;
  for (const auto& [pid, command, program] : node_.Processes()) {
    if (!command.exists || (!name.empty() && name != program.data())) continue;
    const auto source = static_cast<Source>(command.source);
    if (service ? source == Source::kService && static_cast<Service>(command.index) == *service
                : source == Source::kProgram) {
      found.insert(pid);
    }
  }
  return {found.begin(), found.end()};
}

bool NodeServices::HasController() const {
  // Linux truncates the name of a process to 15 characters.
  return !ProcessesOf(Service::kPacemaker, "pacemaker-contr").empty();
}

// pacemaker's unit has KillMode=process, and a restarted pacemakerd is younger than its children.
std::vector<pid_t> NodeServices::ProcessesOfStage() const {
  if (stage_ == Stage::kPacemaker) {
    std::vector<pid_t> main =
        ProcessesOf(Service::kPacemaker, CommandOf(Service::kPacemaker).program);
    if (!main.empty() || has_orphans_) return main;
  }
  return ProcessesOf(ServiceOfStage());
}

void NodeServices::EnterNextStage() {
  stage_ = static_cast<Stage>(static_cast<int>(stage_) + 1);
  if (stage_ == Stage::kDown) return;
  const std::optional<Service> service = ServiceOfStage();
  stage_ends_ = WorldTime() + (service ? UnitOf(*service).stop_timeout : kUsualUnitTimeout);
  for (const pid_t process : ProcessesOfStage()) {
    kill(process, SIGTERM);
    if (service) return;  // the daemon stops its own children
  }
}

void NodeServices::BeginShutdown() {
  awaits_sbd_ = false;
  EnterNextStage();
}

void NodeServices::AwaitSbd() {
  if (node_.HasFile(kSbdHasStarted)) {
    awaits_sbd_ = false;
    return StartOne(UnitOf(Service::kPacemaker));
  }
  if (sbd_timeout_ == 0 || WorldTime() < sbd_started_ + sbd_timeout_) return;
  awaits_sbd_ = false;
  Note(node_.index(), ev::SbdTimesOut{sbd_timeout_});
  for (const pid_t process : ProcessesOf(Service::kSbd)) kill(process, SIGTERM);
}

void NodeServices::Advance() {
  if (awaits_sbd_) AwaitSbd();
  if (has_orphans_ && !HasController()) {
    has_orphans_ = false;
    NotePacemaker(node_.index(), /*runs=*/false);
  }
  while (shuts_down() && stage_ != Stage::kDown) {
    const std::vector<pid_t> left = ProcessesOfStage();
    if (!left.empty() && WorldTime() < stage_ends_) return;
    if (const auto service = ServiceOfStage(); !service || UnitOf(*service).sends_sigkill) {
      for (const pid_t process : left) kill(process, SIGKILL);
    }
    EnterNextStage();
  }
}

void NodeServices::NoteChild(pid_t pid, int status) {
  for (const SystemdUnit& unit : kUnits) {
    State& state = StateOf(unit.service);
    if (pid != state.process) continue;
    state.process = 0;
    if (unit.service == Service::kPacemaker) {
      has_orphans_ = WEXITSTATUS(status) > kBySignal && HasController();
      if (!has_orphans_) NotePacemaker(node_.index(), /*runs=*/false);
    }
    if (unit.service == Service::kSbd) awaits_sbd_ = false;
    const Nanos at = WorldTime() + unit.restart_delay;
    const bool is_limited =
        state.starts >= unit.most_starts && at <= state.counted_since + unit.start_interval;
    if (!is_stopped_ && !shuts_down() && !is_limited && unit.RestartsAfter(WEXITSTATUS(status)))
      state.restart_at = at;
  }
}

void NodeServices::NotePowerOff() {
  if (std::exchange(has_orphans_, false) || StateOf(Service::kPacemaker).process != 0)
    NotePacemaker(node_.index(), /*runs=*/false);
  states_ = {};
  has_log_ = awaits_sbd_ = false;
  stage_ = Stage::kUp;
}

bool NodeServices::is_starting() const {
  return awaits_sbd_ ||
         std::ranges::any_of(states_, [](const State& state) { return state.restart_at != 0; });
}

bool NodeServices::has_all() const {
  return std::ranges::all_of(kUnits, [this](const SystemdUnit& unit) {
    const State& state = states_.at(static_cast<size_t>(unit.service));
    return state.process != 0 || state.is_wanted || !HasService(plan_, node_.index(), unit.service);
  });
}

bool NodeServices::has_any() const {
  return is_starting() || !ProcessesOf(std::nullopt).empty() ||
         std::ranges::any_of(kUnits, [this](const SystemdUnit& unit) {
           return !ProcessesOf(unit.service).empty();
         });
}

bool NodeServices::TakeEndOfShutdown() {
  if (stage_ != Stage::kDown) return false;
  stage_ = Stage::kUp;
  return true;
}

const SystemdUnit* NodeServices::TakeRestart() {
  for (const SystemdUnit& unit : kUnits) {
    State& state = StateOf(unit.service);
    if (state.restart_at == 0 || WorldTime() < state.restart_at) continue;
    state.restart_at = 0;
    state.is_wanted = true;
    if (unit.corosync != SystemdUnit::kIndependent)
      StateOf(Service::kSbd).is_wanted = HasService(plan_, node_.index(), Service::kSbd);
    return &unit;
  }
  return nullptr;
}

}  // namespace init
}  // namespace cmapsim
