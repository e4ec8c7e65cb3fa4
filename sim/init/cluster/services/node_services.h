// Starts and stops the services of one node (sim/plan/cluster/services.h), as systemd would.
//
//   services.Start();                      // its corosync is ready
//   services.GoOn();                       // at each tick
#pragma once

#include <sys/types.h>

#include <array>
#include <functional>
#include <utility>
#include <vector>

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

  // Those that do not run.
  void Start();
  // StartSystemLog, unless the node has one.
  void StartLog(bool follows_controller);
  // Ends them and the plan's programs, one after the other.
  void BeginShutdown();
  void GoOn();
  void NoteChild(pid_t pid, int status);
  void NotePowerOff();

  // Each is true once.
  [[nodiscard]] bool TakeEndOfShutdown();
  // pacemaker has failed, and is to start again. Its unit brings corosync with it.
  [[nodiscard]] bool TakeRestart();

  [[nodiscard]] bool shuts_down() const { return stage_ != Stage::kUp; }
  // Whether pacemaker is still to start.
  [[nodiscard]] bool is_starting() const { return restart_at_ != 0 || awaits_sbd_; }

 private:
  // What a shutdown waits for.
  enum class Stage : uint8_t { kUp, kPacemaker, kPrograms, kSbd, kQdevice, kDown };

  [[nodiscard]] pid_t& ProcessOf(Service service) {
    return processes_.at(static_cast<size_t>(service));
  }
  void StartOne(Service service);
  // Those of the present stage, with the oldest first.
  [[nodiscard]] std::vector<pid_t> ProcessesToEnd() const;
  void EnterNextStage();

  const ClusterPlan& plan_;
  Node& node_;
  const Runner run_;
  std::array<pid_t, kServices.size()> processes_ = {};  // 0: it does not run
  bool has_log_ = false;
  bool awaits_sbd_ = false;
  Nanos restart_at_ = 0;
  int restarts_ = 0;  // since the node has started
  Stage stage_ = Stage::kUp;
  Nanos stage_ends_ = 0;
};

}  // namespace init
}  // namespace cmapsim
