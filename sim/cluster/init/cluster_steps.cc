#include "sim/cluster/init/cluster_steps.h"

#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <deque>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/links.h"
#include "sim/cluster/init/node_steps.h"
#include "sim/cluster/init/power_control.h"
#include "sim/cluster/init/probes/daemon_size.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/init/step_effects.h"
#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/cluster/plan/part_faults.h"
#include "sim/world/init/corosync_library.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace init {
namespace {

// How often unsynced data reaches a node's disk, after Linux's dirty_expire_centisecs.
constexpr Nanos kWriteBack = 30 * kSecond;
// More datagrams per node and second are a storm. A busy cluster sends a tenth as many.
constexpr uint64_t kStorm = 20'000;
// How long power and resources must stay unchanged to be at rest. Both outlast the `dampen` of
// attributes; the second also the time that sbd and a quorum device take to notice a failure.
constexpr Nanos kQuietAtStart = 6 * kSecond;
constexpr Nanos kQuietAtEnd = 12 * kSecond;
// The nodes in `first` start this much earlier, and report it as processor time, by which pacemaker
// elects its DC.
constexpr Nanos kHeadStart = 100 * kMillisecond;
// A longer start is recorded as NotIdle. pacemaker is usually idle after 35 s.
constexpr Nanos kLongStart = 120 * kSecond;
// The longest wait for rest: pacemaker tries to fence ten times, each for a minute by default.
constexpr Nanos kLongestUnrest = 15 * 60 * kSecond;

void RecordEndOfRun() {
  Backend().Tick();
  TheEnd().closed_at = WorldTime();
}

class ClusterSteps {
 public:
  ClusterSteps(ClusterScenario scenario, ProbeState* probe_states)
      : scenario_(std::move(scenario)), plan_(scenario_.plan), timing_(scenario_.timing) {
    for (Node& node : machines_) nodes_.emplace_back(scenario_, node, probe_states[node.index()]);
  }

  void Run() {
    for (Node& node : machines_) node.machine().clock_ahead = plan_.clock_offset;
    PutFiles();
    MakeCertificatesAndDisks();
    if (!FormCluster()) {
      Note(kNoNode, ev::Unformed());
      return SwitchOff();
    }
    if (!plan_.cib.empty()) AwaitRest(kQuietAtStart);
    if (std::getenv(kFailCountsVariable) != nullptr && RunningNodes() != 0) {
      At(std::countr_zero(RunningNodes())).RunService(Service::kFailCounts, /*awaited=*/true);
      AwaitCommands();
      noticed_by_ = WorldTime();
      AwaitRest(kQuietAtStart);
    }
    formed_ = WorldTime();
    Note(kNoNode, ev::Formed());
    TheScheduler().preemptions = static_cast<uint32_t>(plan_.turns);
    if (plan_.rest_after_forming() >= kClusterTick) {
      PassTimeUntil(next_tick_);
      ReachCheckpoint(0);
    }
    if (TheScenario().seed >= kFormingSeeds) SeedWorld(TheScenario().seed, TheMemory());
    for (int i = 0; i < std::ssize(plan_.steps); ++i) {
      AwaitStepTrigger(StepAt(i), i);
      ReachCheckpoint(i + 1);
      TakeStep(StepAt(i), i);
    }
    PassTimeUntil(formed_ + plan_.until);
    for (const NodeSteps& node : nodes_) {
      Await([&] { return node.held_until() <= WorldTime(); }, node.held_until());
    }
    RecordEndState();
    effects_.Finish();
    for (size_t i = 0; i < plan_.once.size(); ++i) {
      if (!has_existed_[i])
        Note(kNoNode, ev::NoEffect{-1, false,
                                   "the file " + plan_.once[i] +
                                       " is listed in `once`, but was never seen on any node"});
    }
    SwitchOff();
  }

 private:
  NodeSteps& At(int node) { return nodes_[static_cast<size_t>(node)]; }
  const ClusterStep& StepAt(int number) { return plan_.steps[static_cast<size_t>(number)]; }

  // A world restored from this checkpoint has another plan with the same beginning, so the rest of
  // the plan is read again (conformance/cluster/run/common_start.h).
  void ReachCheckpoint(int place) {
    if (TheCheckpoint().wanted != place + 1) return;
    CallKernel(kTakeCheckpoint);
    ClusterPlan other = DecodeScenario(ScenarioOf(TheMemory())).plan;
    ClusterPlan& own = scenario_.plan;
    own.steps = std::move(other.steps);
    own.oracles = std::move(other.oracles);
    own.until = other.until;
  }

  void PutFiles() {
    for (const Node& node : machines_) {
      for (const auto* files :
           {&plan_.files, &plan_.nodes[static_cast<size_t>(node.index())].files}) {
        for (const PlannedFile& file : *files) {
          if (node.Put(file)) continue;
          const std::string why =
              "files: " + file.path + " cannot be written: " + std::strerror(errno);
          why.copy(TheEnd().reason.data(), TheEnd().reason.size() - 1);
          _exit(0);
        }
      }
      node.WriteBack();
    }
  }

  void MakeCertificatesAndDisks() {
    if (scenario_.needs_certificates) At(0).RunService(Service::kCertificates, /*awaited=*/true);
    const bool has_disks = !plan_.OfSbd("SBD_DEVICE").empty();
    if (has_disks) At(0).RunService(Service::kSbdDisks, /*awaited=*/true);
    AwaitCommands();
  }

  NodeSet RunningNodes() {
    return plan_.Where([&](int i) { return At(i).runs(); });
  }
  bool ForAllRunning(const std::function<bool(int)>& holds) {
    return plan_.Where([&](int i) { return At(i).runs() && !holds(i); }) == 0;
  }

  // Returns false if the deadline passes first.
  bool Await(const std::function<bool()>& comes_true, Nanos deadline) {
    while (!comes_true()) {
      if (WorldTime() >= deadline) return false;
      RunEventLoopOnce(deadline);
    }
    return true;
  }
  void PassTimeUntil(Nanos deadline) {
    while (WorldTime() < deadline) RunEventLoopOnce(deadline);
  }
  void AwaitCommands() {
    Await([&] { return std::ranges::none_of(nodes_, &NodeSteps::has_awaited); },
          WorldTime() + timing_.patience);
  }

  // One turn of the event loop: waits for a daemon's log or a deadline, and does what is due.
  void RunEventLoopOnce(Nanos deadline) {
    std::vector<pollfd> logs;
    deadline = std::min({deadline, next_tick_, power_.next_due(), Backend().next_due()});
    for (const NodeSteps& node : nodes_) {
      logs.push_back({node.log(), POLLIN, 0});
      if (node.paused_until() != 0) deadline = std::min(deadline, node.paused_until());
    }
    const timespec timeout = ToTimespec(std::max<Nanos>(deadline - WorldTime(), 1));
    ppoll(logs.data(), logs.size(), &timeout, nullptr);
    for (int i = 0; i < plan_.size(); ++i) {
      At(i).Advance();
      if (logs[static_cast<size_t>(i)].revents == 0) continue;
      At(i).ReadLog([&](Phase phase) {
        last_phase_ = WorldTime();
        if (awaited_ == nullptr || awaited_->when != phase) return;
        if (awaited_->at == 0 || Has(awaited_->at, i)) ++seen_;
      });
    }
    if (Backend().TakeNewsOfChildren()) ReapChildren();
    power_.Advance();
    if (WorldTime() >= next_tick_) Tick();
  }

  void ReapChildren() {
    int status = 0;
    for (pid_t pid = 0; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
      for (NodeSteps& node : nodes_) node.NoteChild(pid, status);
      if (const Node* const node = NodeOfCorosync(machines_, pid, status))
        At(node->index()).NoteEndOfCorosync();
    }
  }

  // Records when the file `plan_.once[index]` exists on several nodes at the same time.
  void RecordIfFileIsOnSeveralNodes(size_t index) {
    const auto look = [&] {
      return plan_.Where([&](int node) {
        return machines_[static_cast<size_t>(node)].HasFile(plan_.once[index]);
      });
    };
    NodeSet with = look();
    if (with != 0) has_existed_[index] = true;
    if (with != with_file_[index] && std::popcount(with) > 1) {
      // Real nodes may hand the file over during the check, so halt them all and check again.
      for (int node = 0; node < plan_.size(); ++node) Backend().Halt(node);
      with = look();
      for (NodeSteps& node : nodes_) node.Advance();
    }
    if (std::exchange(with_file_[index], with) != with && std::popcount(with) > 1)
      Note(kNoNode, ev::Twice{index, with});
  }

  void Tick() {
    Backend().Tick();
    if (TheConfig().tracks_syncs && WorldTime() >= next_write_back_) {
      next_write_back_ += kWriteBack;
      for (const Node& node : machines_) node.WriteBack();
    }
    next_tick_ = (WorldTime() / kClusterTick + 1) * kClusterTick;
    if (formed_ == 0 && WorldTime() >= kLongStart && !plan_.cib.empty() &&
        !std::exchange(is_overdue_, true))
      Note(kNoNode, ev::NotIdle());
    AskForReload();
    effects_.Advance();
    for (NodeSteps& node : nodes_) {
      node.AdvanceServices();
      node.RecordIfDaemonSpins();
    }
    for (size_t i = 0; i < plan_.once.size(); ++i) RecordIfFileIsOnSeveralNodes(i);
    if (WorldTime() / kSecond != second_) {
      second_ = WorldTime() / kSecond;
      carried_ = TheNetwork().carried;
    }
    // The limit allows for corosync's token, which may make one hop per latency of a link.
    const auto turns = static_cast<uint64_t>(kSecond / std::max(plan_.latency, kMicrosecond));
    const uint64_t carried = TheNetwork().carried - carried_;
    if (carried <= (kStorm + turns + asked_) * nodes_.size()) return;
    Note(kNoNode, ev::Storm{carried});
    RecordEndOfRun();
    _exit(0);
  }

  // Starts those of `nodes` that run from the beginning. Returns all nodes that now run.
  NodeSet StartAtOnce(NodeSet nodes) {
    for (int i = 0; i < plan_.size(); ++i) {
      const PlannedNode& node = plan_.nodes[static_cast<size_t>(i)];
      if (!Has(nodes, i)) continue;
      At(i).Unlist(unlisted_);
      if (!node.later && node.listed) At(i).Take({.verb = Verb::kStart}, 0);
    }
    return RunningNodes();
  }

  bool FormCluster() {
    ChangeLinks(plan_, {.verb = Verb::kHeal});
    for (Node& node : machines_)
      node.machine().head_start = Has(plan_.first, node.index()) ? kHeadStart : 0;
    NodeSet started = StartAtOnce(plan_.first);
    if (started != 0) PassTimeUntil(WorldTime() + kHeadStart);
    started |= StartAtOnce(~plan_.first);
    const auto has_formed = [&](int i) {
      const ProbeState& probe_state = At(i).probe_state();
      const bool sees_all = (probe_state.members & started) == started;
      const bool lacks_watchdog =
          plan_.watchdog != 0 && probe_state.quorate && DevicesAt(i).watchdog.due == 0;
      return At(i).is_ready() && probe_state.quorate && sees_all && !lacks_watchdog &&
             (plan_.talk == ProbeTraffic::kNone || probe_state.group == started);
    };
    const bool ended = Await([&] { return RunningNodes() != started || ForAllRunning(has_formed); },
                             WorldTime() + timing_.patience);
    if (!ended || RunningNodes() != started) return false;
    for (NodeSteps& node : nodes_) {
      if (node.runs()) node.SetKeys();
    }
    AwaitCommands();
    return true;
  }

  void AwaitStepTrigger(const ClusterStep& step, int number) {
    PassTimeUntil(formed_ + step.after);
    if (step.when != Phase::kNone) {
      awaited_ = &step;
      seen_ = 0;
      if (!Await([&] { return seen_ >= step.nth; }, WorldTime() + 3 * timing_.detect)) {
        Note(kNoNode, ev::Missed{number});
      }
      awaited_ = nullptr;
    }
    if (step.settled) AwaitRest(kQuietAtStart, /*outlasts_watchdogs=*/true);
    const bool follows_forming =
        number == 0 && step.after == 0 && step.when == Phase::kNone && !step.settled;
    PassTimeUntil((follows_forming ? formed_ : WorldTime()) + step.wait);
  }

  void TakeStep(const ClusterStep& step, int number) {
    Note(kNoNode, ev::Step{static_cast<size_t>(number)});
    effects_.Examine(step, number);
    TheCluster().steps_taken = static_cast<size_t>(number) + 1;
    noticed_by_ = std::max(noticed_by_, WorldTime() + TimeToNotice(step));
    failed_before_ = TheCluster().failed_operations;
    power_.Take(step);
    if (step.row().changes_network()) return ChangeLinks(plan_, step);
    if (step.changes_nodelist()) return ChangeNodelist(step, number);
    const NodeSet nodes = step.nodes != 0 ? step.nodes : plan_.members();
    if (step.verb == Verb::kMeasure) return Measure(nodes);
    if (step.verb == Verb::kBadReload) return ReloadBadFile(step);
    if (step.verb == Verb::kSay) {
      constexpr int64_t kInDatagram = 500;
      asked_ += static_cast<uint64_t>(step.messages * (step.message_bytes / kInDatagram + 8) *
                                      plan_.size());
    }
    TakeStepOn(nodes, step, number);
    if (step.verb == Verb::kReload && (nodes & RunningNodes()) != 0) {
      At(std::countr_zero(nodes & RunningNodes())).Reload(number);
    }
  }

  bool AwaitRecovery() {
    AwaitCommands();
    Nanos since = WorldTime();
    for (const NodeSteps& node : nodes_) since = std::max(since, node.held_until());
    return Await([&] { return IsCalm(since); }, since + timing_.patience);
  }

  // In a calm cluster, no daemon reads the bad file for its start or for an earlier reload.
  void ReloadBadFile(const ClusterStep& step) {
    if (!AwaitRecovery() || RunningNodes() == 0) return;
    NodeSteps& asked = At(std::countr_zero(RunningNodes()));
    const NodeSet members = asked.probe_state().members;
    Note(kNoNode, ev::BadFile{true});
    for (int i = 0; i < plan_.size(); ++i) {
      if (Has(members, i)) At(i).PutBadFile(step.sections);
    }
    asked.reloaded_keys().RecordBadReload();
    AwaitCommands();
    const auto has_read = [&](int i) { return !Has(members, i) || At(i).has_read_bad_file(); };
    Await([&] { return ForAllRunning(has_read); }, WorldTime() + timing_.detect);
    PassTimeUntil(WorldTime() + kClusterTick);  // corosync logs its refusal a little later
    for (NodeSteps& node : nodes_) node.RestoreFile();
    Note(kNoNode, ev::BadFile{false});
  }

  // A cluster that has not recovered is not measured: its queues may rightly grow.
  void Measure(NodeSet nodes) {
    if (!AwaitRecovery()) return;
    for (Node& node : machines_) {
      if (!Has(nodes & RunningNodes(), node.index())) continue;
      if (const auto size = SizeOfDaemon(node.corosync().pid())) Note(node.index(), *size);
    }
  }

  // The time within which corosync, or a resource's next monitor, must notice the step.
  [[nodiscard]] Nanos TimeToNotice(const ClusterStep& step) const {
    Nanos longest = timing_.detect;
    for (const PlannedResource& resource : plan_.resources) {
      const bool watches_links =
          resource.agent == "ocf:pacemaker:ping" || resource.agent == "ocf:heartbeat:ethmonitor";
      if (NamesPart(plan_, step, resource.id) ||
          (watches_links && (step.row().changes_network() || step.verb == Verb::kKill))) {
        longest = std::max(longest, resource.monitor);
      }
    }
    return longest;
  }

  void TakeStepOn(NodeSet nodes, const ClusterStep& step, int number) {
    for (const int node : NodesIn(nodes)) At(node).Take(step, number);
  }

  // Stops, edits, reloads and starts in the same order as `pcs cluster node add` and `remove`.
  void ChangeNodelist(const ClusterStep& step, int number) {
    if (step.verb == Verb::kRemove) {
      TakeStepOn(step.nodes, {.verb = Verb::kStop}, number);
      Await([&] { return (RunningNodes() & step.nodes) == 0; }, WorldTime() + timing_.patience);
    }
    unlisted_ = step.Unlisted(unlisted_);
    for (NodeSteps& node : nodes_) node.Unlist(unlisted_);
    relisting_step_ = number;
    AskForReload();
    if (step.verb == Verb::kAdd) TakeStepOn(step.nodes, {.verb = Verb::kStart}, number);
  }

  // A reload reaches only the members of the node that is asked. So each tick asks one more node,
  // until all have the new nodelist.
  void AskForReload() {
    const auto node = std::ranges::find_if(nodes_, &NodeSteps::NeedsReload);
    if (node != nodes_.end()) node->Reload(relisting_step_);
  }

  bool IsCalm(Nanos since) {
    // A lost token shows only after the token timeout, so wait a little longer than that.
    if (WorldTime() < std::max(since, last_phase_) + timing_.token * 6 / 5) return false;
    const NodeSet running = RunningNodes();
    return ForAllRunning([&](int i) {
      return !At(i).stops() && At(i).is_ready() &&
             At(i).probe_state().members == (ListedReachOf(i) & running);
    });
  }

  bool HasAnswered(int node) {
    const ProbeState& probe_state = At(node).probe_state();
    return probe_state.answered == probe_state.look &&
           (plan_.talk == ProbeTraffic::kNone || probe_state.heard == probe_state.members);
  }

  // Waits for `comes_true`, but gives up when no probe has got a message for `timing_.patience`.
  void AwaitGroup(const std::function<bool()>& comes_true) {
    const auto count = [&] {
      int64_t got = 0;
      for (const NodeSteps& node : nodes_) got += node.probe_state().got;
      return got;
    };
    for (int64_t before = -1; std::exchange(before, count()) != count();) {
      if (Await(comes_true, WorldTime() + timing_.patience)) return;
    }
  }

  // Waits until the cluster is calm, and asks each probe what it sees. Returns false if no look is
  // undisturbed in time. `since`: the latest moment at which a token can have been lost.
  bool QueryProbesWhenCalm(Nanos since) {
    const Nanos begin = WorldTime();
    while (Await([&] { return IsCalm(since); }, begin + timing_.patience)) {
      const std::pair before(last_phase_, RunningNodes());
      const auto has_changed = [&] { return std::pair(last_phase_, RunningNodes()) != before; };
      // A probe that is still joining the group would miss the others' last messages.
      const auto has_joined = [&](int i) { return Has(At(i).probe_state().group, i); };
      Await(
          [&] {
            return plan_.talk == ProbeTraffic::kNone || has_changed() || ForAllRunning(has_joined);
          },
          WorldTime() + timing_.patience);
      Note(kNoNode, ev::Look());
      ++looks_;
      for (NodeSteps& node : nodes_) node.Look(looks_);
      AwaitGroup(
          [&] { return has_changed() || ForAllRunning([&](int i) { return HasAnswered(i); }); });
      if (!has_changed()) return true;
    }
    return false;
  }

  bool IsAtRest(Nanos quiet) {
    const Nanos since =
        std::max({noticed_by_, last_phase_, TheCluster().changed_at, TheCluster().fences_until});
    const auto is_busy = [&](int i) {
      return StatusOfNode(i).is_busy || At(i).services().is_starting() ||
             (At(i).runs() && !At(i).is_ready());
    };
    return WorldTime() >= since + quiet && !power_.is_busy() && plan_.Where(is_busy) == 0;
  }

  // Waits until no node is going to be reset or to boot, and pacemaker has nothing to do.
  Rest AwaitRest(Nanos quiet, bool outlasts_watchdogs = false) {
    const Nanos boots = kResetsOfLoop * 2 * std::max<Nanos>(plan_.boot, 0);
    Nanos calm_at = WorldTime();  // when corosync was last calm, or the power of a node changed
    const auto is_unstable = [&] {
      const Nanos now = WorldTime();
      const bool is_calm = now >= last_phase_ + 2 * timing_.detect &&
                           ForAllRunning([&](int i) { return At(i).is_ready(); });
      if (is_calm || now < noticed_by_ || power_.is_busy()) calm_at = now;
      return now >= calm_at + timing_.patience + power_.longest_timeout();
    };
    const auto is_at_rest = [&] {
      return IsAtRest(quiet + (outlasts_watchdogs ? power_.longest_timeout() : 0));
    };
    const bool is_over = Await([&] { return power_.has_loop() || is_at_rest() || is_unstable(); },
                               std::max(noticed_by_, WorldTime()) + kLongestUnrest + boots);
    if (power_.has_loop()) return Rest::kResetLoop;
    return !is_over ? Rest::kBusy : is_at_rest() ? Rest::kAtRest : Rest::kUnstable;
  }

  // Shortens the wait after a plan whose only step crashes one instance of a resource: once a
  // monitor has failed, the rest of its interval and timeout need not pass.
  void AwaitMonitor() {
    if (plan_.steps.size() != 1) return;
    const ClusterStep& step = StepAt(0);
    const PlannedResource* const resource = plan_.FindResource(step.part);
    if (step.verb != Verb::kFail || !step.operation.empty() || std::popcount(step.nodes) != 1 ||
        resource == nullptr || resource->id != step.part || resource->is_fence_device()) {
      return;
    }
    if (Await([&] { return TheCluster().failed_operations != failed_before_; }, noticed_by_))
      noticed_by_ = WorldTime();
  }

  Rest AwaitFinalResourceState() {
    AwaitMonitor();
    // A frozen or paused node notices nothing before it resumes, so the quiet time starts then.
    for (const NodeSteps& node : nodes_) noticed_by_ = std::max(noticed_by_, node.held_until());
    const Nanos begin = WorldTime();
    Rest rest = AwaitRest(kQuietAtEnd, /*outlasts_watchdogs=*/true);
    if (const Nanos due = TimeOfDueMonitors(plan_, RunningNodes());
        due != 0 && rest == Rest::kAtRest) {
      noticed_by_ = std::max(noticed_by_, std::max(begin, TheCluster().changed_at) + due);
      rest = AwaitRest(kQuietAtEnd, /*outlasts_watchdogs=*/true);
    }
    for (int i = 0; i < plan_.size() && rest != Rest::kResetLoop; ++i) {
      if (StatusOfNode(i).is_coordinator && At(i).runs())
        At(i).RunService(Service::kSimulation, /*awaited=*/true);
    }
    AwaitCommands();
    Note(kNoNode, ev::Rest{rest});
    return rest;
  }

  void RecordEndState() {
    AwaitCommands();
    const bool awaits_rest = !plan_.cib.empty() || power_.is_in_use();
    if (awaits_rest && AwaitFinalResourceState() == Rest::kResetLoop) {
      return Note(kNoNode, ev::Unjudged{"a node is reset repeatedly"});
    }
    const char* problem = WhyLinksExcuseInstability(RunningNodes());
    if (std::ranges::any_of(nodes_, &NodeSteps::HasForeignDaemon)) {
      problem = "a command started corosync";
    }
    if (problem != nullptr) {
      if (!awaits_rest) PassTimeUntil(WorldTime() + 2 * timing_.detect);
      return Note(kNoNode, ev::Unjudged{problem});
    }
    const bool comes_back = QueryProbesWhenCalm(
        awaits_rest ? std::max(noticed_by_, TheCluster().changed_at) : WorldTime());
    if (!awaits_rest && power_.is_in_use())
      return RecordEndState();  // a command has just used the power
    for (const NodeSteps& node : nodes_) node.OfferStopIfDaemonHangs();
    constexpr char kReordered[] =
        "the cluster did not recover, possibly because `jitter` reorders packets unless `ordered: "
        "true` is set";
    if (!comes_back && AnyLinkReorders(RunningNodes()))
      return Note(kNoNode, ev::Unjudged{kReordered});
    if (!comes_back) return Note(kNoNode, ev::Restless());
    for (int i = 0; i < plan_.size(); ++i) {
      const Nanos spinning = At(i).Spinning();
      if (spinning >= timing_.token) At(i).NoteSpin(spinning, Spin::kAtEnd);
    }
    Note(kNoNode, ev::Calm());
    if (plan_.tools && RunningNodes() != 0) RunTools();
    for (size_t i = 0; i < plan_.oracles.size(); ++i) {
      for (NodeSteps& node : nodes_) {
        if (node.runs())
          node.Run(plan_.oracles[i].command, Source::kOracle, static_cast<int>(i), true);
      }
    }
    AwaitCommands();
  }

  // The tools run on one node, which the seed chooses. On all they would slow a short run down.
  void RunTools() {
    auto node = static_cast<int>(TheScenario().seed % nodes_.size());
    while (!At(node).runs()) node = (node + 1) % plan_.size();
    for (int peer = 0; peer < std::popcount(plan_.members()); ++peer) {
      const auto [whole, cut] = RingsBetween(node, peer);
      Note(node, ev::Peer{peer, MachineAt(peer).id, whole, cut});
    }
    for (const Service tool : {Service::kCfgtool, Service::kQuorumtool}) {
      At(node).RunService(tool, /*awaited=*/true);
      AwaitCommands();
    }
  }

  // The end of the world kills all daemons anyway. Powering off first saves their coverage, and
  // lets those that have reloaded start again, so that their keys can be compared.
  void SwitchOff() {
    constexpr int kMostRestarts = 8;
    NodeSet reloaded = plan_.Where([&](int i) { return At(i).reloaded_keys().has_reloaded(); });
    if (reloaded == 0 && scenario_.coverage_directory.empty()) return;
    Note(kNoNode, ev::Over());
    for (Node& node : machines_) node.PowerOff();
    for (int left = kMostRestarts; reloaded != 0 && left > 0; --left, reloaded &= reloaded - 1) {
      At(std::countr_zero(reloaded)).reloaded_keys().RecordRestarted();
    }
  }

  ClusterScenario scenario_;
  const ClusterPlan& plan_;
  const Timing& timing_;
  std::deque<Node> machines_ = AllNodes();
  std::deque<NodeSteps> nodes_;
  PowerControl power_{plan_, nodes_};
  StepEffects effects_{plan_, nodes_};
  std::vector<NodeSet> with_file_ = std::vector<NodeSet>(plan_.once.size());
  std::vector<bool> has_existed_ = std::vector<bool>(plan_.once.size());
  NodeSet unlisted_ = plan_.unlisted();
  int relisting_step_ = 0;  // the last step that has changed the nodelist
  Nanos formed_ = 0;
  Nanos next_tick_ = 0;
  Nanos next_write_back_ = kWriteBack;
  Nanos last_phase_ = 0;
  Nanos noticed_by_ = 0;                  // when all steps so far must have been noticed
  const ClusterStep* awaited_ = nullptr;  // the step that waits for its `when` phase
  bool is_overdue_ = false;               // NotIdle has been recorded
  int seen_ = 0;
  int looks_ = 0;
  int failed_before_ = 0;  // ClusterState::failed_operations at the last step
  Nanos second_ = 0;
  uint64_t carried_ = 0;  // the network's count of datagrams when `second_` began
  uint64_t asked_ = 0;    // datagrams that steps have asked for
};

}  // namespace

int RunClusterSteps() {
  Backend().Enter(kInitNode);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  void* const probe_states = mmap(nullptr, sizeof(ProbeState) * kMostNodes, PROT_READ | PROT_WRITE,
                                  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (probe_states == MAP_FAILED) return 1;
  // Load the libraries before any fork, so that each probe need not load them again.
  for (const char* const name : {"libquorum.so.5", "libcpg.so.4", "libcmap.so.4"}) {
    static_cast<void>(CorosyncLibrary(name));
  }
  ClusterSteps(DecodeScenario(ScenarioOf(TheMemory())), static_cast<ProbeState*>(probe_states))
      .Run();
  RecordEndOfRun();
  return 0;
}

}  // namespace init
}  // namespace cmapsim
