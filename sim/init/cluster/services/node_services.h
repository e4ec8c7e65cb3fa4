// Starts and stops the services of one node (sim/plan/cluster/services.h), as systemd would.
//
//   services.Start();                      // its corosync is ready
//   services.GoOn();                       // at each tick
#pragma once

#include <sys/types.h>

#include <array>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "sim/init/cluster/services/units.h"
#include "sim/init/node.h"
#include "sim/plan/cluster/services.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace init {

class NodeServices {
 public:
  // Starts a command, and returns its process.
  using Runner = std::function<pid_t(Service)>;
  NodeServices(const ClusterPlan& plan, Node& node, Runner run)
      : plan_(plan), node_(node), run_(std::move(run)) {}

  // As `systemctl start` for all of them, which Start then carries out.
  void WantAll();
  // Those that are wanted and do not run.
  void Start();
  // After `systemctl stop`, none starts again by itself.
  void CancelRestarts();
  // StartSystemLog, unless the node has one.
  void StartLog(bool follows_controller);
  // Ends them and the plan's programs, one after the other.
  void BeginShutdown();
  void GoOn();
  void NoteChild(pid_t pid, int status);
  void NotePowerOff();

  // Each is true once.
  [[nodiscard]] bool TakeEndOfShutdown();
  // The unit of a service that has failed, and is now wanted again. Null: there is none.
  [[nodiscard]] const SystemdUnit* TakeRestart();

  [[nodiscard]] bool shuts_down() const { return stage_ != Stage::kUp; }
  // Whether one is still to start.
  [[nodiscard]] bool is_starting() const;

 private:
  // What a shutdown waits for.
  enum class Stage : uint8_t { kUp, kPacemaker, kPrograms, kSbd, kQdevice, kDown };

  struct State {
    pid_t process = 0;  // 0: it does not run
    bool is_wanted = false;
    Nanos restart_at = 0;
    Nanos counted_since = 0;  // `starts`
    int starts = 0;
  };

  [[nodiscard]] State& StateOf(Service service) { return states_.at(static_cast<size_t>(service)); }
  void StartOne(const SystemdUnit& unit);
  void AwaitSbd();
  // With the oldest first. Nothing: those of the plan's programs.
  [[nodiscard]] std::vector<pid_t> ProcessesOf(std::optional<Service> service) const;
  [[nodiscard]] std::optional<Service> ServiceOfStage() const;
  void EnterNextStage();

  const ClusterPlan& plan_;
  Node& node_;
  const Runner run_;
  std::array<State, kServices.size()> states_ = {};
  bool has_log_ = false;
  bool is_stopped_ = false;
  bool awaits_sbd_ = false;
  Nanos sbd_started_ = 0;
  Nanos sbd_timeout_ = 0;  // 0: its start has none
  Stage stage_ = Stage::kUp;
  Nanos stage_ends_ = 0;
};

}  // namespace init
}  // namespace cmapsim
