// Takes the steps of a cluster's plan that concern one node, and records what its corosync logs.
//
//   NodeSteps node(scenario, nodes[2], probe_state);
//   node.Take(step);                       // kill, stop, start, freeze, ...
//   node.ReadLog(on_phase);                // when node.log() is readable
//   node.NoteChild(pid, status);           // for each child that has ended
#pragma once

#include <sys/types.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/init/probes/group_members.h"
#include "sim/cluster/init/probes/probe.h"
#include "sim/cluster/init/probes/reloaded_keys.h"
#include "sim/cluster/init/services/node_services.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/cluster/trace/events.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class NodeSteps {
 public:
  NodeSteps(const ClusterScenario& scenario, Node& node, ProbeState& probe_state);

  // `number`: the step's index in the plan.
  void Take(const ClusterStep& step, int number);
  // Why Take would change nothing, in words that "on NODE" can follow. Empty: it would, or it may.
  [[nodiscard]] std::string_view WhyNoEffect(const ClusterStep& step) const;
  // Asks this node's daemon to reload corosync.conf, which makes its whole membership reload.
  void Reload(int number);
  // For a step `bad_reload`: corosync.conf has these sections until RestoreFile.
  void PutBadFile(const std::string& sections);
  void RestoreFile();
  [[nodiscard]] bool has_read_bad_file() const { return has_read_bad_file_; }
  // Leaves `nodes` out of this node's corosync.conf. A node that is left out starts no corosync.
  void Unlist(NodeSet nodes);
  // Whether the daemon still has the old nodelist, and can be asked to reload now.
  [[nodiscard]] bool NeedsReload() const;
  void SetKeys();
  // `awaited`: the run does not end before the command does.
  pid_t Run(std::string_view command, Source source, int number, bool awaited);
  pid_t RunService(Service service, bool awaited);
  // Asks the probe what it sees at the end.
  void Look(int look);

  // Like the step `kill`, but a later command does not switch the node on again.
  void Reset();

  void ReadLog(const std::function<void(Phase)>& on_phase);
  void NoteChild(pid_t pid, int status);
  void NoteEndOfCorosync();
  // Ends a pause or a freeze that is over.
  void Advance();
  // At each tick: advances the start, shutdown and restarts of the node's services.
  void AdvanceServices();
  // At each tick: records a daemon that has not waited for a second.
  void RecordIfDaemonSpins();
  void NoteSpin(Nanos duration, Spin spin) const;
  // After the last look: if the daemon is blocked, offers the outside a stop to see where.
  void OfferStopIfDaemonHangs() const;

  [[nodiscard]] int log() const { return log_; }
  [[nodiscard]] const ProbeState& probe_state() const { return state_; }
  [[nodiscard]] ReloadedKeys& reloaded_keys() { return reloaded_keys_; }
  [[nodiscard]] bool runs() const { return node_.corosync().running(); }
  [[nodiscard]] bool has_power() const { return node_.has_power(); }
  // Whether it has lost its power, or is `later` and has not been used yet.
  [[nodiscard]] bool is_off() const {
    return !has_power() || (planned_.later && !has_started_ && !has_commands_);
  }
  // Whether its corosync runs, and has not been asked to end.
  [[nodiscard]] bool runs_on() const { return runs() && !stops_ && !services_.shuts_down(); }
  [[nodiscard]] bool Runs(const PlannedResource& resource) const;
  [[nodiscard]] const NodeServices& services() const { return services_; }
  [[nodiscard]] bool stops() const { return stops_; }
  [[nodiscard]] bool has_probe() const { return probe_ > 0; }
  [[nodiscard]] bool is_ready() const { return phase_ == Phase::kReady; }
  [[nodiscard]] bool has_awaited() const {
    return !awaited_.empty() || reloaded_keys_.is_reading();
  }
  [[nodiscard]] Nanos paused_until() const { return paused_until_; }
  [[nodiscard]] Nanos held_until() const;
  // How long a thread of the daemon has run without waiting. A thread counts only if its last
  // `idle_calls` calls moved no data.
  [[nodiscard]] Nanos Spinning(uint64_t idle_calls = 0) const;
  // Whether a command has started a corosync here, which is not the node's own.
  [[nodiscard]] bool HasForeignDaemon() const;

 private:
  [[nodiscard]] std::string_view WhyNoStart() const;
  [[nodiscard]] std::string_view WhyNoStop() const;
  [[nodiscard]] std::string_view WhyNoEffectOnDaemon(const ClusterStep& step) const;
  void Start(const ClusterStep& step);
  // Starts corosync and the programs, but unlike Start only the services that are already wanted.
  void StartWithWantedServices(const ClusterStep& step);
  void Stop();
  void StopCorosync();
  void InjectIntoParts(const ClusterStep& step);
  [[nodiscard]] CorosyncStart StartOfCorosync(int log) const;
  // Whether a client may be waiting for the daemon to take a request.
  [[nodiscard]] bool MayHaveWaitingClient() const;
  void StartProbe();
  void EndProbe();
  void StartPrograms();
  void StartDuePrograms();
  // Any process of the program with this index, or nothing if it does not run.
  [[nodiscard]] std::optional<NodeProcess> ProcessOfProgram(int index) const;
  void KillProgram(int index);
  void StartCaller(const ClusterStep& step, int number);
  void Kill(bool loses_unsynced);
  // The text of a corosync.conf with the present nodelist, and these sections at its end.
  [[nodiscard]] std::string EditedConfiguration(const std::string& file,
                                                const std::string& sections) const;
  // Writes the node's corosync.conf again, edited in that way.
  void Configure(const std::string& sections);
  // Records the settings that commands have changed in corosync.conf, to which a step is about to
  // add `sections`.
  void NoteEdits(const std::string& sections = {});
  void ReactToLogLine(const ev::Says& says);
  // Call this when the daemon reads corosync.conf.
  void UpdateUnlistedRings();

  const ClusterScenario& scenario_;
  const PlannedNode& planned_;
  Node& node_;
  const int index_ = node_.index();
  ProbeState& state_;
  ReloadedKeys reloaded_keys_{node_};
  GroupMembers group_members_{node_};
  NodeServices services_{scenario_.plan, node_,
                         [this](Service service) { return RunService(service, false); }};
  // The keys of corosync.conf when last read. Nothing: no command has run that could edit it.
  std::optional<std::map<std::string, std::string>> settings_;
  std::optional<std::string> good_file_;  // while a bad one is in its place
  bool has_read_bad_file_ = false;
  bool has_agents_ = false;
  bool has_started_ = false;
  bool is_reset_ = false;
  bool was_coordinator_ = false;  // at the last tick
  int build_ = planned_.build;
  NodeSet unlisted_ = 0;
  uint32_t unlisted_rings_before_ = 0;  // they hold again if the daemon refuses its last file
  int log_ = -1;
  std::string unread_;  // an incomplete last line of the log
  pid_t probe_ = -1;
  pid_t reloader_ = -1;
  bool has_old_nodelist_ = false;  // the daemon has not reloaded since the nodelist changed
  std::vector<pid_t> awaited_;
  std::set<int> killed_programs_;
  std::set<int> due_programs_;  // each starts when its earlier processes have ended
  Phase phase_ = Phase::kNone;
  bool served_ = false;  // the running daemon has been ready at least once
  bool stops_ = false;
  std::optional<ClusterStep> next_start_;  // a start that waits for a shutdown to end
  Nanos paused_until_ = 0;
  Nanos spinning_ = 0;         // how long the daemon has spun, in whole ticks
  bool has_commands_ = false;  // a command, or a client that the plan asks for, has run here
};

}  // namespace init
}  // namespace cmapsim
