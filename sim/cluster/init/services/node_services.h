// Starts and stops the services of one node (sim/cluster/plan/services.h), as systemd would.
//
//   services.Start();                      // its corosync is ready
//   services.Advance();                    // at each tick
#pragma once

#include <sys/types.h>

#include <array>
#include <functional>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cluster/init/services/units.h"
#include "sim/cluster/plan/services.h"
#include "sim/cluster/trace/events.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class NodeServices {
 public:
  // Starts a command, and returns its process.
  using Runner = std::function<pid_t(Service)>;
  NodeServices(const ClusterPlan& plan, Node& node, Runner run)
      : plan_(plan), node_(node), run_(std::move(run)) {}

  // Marks all services of the node as wanted, like `systemctl start`. Start then starts them.
  void MarkAllWanted();
  // Starts the services that are wanted and do not run.
  void Start();
  // Like `systemctl stop`, keeps each service from restarting by itself.
  void CancelRestarts();
  // Calls StartSystemLog, unless the node's log already runs.
  void StartLog(bool follows_controller);
  // Stops the services and the plan's programs, in the order of Stage.
  void BeginShutdown();
  void Advance();
  void NoteChild(pid_t pid, int status);
  void NotePowerOff();

  // Returns true once for each shutdown that has ended.
  [[nodiscard]] bool TakeEndOfShutdown();
  // The unit of a service that has failed, and is now wanted again. Null: there is none.
  [[nodiscard]] const SystemdUnit* TakeRestart();

  [[nodiscard]] bool shuts_down() const { return stage_ != Stage::kUp; }
  // Whether MarkAllWanted and Start would find nothing to start.
  [[nodiscard]] bool has_all() const;
  // Whether a shutdown would find something to stop: a service, its restart, or a program.
  [[nodiscard]] bool has_any() const;
  // Whether a service still waits for sbd or for its restart.
  [[nodiscard]] bool is_starting() const;

 private:
  // What a shutdown waits for.
  enum class Stage : uint8_t { kUp, kPacemaker, kPrograms, kSbd, kQdevice, kDown };

  struct State {
    pid_t process = 0;  // 0: it does not run
    bool is_wanted = false;
    Nanos restart_at = 0;
    Nanos counted_since = 0;  // when the interval began in which `starts` are counted
    int starts = 0;
  };

  [[nodiscard]] State& StateOf(Service service) { return states_.at(static_cast<size_t>(service)); }
  void StartOne(const SystemdUnit& unit);
  void AwaitSbd();
  // The processes of a service, oldest first. Without a service, those of the plan's programs.
  // `name`: only those of this program.
  [[nodiscard]] std::vector<pid_t> ProcessesOf(std::optional<Service> service,
                                               std::string_view name = {}) const;
  [[nodiscard]] bool HasController() const;
  [[nodiscard]] std::optional<Service> ServiceOfStage() const;
  [[nodiscard]] std::vector<pid_t> ProcessesOfStage() const;
  void EnterNextStage();

  const ClusterPlan& plan_;
  Node& node_;
  const Runner run_;
  std::array<State, kServices.size()> states_ = {};
  bool has_log_ = false;
  bool is_stopped_ = false;
  bool has_orphans_ = false;  // pacemakerd was killed, and its next process adopts its children
  bool awaits_sbd_ = false;
  Nanos sbd_started_ = 0;
  Nanos sbd_timeout_ = 0;  // 0: sbd may take any time to start
  Stage stage_ = Stage::kUp;
  Nanos stage_ends_ = 0;
};

}  // namespace init
}  // namespace cmapsim
