#include "conformance/cluster/table/rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "conformance/cluster/judge/observed_cluster.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/pacemaker/failures.h"
#include "sim/cluster/plan/part_faults.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Steps = std::vector<ClusterStep>;

// For how long pacemaker may try a failing start again, before the resource counts as down.
constexpr Nanos kTimeForRetries = 10 * kSecond;

// What a row is about.
struct Subject {
  const UserFiles& files;
  std::string name = {};  // of a node, or of a primitive, a group or a clone
  int node = 0;           // the node, or the node on which the resource runs
  const PlannedResource* resource = nullptr;
  NodeSet unpromoted = 0;
  int link = 0;

  [[nodiscard]] const ClusterPlan& plan() const { return files.plan; }
  [[nodiscard]] ClusterStep Step(Verb verb, Nanos duration = 0) const {
    return {.verb = verb, .nodes = Only(node), .duration = duration};
  }
  // The command may have {node} and {name}.
  [[nodiscard]] ClusterStep Run(const std::string& command) const {
    ClusterStep step = Step(Verb::kRun);
    step.command = fmt::format(fmt::runtime(command), fmt::arg("name", ShellWord(name)),
                               fmt::arg("node", ShellWord(plan().NameOf(node))));
    return step;
  }
};

ClusterStep Settled(ClusterStep step) {
  step.settled = true;
  return step;
}

ClusterStep HealAfter(Nanos wait) { return {.verb = Verb::kHeal, .wait = wait}; }

bool HasPeers(const Subject& one) { return std::popcount(one.plan().members()) > 1; }
bool HasCib(const Subject& one) { return !one.plan().cib.empty(); }
// Whether the table has the rows in which nodes shut down. With `watchdog`, the step `stop` stops
// only corosync, and the node is reset. So a cluster whose plan sets a watchdog lacks these rows; a
// watchdog that is only guessed is turned off for them.
bool CanShutDown(const Subject& one) {
  return one.plan().watchdog == 0 || one.files.guesses_watchdog;
}

void KillNodeWithItsBoards(const Subject& one, PlannedRow& row) {
  for (const FenceDevice& device : one.files.devices) {
    if (device.is_board && device.targets == Only(one.node)) row.boards.push_back(device.id());
  }
  if (!row.boards.empty() && HasPeers(one)) row.steps = {one.Step(Verb::kKill)};
}

ClusterStep StepThatIsolatesAllNodes(const ClusterPlan& plan) {
  ClusterStep cut = {.verb = Verb::kCut, .nodes = plan.all()};
  for (int node = 0; node < plan.size(); ++node) cut.parts.push_back(Only(node));
  return cut;
}

void FailSwitch(const Subject& one, PlannedRow& row) {
  const ClusterPlan& plan = one.plan();
  if (!HasPeers(one)) return;
  if (plan.links().size() > 1) row.other_id = std::exchange(row.kind, "all links fail and return");
  row.duration = std::max(30 * kSecond, 2 * one.files.timing.detect);
  row.steps = {StepThatIsolatesAllNodes(plan), HealAfter(row.duration)};
  // Without two_node, every node loses its quorum here. Watchdogs and the policy `suicide` are
  // meant to reset such nodes, so it is then allowed that all are off.
  if (one.files.Setting("quorum.two_node") == "1") return;
  if (plan.watchdog != 0 || !plan.sbd.empty() ||
      one.files.Property("no-quorum-policy") == "suicide")
    row.allow.emplace_back("fencing.all-off");
}

void Move(const Subject& one, PlannedRow& row) {
  const bool is_promotable = one.resource->is_promotable;
  if (!HasPeers(one) || (!is_promotable && !one.files.cib.All("clone", "id", one.name).empty()))
    return;
  const std::string words = " --quiet --resource={name} --node={node}";
  row.steps = {one.Run("crm_resource --ban" + words + (is_promotable ? " --promoted" : "")),
               Settled(one.Run("crm_resource --clear" + words))};
}

ClusterStep StepOnOperation(const Subject& one, Verb verb, const std::string& operation) {
  return {.verb = verb, .nodes = Only(one.node), .part = one.resource->id, .operation = operation};
}

void FailStop(const Subject& one, PlannedRow& row) {
  // Without a monitor, pacemaker never notices the crash, and so never tries the stop.
  if (one.resource->monitor == 0) return;
  row.steps = {StepOnOperation(one, Verb::kFail, "stop"), StepOnOperation(one, Verb::kFail, "")};
}

// A transfer fills the queues of the link, so datagrams wait in them, and some are dropped.
// With two_node, a rebooted node may then fail to fence a peer that joins and leaves again. With
// diskless sbd, a node whose controller hangs may be reset too late.
void Congest(const Subject& one, PlannedRow& row) {
  constexpr int64_t kLossPpm = 200'000;
  constexpr Nanos kDelay = 300 * kMillisecond;
  if (!HasPeers(one)) return;
  row.kind = fmt::format("link {} of {{}} is congested", one.link);
  row.duration = 300 * kSecond;
  row.has_partial_links = true;
  row.steps = {one.Step(Verb::kLoss), one.Step(Verb::kLatency, kDelay), HealAfter(row.duration)};
  row.steps[0].share_ppm = kLossPpm;
  row.steps[0].ring = row.steps[1].ring = one.link;
}

void ReturnWithSmallerMtu(const Subject& one, PlannedRow& row) {
  constexpr int64_t kOfTunnel = 1280;
  if (!HasPeers(one)) return;
  ClusterStep mtu = one.Step(Verb::kMtu);
  mtu.mtu_bytes = kOfTunnel;
  // With a watchdog, restart the node early, or its mere absence would reset the other nodes.
  mtu.settled = one.plan().watchdog == 0;
  mtu.wait = one.plan().watchdog / 6;
  row.duration = 120 * kSecond;
  row.steps = {one.Step(mtu.settled ? Verb::kStop : Verb::kKill), mtu, one.Step(Verb::kStart),
               HealAfter(row.duration)};
}

// 0: the nodes have no watchdog.
Nanos WatchdogTimeout(const ClusterPlan& plan) {
  return std::max({plan.watchdog, ParseInterval(plan.OfSbd("SBD_WATCHDOG_TIMEOUT")),
                   ParseInterval(plan.OfSbd(kSbdDiskWatchdog))});
}

// Further links are taken to have switches of their own.
void FailSwitchForLong(const Subject& one, PlannedRow& row) {
  const ClusterPlan& plan = one.plan();
  const Nanos timeout = WatchdogTimeout(plan);
  if (timeout == 0 || !HasPeers(one)) return;
  ClusterStep cut = StepThatIsolatesAllNodes(plan);
  cut.ring = plan.links().front();
  if (plan.links().size() > 1)
    row.kind = fmt::format("the switch of link {} fails beyond the watchdog's timeout", cut.ring);
  row.duration = timeout + one.files.timing.detect + 30 * kSecond;
  row.steps = {cut, HealAfter(row.duration)};
}

// The last primitive of the group or clone that has a monitor and a stand-in. Null: there is none.
const PlannedResource* LastMonitoredPrimitive(const Subject& one) {
  const PlannedResource* last = nullptr;
  for (const PlannedResource& resource : one.plan().resources) {
    if (resource.IsNamedBy(one.name) && resource.monitor != 0 && !resource.is_real &&
        resource.is_enabled)
      last = &resource;
  }
  return last;
}

// Whether pacemaker may try a failing start so often that the cluster never comes to rest.
bool RetriesStart(const Subject& one) {
  const auto is_short = [&](const XmlElement* pair) {
    const Nanos timeout = ParseInterval(pair->Get("value"));
    return timeout != 0 && timeout < 20 * kSecond + WatchdogTimeout(one.plan());
  };
  return one.files.TurnsOff("start-failure-is-fatal") ||
         (one.resource->forgets_failures &&
          std::ranges::any_of(one.files.cib.All("nvpair", "name", "failure-timeout"), is_short));
}

void RepairAfter(Nanos duration, PlannedRow& row) {
  row.duration = duration;
  row.steps.push_back({.verb = Verb::kRepair, .wait = duration, .part = row.steps[0].part});
}

// Crashes the resource, and makes its next start on the same node fail. If pacemaker starts it on
// another node, AimedAtActualStart moves the fault there.
void FailStart(const Subject& one, PlannedRow& row) {
  row.steps = {StepOnOperation(one, Verb::kFail, "start"), StepOnOperation(one, Verb::kFail, "")};
  row.rules.own_ban = one.resource->id;
  if (!RetriesStart(one)) return;
  Nanos interval = 0;
  for (const XmlElement* const operation :
       one.files.cib.All("primitive", "id", one.resource->id).at(0)->All("op", "name", "monitor"))
    interval = std::max(interval, ParseInterval(operation->Get("interval")));
  RepairAfter(interval + kTimeForRetries, row);
  row.rules.must_serve = true;
}

void HangMonitor(const Subject& one, PlannedRow& row) {
  row.steps = {StepOnOperation(one, Verb::kHang, "monitor")};
  row.rules.own_ban = one.resource->id;
  // Wait longer than the interval before the repair, so that a monitor begins during the fault.
  RepairAfter(one.resource->monitor + kSecond, row);
}

struct RowKind {
  enum For : uint8_t {
    kCluster,
    kTypicalNodes,
    kResources,
    kMonitored,
    kBusiestNode,
    kLinksOfBusiestNode
  };

  For subjects;
  std::string_view name;
  // Fills in the row. Leaves the steps empty if the cluster has no such row.
  void (*fill)(const Subject& one, PlannedRow& row);
  std::string_view allow = {};  // the allowed ids, separated by spaces
  RowRules::Kind rules = RowRules::kUsual;
  std::string_view advice = {};
};

// The ids that rows with a bad link allow. A node may be fenced each time that it comes back, and
// its pacemaker may then hear of that and exit. In long or interrupted synchronisations, corosync
// polls its clients and misinforms the CPG group of `talk`, whatever the user's files say.
constexpr std::string_view kOnBadLink =
    "fencing.all-off fencing.loop program.exit/pacemakerd daemon.spin/client-waits group.*";

// These rows follow the single failures of pacemaker/failures.h.
constexpr RowKind kRowKinds[] = {
    {RowKind::kTypicalNodes, "{} goes to standby and back",
     [](const Subject& one, PlannedRow& row) {
       const std::string command = "crm_attribute --node={node} --name=standby --update=";
       if (HasCib(one)) row.steps = {one.Run(command + "on"), Settled(one.Run(command + "off"))};
     }},
    {RowKind::kTypicalNodes, "{} shuts down and returns",
     [](const Subject& one, PlannedRow& row) {
       if (CanShutDown(one)) row.steps = {one.Step(Verb::kStop), Settled(one.Step(Verb::kStart))};
     }},
    {RowKind::kCluster, "the cluster restarts",
     [](const Subject& one, PlannedRow& row) {
       const NodeSet all = one.plan().members();
       if (!CanShutDown(one)) return;
       row.steps = {{.verb = Verb::kStop, .nodes = all},
                    Settled({.verb = Verb::kStart, .nodes = all})};
     },
     "resource.outage"},
    {RowKind::kResources, "{} is moved and cleared", Move},
    {RowKind::kTypicalNodes, "{} loses power and IPMI", KillNodeWithItsBoards,
     "fencing.fails resource.nowhere/fencing resource.outage"},
    {RowKind::kTypicalNodes, "{} pauses for 2 s",
     [](const Subject& one, PlannedRow& row) {
       row.steps = {one.Step(Verb::kFreeze, 2 * kSecond)};
     }},
    {RowKind::kTypicalNodes, "{} pauses for 10 s",
     [](const Subject& one, PlannedRow& row) {
       row.steps = {one.Step(Verb::kFreeze, 10 * kSecond)};
     }},
    {RowKind::kTypicalNodes, "{} is cut off for 10 s",
     [](const Subject& one, PlannedRow& row) {
       if (HasPeers(one)) row.steps = {one.Step(Verb::kCut), HealAfter(10 * kSecond)};
     }},
    {RowKind::kTypicalNodes, "{} dies and returns",
     [](const Subject& one, PlannedRow& row) {
       row.steps = {one.Step(Verb::kKill), Settled(one.Step(Verb::kStart))};
     }},
    {RowKind::kCluster, "the switch fails and returns", FailSwitch, "resource.outage"},
    {RowKind::kTypicalNodes, "corosync is killed on {}",
     [](const Subject& one, PlannedRow& row) { row.steps = {one.Step(Verb::kKillCorosync)}; }},
    {RowKind::kTypicalNodes, "controld is killed on {}",
     [](const Subject& one, PlannedRow& row) {
       // Linux keeps 15 letters of a program's name.
       if (HasCib(one)) row.steps = {one.Run("pkill -KILL -x pacemaker-contr")};
     }},
    {RowKind::kTypicalNodes, "sbd is killed on {}",
     [](const Subject& one, PlannedRow& row) {
       if (!one.plan().sbd.empty()) row.steps = {one.Run("pkill -KILL -x sbd")};
     }},
    {RowKind::kResources, "the stop of {} fails", FailStop, "resource.nowhere/failed-stop"},
    {RowKind::kResources, "{} fails where unpromoted",
     [](const Subject& one, PlannedRow& row) {
       if (one.unpromoted == 0) return;
       row.steps = {{.verb = Verb::kFail,
                     .nodes = one.unpromoted & -one.unpromoted,
                     .part = one.resource->id}};
     }},
    {RowKind::kLinksOfBusiestNode, "a link of {} is congested", Congest, kOnBadLink,
     RowRules::kBadLink,
     "this matters only if backups or other bulk traffic use this link; if so, move that traffic "
     "to another network"},
    {RowKind::kBusiestNode, "{} returns behind a smaller MTU", ReturnWithSmallerMtu, kOnBadLink,
     RowRules::kBadLink,
     "this matters only if the nodes can have different MTUs; use the same MTU on all nodes"},
    {RowKind::kCluster, "the switch fails beyond the watchdog's timeout", FailSwitchForLong,
     "fencing.all-off", RowRules::kHarsh,
     "unless the switch is redundant, add a link through another switch"},
    {RowKind::kMonitored, "the next start of {} fails", FailStart,
     "fencing.loop resource.nowhere/failed-start", RowRules::kHarsh},
    {RowKind::kMonitored, "the monitor of {} hangs", HangMonitor, "", RowRules::kHarsh},
};

// For each group or clone its last primitive that runs, and each other primitive that runs.
std::vector<Subject> ResourceSubjects(const UserFiles& files, const ResourceStates& placed) {
  InOrder<std::string, const PlannedResource*> outermost;
  for (const PlannedResource& resource : files.plan.resources) {
    const ResourceState& state = placed.Of(resource.id);
    if (state.ReachableOn(state.now()) == 0) continue;
    outermost[resource.parents.empty() ? resource.id : resource.parents.front()] = &resource;
  }
  std::vector<Subject> subjects;
  for (const auto& [name, resource] : outermost) {
    const ResourceState& state = placed.all().at(resource->id);
    const Placement& now = state.now();
    subjects.push_back({files, name, std::countr_zero(state.ReachableOn(now)), resource,
                        resource->is_promotable ? now.serving & ~now.promoted : 0});
  }
  return subjects;
}

}  // namespace

bool PlannedRow::Excuses(const std::string& id) const {
  return (has_partial_links && !AlwaysCounts(id)) || !DefectOfPacemaker(id).empty();
}

ClusterPlan PlannedRow::PlanOf(ClusterPlan plan) const {
  plan.steps = steps;
  // The run without a failure waits as long as the other runs, so that it saves their checkpoint.
  plan.until = steps.empty() ? kSecond : 0;
  if (!steps.empty()) {
    plan.steps[0].after = kSecond;
    if (steps[0].verb == Verb::kStop) plan.watchdog = 0;
    // Without a CIB, time 0 can come before sbd has started, so wait until the cluster has settled.
    plan.steps[0].settled = plan.cib.empty() && !plan.sbd.empty();
  }
  std::erase_if(plan.allow, [](const ClusterGlob& glob) { return glob.selects_rows; });
  for (const std::string& id : allow) AddIfNew(ClusterGlob{id}, plan.allow);
  for (PlannedResource& resource : plan.resources) {
    if (resource.host < 0 && IsListed(resource.id, boards)) resource.host = node;
    if (rules.kind == RowRules::kUsual) continue;
    resource.runs_on = resource.promoted_on = std::nullopt;
    resource.longest_outage = std::nullopt;
  }
  return plan;
}

std::vector<int> TypicalNodes(const ClusterPlan& plan, const ClusterTrace& at_rest) {
  int coordinator = 0;
  for (const ClusterEvent& event : at_rest.events) {
    if (const auto* const dc = event.If<ev::Coordinator>(); dc && dc->is_it)
      coordinator = event.node;
  }
  const NodeSet others = plan.members() & ~Only(coordinator);
  if (others == 0) return {coordinator};
  const int other = BusiestNode(at_rest, others);
  return {std::min(coordinator, other), std::max(coordinator, other)};
}

std::vector<PlannedRow> RowsOfTable(const UserFiles& files, const ClusterTrace& at_rest) {
  const ClusterPlan& plan = files.plan;
  const ResourceStates placed(at_rest);
  std::vector<PlannedRow> rows;
  for (const auto& [kind, step, node] : SingleFailures(plan, placed)) {
    rows.push_back({.kind = kind, .node = node, .steps = {step}, .duration = step.duration});
    if ((step.others & plan.members()) == 0) continue;
    rows.back().advice =
        "this matters only if a single path between two nodes can fail, for example in a mesh "
        "network or because of a firewall rule";
    rows.back().has_partial_links = true;
  }
  std::map<RowKind::For, std::vector<Subject>> subjects;
  subjects[RowKind::kCluster].push_back({files});
  for (const int node : TypicalNodes(plan, at_rest))
    subjects[RowKind::kTypicalNodes].push_back({files, plan.NameOf(node), node});
  subjects.emplace(RowKind::kResources, ResourceSubjects(files, placed));
  for (Subject one : subjects[RowKind::kResources]) {
    one.resource = LastMonitoredPrimitive(one);
    if (one.resource != nullptr) subjects[RowKind::kMonitored].push_back(one);
  }
  const int busiest = BusiestNode(at_rest, plan.members());
  subjects[RowKind::kBusiestNode].push_back({.files = files, .node = busiest});
  for (const int link : plan.links())
    subjects[RowKind::kLinksOfBusiestNode].push_back(
        {.files = files, .node = busiest, .link = link});
  for (const RowKind& kind : kRowKinds) {
    for (const Subject& one : subjects[kind.subjects]) {
      PlannedRow row = kind.subjects != RowKind::kCluster && one.resource == nullptr
                           ? PlannedRow{std::string(kind.name), one.node}
                           : PlannedRow{fmt::format(fmt::runtime(kind.name), one.name)};
      row.allow = SplitWords(kind.allow);
      kind.fill(one, row);
      if (row.steps.empty()) continue;
      if (!HasPeers(one)) row.allow.emplace_back("fencing.all-off");
      row.rules.kind = kind.rules;
      row.advice = kind.advice;
      row.rules.must_serve |= row.steps.back().settled && kind.subjects != RowKind::kCluster;
      rows.push_back(std::move(row));
    }
  }
  return rows;
}

std::vector<int64_t> RepeatsOfRows(const std::vector<PlannedRow>& rows, int64_t runs) {
  std::vector<int64_t> repeats(rows.size(), std::max<int64_t>(runs - 1, 0));
  // Rows with a cut get a larger share, because a race is most likely there. A row uses its share
  // only if MayRace says so, and most others do not.
  constexpr int kRounds = 3;
  constexpr int64_t kForCut = 3;
  int64_t left = runs == 0 ? kMostRepeats : 0;
  const auto deal = [&](int64_t share, const auto& gets) {
    for (size_t i = 0; i < rows.size(); ++i) {
      const int64_t given =
          rows[i].rules.kind == RowRules::kUsual && gets(rows[i]) ? std::min(share, left) : 0;
      repeats[i] += given;
      left -= given;
    }
  };
  // The runs of harsh rows are long, so `deal` gives them no repeats. Rows with random packet loss
  // get two, the fewest that show how their outcome varies.
  for (size_t i = 0; i < rows.size() && left > 0; ++i) {
    if (!rows[i].loses_packets()) continue;
    repeats[i] = 2;
    left -= repeats[i];
  }
  for (int round = 0; round < kRounds; ++round) {
    deal(kForCut, [](const PlannedRow& row) { return row.cuts_links(); });
    deal(1, [](const PlannedRow& row) { return !row.cuts_links(); });
  }
  return repeats;
}

bool MissesOperation(const PlannedRow& row, const ClusterTrace& first) {
  return !row.rules.own_ban.empty() &&
         std::ranges::none_of(first.All<ev::OperationFails>(), [&](const auto& failed) {
           return failed.operation == row.steps[0].operation && failed.id == row.steps[0].part;
         });
}

std::optional<PlannedRow> AimedAtActualStart(PlannedRow row, const ClusterTrace& first) {
  if (!MissesOperation(row, first) || row.steps[0].operation != "start") return std::nullopt;
  ClusterStep& fault = row.steps[0];
  const Nanos formed = first.formed();
  const auto start = std::ranges::find_if(first.events, [&](const ClusterEvent& event) {
    const auto* const told = event.If<ev::Resource>();
    return event.at > formed && told != nullptr && told->change == ResourceChange::kStarted &&
           told->id == fault.part;
  });
  if (start == first.events.end()) return std::nullopt;
  fault.nodes = Only(start->node);
  if (row.duration != 0)
    row.duration = row.steps.back().wait =
        ((start->at - formed) / kSecond) * kSecond + kTimeForRetries;
  return row;
}

bool AlwaysCounts(const std::string& id) {
  return IsIdOfCrash(id) || NamesClause("program.crash,program.sanitizer,run.ends", ClauseOfId(id));
}

NeedsWatchdog DependsOnWatchdog(const std::string& id, const ClusterTrace& trace) {
  if (MatchesId("fencing.*", id) || id == "quorum.split/unfenced") return NeedsWatchdog::kYes;
  if (AlwaysCounts(id)) return NeedsWatchdog::kNo;
  // Compare times and not positions: some findings are at the end, with the time of their cause.
  std::optional<Nanos> reset;
  for (const ClusterEvent& event : trace.events) {
    const auto* const power = event.If<ev::Power>();
    if (!reset && power != nullptr && power->cause == PowerCause::kWatchdog) reset = event.at;
    const auto* const finding = event.If<ev::Finding>();
    if (finding != nullptr && finding->id == id && reset && *reset <= event.at)
      return NeedsWatchdog::kPerhaps;
  }
  return NeedsWatchdog::kNo;
}

bool MayRace(const PlannedRow& row, const ClusterTrace& first) {
  // If a node resumes this soon after its fencing, it may resume before the fencing in another run.
  constexpr Nanos kSoon = 30 * kSecond;
  ObservedCluster cluster;
  for (const ClusterEvent& event : first.events) {
    cluster.TakeEvent(event);
    if (!IsFencingOrReset(event)) continue;
    const auto* const fence = event.If<ev::Fence>();
    const ObservedNode& node = cluster[fence ? fence->target : event.node];
    const bool is_dead = node.has_lost_power && !node.has_power;
    if (!is_dead && node.held_until < event.at + kSoon) return true;
  }
  return row.cuts_links() || row.loses_packets();
}

bool ReturnsAfterRace(const ClusterTrace& first) {
  constexpr Nanos kLongAfter = 30 * kSecond;
  const ClusterEvent* const boot = first.First(EventKind::kBoot);
  return boot != nullptr && std::ranges::none_of(first.events, [&](const ClusterEvent& event) {
           return event.at > boot->at - kLongAfter &&
                  IsListed(event.kind, std::array{EventKind::kFence, EventKind::kFenceResult,
                                                  EventKind::kPower});
         });
}

std::optional<ClusterPlan> WithCrashJustAfterMonitor(ClusterPlan plan, const ClusterTrace& first) {
  if (plan.steps.size() != 1 || !CrashesResource(plan, plan.steps[0], plan.steps[0].part))
    return std::nullopt;
  // Without the crash, the monitor that has detected it runs at the same time. So a crash just
  // after that time stays unnoticed for a whole interval.
  for (const ClusterEvent& event : first.events) {
    const auto* const failed = event.If<ev::OperationFails>();
    if (failed == nullptr || failed->operation != "monitor" || event.at < first.formed()) continue;
    plan.steps[0].after = ((event.at - first.formed()) / kClusterTick + 2) * kClusterTick;
    return plan;
  }
  return std::nullopt;
}

}  // namespace cluster
}  // namespace cmapsim
