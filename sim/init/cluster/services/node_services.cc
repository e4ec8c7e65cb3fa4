#include "sim/init/cluster/services/node_services.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <set>

#include "sim/init/cluster/services/system_log.h"

namespace cmapsim {
inline namespace init {
namespace {

// As in pacemaker.service, and systemd's default for other units.
constexpr int kMostRestarts = 5;
constexpr Nanos kStopOfPacemaker = 1800 * kSecond;
constexpr Nanos kStopOfOthers = 90 * kSecond;

}  // namespace

void NodeServices::StartLog(bool follows_controller) {
  if (!std::exchange(has_log_, true)) StartSystemLog(node_, follows_controller);
}

void NodeServices::StartOne(Service service) {
  if (!HasService(plan_, node_.index(), service) || ProcessOf(service) != 0) return;
  StartLog(/*follows_controller=*/true);
  if (service == Service::kPacemaker) NotePacemaker(node_.index(), /*runs=*/true);
  if (service == Service::kSbd) {
    const OnNode here(node_.index());
    unlink(kSbdHasStarted);
  }
  ProcessOf(service) = run_(service);
}

void NodeServices::Start() {
  if (shuts_down()) return;
  for (const Service service : {Service::kQnetd, Service::kQdevice, Service::kSbd})
    StartOne(service);
  awaits_sbd_ = HasService(plan_, node_.index(), Service::kSbd);
  if (!awaits_sbd_) StartOne(Service::kPacemaker);
}

std::vector<pid_t> NodeServices::ProcessesToEnd() const {
  const Service service = stage_ == Stage::kPacemaker ? Service::kPacemaker
                          : stage_ == Stage::kSbd     ? Service::kSbd
                                                      : Service::kQdevice;
  std::set<pid_t> found;
  for (const Thread* const thread : node_.Threads()) {
    const PlannedCommand& command = thread->command;
    if (!command.exists || thread->runs_init) continue;
    const auto source = static_cast<Source>(command.source);
    if (stage_ == Stage::kPrograms
            ? source == Source::kProgram
            : source == Source::kService && static_cast<Service>(command.index) == service) {
      found.insert(thread->process);
    }
  }
  return {found.begin(), found.end()};
}

void NodeServices::EnterNextStage() {
  stage_ = static_cast<Stage>(static_cast<int>(stage_) + 1);
  stage_ends_ = TheClock().now + (stage_ == Stage::kPacemaker ? kStopOfPacemaker : kStopOfOthers);
  if (stage_ == Stage::kDown) return;
  for (const pid_t process : ProcessesToEnd()) {
    kill(process, SIGTERM);
    if (stage_ != Stage::kPrograms) return;  // a daemon ends its children itself
  }
}

void NodeServices::BeginShutdown() {
  awaits_sbd_ = false;
  restart_at_ = 0;
  EnterNextStage();
}

void NodeServices::GoOn() {
  if (awaits_sbd_ && node_.HasFile(kSbdHasStarted)) {
    awaits_sbd_ = false;
    StartOne(Service::kPacemaker);
  }
  while (shuts_down() && stage_ != Stage::kDown) {
    const std::vector<pid_t> left = ProcessesToEnd();
    if (!left.empty() && TheClock().now < stage_ends_) return;
    for (const pid_t process : left) kill(process, SIGKILL);
    EnterNextStage();
  }
}

void NodeServices::NoteChild(pid_t pid, int status) {
  if (pid == ProcessOf(Service::kPacemaker)) {
    NotePacemaker(node_.index(), /*runs=*/false);
    const int code = WEXITSTATUS(status);
    if (code != 0 && code != kPacemakerStaysDown && !shuts_down() && restarts_++ < kMostRestarts) {
      restart_at_ = TheClock().now + kSecond;
    }
  }
  if (pid == ProcessOf(Service::kSbd)) awaits_sbd_ = false;
  std::ranges::replace(processes_, pid, 0);
}

void NodeServices::NotePowerOff() {
  if (ProcessOf(Service::kPacemaker) != 0) NotePacemaker(node_.index(), /*runs=*/false);
  processes_ = {};
  has_log_ = awaits_sbd_ = false;
  restart_at_ = restarts_ = 0;
  stage_ = Stage::kUp;
}

bool NodeServices::TakeEndOfShutdown() {
  if (stage_ != Stage::kDown) return false;
  stage_ = Stage::kUp;
  return true;
}

bool NodeServices::TakeRestart() {
  if (restart_at_ == 0 || TheClock().now < restart_at_) return false;
  restart_at_ = 0;
  return true;
}

}  // namespace init
}  // namespace cmapsim
