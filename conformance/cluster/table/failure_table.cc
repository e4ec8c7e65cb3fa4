#include "conformance/cluster/table/failure_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <utility>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/pacemaker/fencings.h"
#include "conformance/cluster/pacemaker/pacemaker_story.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Whether another attempt succeeds: a later one, or one since the scheduler has last asked.
bool OtherFencingAttemptSucceeds(const ClusterTrace& trace, const ClusterEvent& failure) {
  const int target = failure.As<ev::FenceResult>().target;
  bool succeeds = false;
  for (const ClusterEvent& event : trace.events) {
    const auto* const result = event.If<ev::FenceResult>();
    succeeds |= result != nullptr && result->succeeds && result->target == target;
    const auto* const wanted = event.If<ev::FenceWanted>();
    if (wanted != nullptr && wanted->target == target && event.at < failure.at) succeeds = false;
  }
  return succeeds;
}

// Sentences on fencing and resets, in the order of their first occurrence, with their counts.
std::vector<std::string> PowerEventsOf(const ClusterTrace& trace) {
  std::vector<std::string> sentences;
  std::map<std::string, int> counts;
  const Nanos formed = trace.formed();
  NodeSet fenced = 0;  // nodes being fenced now, perhaps by several nodes and devices
  PacemakerStory story;
  for (const ClusterEvent& event : trace.events) {
    const std::string told = story.TakeEvent(trace, event);
    if (event.at < formed) continue;
    const std::string node = trace.NameOf(event.node);
    const auto* const result = event.If<ev::FenceResult>();
    if (result != nullptr && result->succeeds) fenced &= ~Only(result->target);
    if (event.kind == EventKind::kStart) fenced &= ~Only(event.node);
    std::string sentence;
    if (const auto* fence = event.If<ev::Fence>(); fence && FencesNode(fence->effect)) {
      if (!Has(std::exchange(fenced, fenced | Only(fence->target)), fence->target))
        sentence = node + " fences " + trace.NameOf(fence->target);
    } else if (result != nullptr && !result->succeeds) {
      // Each node reports a failed fencing, so the sentence appears once and without a count.
      AddIfNew(
          "fencing of " + trace.NameOf(result->target) +
              (OtherFencingAttemptSucceeds(trace, event) ? " takes several attempts" : " fails"),
          sentences);
    } else if (event.kind == EventKind::kFenceDeclined || event.kind == EventKind::kRest ||
               event.kind == EventKind::kUnresponsive) {
      sentence = told;
    } else if (const auto* power = event.If<ev::Power>();
               power && power->cause != PowerCause::kFenced) {
      sentence = node + " is " + CauseOfPowerOff(trace, *power);
    }
    if (!sentence.empty() && counts[sentence]++ == 0) sentences.push_back(sentence);
  }
  for (std::string& sentence : sentences) {
    if (const int count = counts[sentence]; count > 1) sentence += fmt::format(" {} times", count);
  }
  return sentences;
}

bool HasFailedCommand(const ClusterTrace& trace) {
  return std::ranges::any_of(trace.All<ev::Status>(), [](const ev::Status& end) {
    return end.source == Source::kStep && end.status != 0;
  });
}

// What is worth telling only if nothing else has happened.
std::vector<std::string> MinorEventsOf(const ClusterTrace& trace) {
  std::vector<std::string> sentences;
  const Nanos formed = trace.formed();
  PacemakerStory story;
  for (const ClusterEvent& event : trace.events) {
    std::string told = story.TakeEvent(trace, event);
    if (event.kind == EventKind::kPhase) told = "the membership changes";
    if (event.at > formed && !told.empty()) AddIfNew(told, sentences);
  }
  return sentences;
}

// The verb for one resource, that for several, and what follows. Empty: nothing has happened.
using Course = std::array<std::string, 3>;

Course CourseOfUnplacedResource(bool runs) {
  return runs ? Course{"is promoted", "are promoted", "nowhere"} : Course{"runs", "run", "nowhere"};
}

Course CourseOfResource(const ClusterTrace& trace, const ResourceState& state, NodeSet quorate) {
  std::vector<NodeSet> places;
  NodeSet served = 0;  // the nodes that served at time 0
  for (const Placement& placement : state.placements) {
    if (placement.since <= trace.formed()) {
      places.clear();
      served = placement.serving;
    }
    if (places.empty() || places.back() != state.ReachableOn(placement))
      places.push_back(state.ReachableOn(placement));
  }
  const bool is_promotable = state.most_promoted > 0;
  const NodeSet first = places.front();
  const NodeSet last = places.back();
  // A clone loses the instance of a lost node, so count only instances stopped on quorate nodes.
  const NodeSet stopped = served & ~state.now().serving & quorate;
  if (std::ranges::all_of(places, [&](NodeSet nodes) {
        return places.size() == 1 || (nodes != 0 && (nodes & ~first) == 0);
      })) {
    if (stopped == 0) return {};
    return {"is", "are", "stopped on " + trace.NamesOf(stopped)};
  }
  if (last == 0 && state.now().unreached != 0)
    return {"is", "are", "unreachable on " + trace.NamesOf(state.now().unreached)};
  if (last == 0) return CourseOfUnplacedResource(state.now().serving != 0);
  NodeSet others = 0;
  for (const NodeSet nodes : places) others |= nodes & ~first;
  const std::string to = trace.NamesOf(others) + (last == first ? " and back" : "");
  if (others != 0 && is_promotable)
    return {"is promoted", "are promoted",
            "on " + to + (stopped == 0 ? "" : ", and stopped on " + trace.NamesOf(stopped))};
  if (first == 0) return {"starts", "start", "on " + to};
  if (std::ranges::all_of(places, [&](NodeSet nodes) { return (first & ~nodes) == 0; }))
    return {"also starts", "also start", "on " + trace.NamesOf(others)};
  if (others != 0) return {"moves", "move", "to " + to};
  const std::string where =
      "on " + trace.NamesOf(last) + (stopped == 0 ? "" : ", but not on " + trace.NamesOf(stopped));
  // Without a restart, the node was only frozen, or cut off from its clients or its storage.
  const bool has_restarted = std::ranges::any_of(state.instances, [&](const auto& one) {
    return Has(last, one.first.first) && one.second.since > trace.formed();
  });
  return has_restarted ? Course{"comes", "come", "back " + where} : Course{"stays", "stay", where};
}

// Whether for some time no node was quorate, apart from frozen ones.
bool HasLostQuorum(const ClusterTrace& trace) {
  ResourceStates states;
  Nanos previous = trace.formed();
  for (const ClusterEvent& event : trace.events) {
    if (event.at > previous && (states.cluster().quorate() & ~states.frozen()) == 0) return true;
    previous = std::max(previous, event.at);
    states.TakeEvent(event);
  }
  return false;
}

// Whether none of the nodes has a working membership.
bool AreAllFormingMembership(const ObservedCluster& cluster, NodeSet nodes) {
  for (const int node : NodesIn(nodes)) {
    const Phase phase = cluster[node].phase;
    if (phase == Phase::kReady || phase == Phase::kNone) return false;
  }
  return true;
}

// From when on the node can deliver messages, if nothing else happens. Its token is lost as soon as
// a member is gone, which is long before the daemon notices.
std::optional<Nanos> WorkingSince(const ObservedCluster& cluster, int node) {
  const ObservedNode& own = cluster[node];
  const NodeSet members = own.last_quorum.members;
  if (AreAllFormingMembership(cluster, Only(node)) ||
      (members & ~(own.reach & cluster.running())) != 0)
    return std::nullopt;
  Nanos from = 0;
  for (const int member : NodesIn(members)) from = std::max(from, cluster[member].held_until);
  return from;
}

// The longest time in which no quorate node had a working membership.
Nanos LongestWithoutService(const ClusterTrace& trace) {
  Nanos longest = 0;
  Nanos last = trace.formed();  // when a quorate node last had a working membership
  Nanos previous = 0;
  ObservedCluster cluster;
  for (const ClusterEvent& event : trace.events) {
    Nanos from = event.at + 1;
    for (const int node : NodesIn(cluster.quorate()))
      from = std::min(from, WorkingSince(cluster, node).value_or(from));
    longest = std::max(longest, std::min(std::max(from, previous), event.at) - last);
    if (from <= event.at) last = std::max(last, event.at);
    previous = event.at;
    cluster.TakeEvent(event);
  }
  return longest;
}

// Whether a daemon has begun to form a membership in the last quarter of the run.
bool HasUnsettledRing(const ClusterTrace& trace) {
  const Nanos end = trace.events.back().at;
  const Nanos quarter = (end - trace.formed()) / 4;
  return trace.First(EventKind::kCalm) == nullptr &&
         std::ranges::any_of(trace.events, [&](const ClusterEvent& event) {
           return event.kind == EventKind::kPhase && event.at > end - quarter;
         });
}

// Null: the event tells of no cleanup that counts.
const ev::NeedsCleanup* NeededCleanupIn(const ClusterEvent& event, const RowRules& rules) {
  const auto* const left = event.If<ev::NeedsCleanup>();
  return left != nullptr && left->is_ban && left->id == rules.own_ban ? nullptr : left;
}

// A member that has restarted, and not joined yet, is no loss. `cluster` has taken the event.
bool LosesMember(const ObservedCluster& cluster, const ClusterEvent& event) {
  const auto* const quorum = event.If<ev::Quorum>();
  if (quorum == nullptr) return false;
  for (const int lost : NodesIn(cluster.previous().quorum().members & ~quorum->members)) {
    if (Has(cluster[lost].quorum().members, event.node)) return true;
  }
  return false;
}

// The nodes that run, but that a fence device has cut off from the storage.
NodeSet NodesWithoutStorage(const ObservedCluster& cluster) {
  return cluster.With(&ObservedNode::lacks_storage) & cluster.With(&ObservedNode::has_power);
}

bool HasAllowedFinding(const ClusterTrace& trace, std::string_view clause) {
  return std::ranges::any_of(trace.All<ev::Allowed>(),
                             [&](const ev::Allowed& one) { return ClauseOfId(one.id) == clause; });
}

// With a short boot, the first node may be back before the last one is off.
bool AllResetThemselves(const ClusterTrace& trace) {
  NodeSet started = 0;
  NodeSet reset = 0;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kStart) started |= Only(event.node);
    if (IsOwnReset(event)) reset |= Only(event.node);
  }
  return reset != 0 && (started & ~reset) == 0;
}

// Whether the run leaves something that lasts until somebody steps in.
bool IsDegraded(const ClusterTrace& trace, const ResourceStates& states, const RowRules& rules) {
  // A failed fencing counts, because pacemaker recovers nothing else while it waits for it.
  if (HasAllowedFinding(trace, "fencing.fails")) return true;
  const auto lasts = [&](const ClusterEvent& event) {
    const auto* const end = event.If<ev::Rest>();
    return end ? end->rest == Rest::kResetLoop && rules.kind != RowRules::kUsual
               : NeededCleanupIn(event, rules) != nullptr;
  };
  // Search for crashed instances here: no monitor has noticed them, so the scheduler does not know.
  const auto has_dead_instance = [](const auto& resource) {
    return std::ranges::any_of(resource.second.instances,
                               [](auto& one) { return one.second.has_crashed; });
  };
  const ObservedCluster& cluster = states.cluster();
  return (cluster.InSplitBrain() | cluster.With(&ObservedNode::stays_out) |
          NodesWithoutStorage(cluster)) != 0 ||
         std::ranges::any_of(trace.events, lasts) ||
         std::ranges::any_of(states.all(), has_dead_instance);
}

}  // namespace

FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                        const std::string& glob, const RowRules& rules) {
  std::vector<std::string> sentences = PowerEventsOf(trace);
  const ResourceStates states(trace);
  const ObservedCluster& cluster = states.cluster();
  if (const NodeSet out = cluster.With(&ObservedNode::stays_out); out != 0) {
    sentences.push_back(trace.NamesOf(out) + (std::has_single_bit(out) ? " stays" : " stay") +
                        " out of the cluster");
  }
  if (const NodeSet nodes = NodesWithoutStorage(cluster); nodes != 0) {
    sentences.push_back(trace.NamesOf(nodes) + (std::has_single_bit(nodes) ? " stays" : " stay") +
                        " fenced from the storage");
  }
  std::map<Course, std::vector<std::string>> by_course;
  const NodeSet quorate = cluster.quorate();
  Outages worst;
  const std::vector<ev::Assumed> assumed = trace.All<ev::Assumed>();
  for (const auto& [id, state] : states.all()) {
    Course course = CourseOfResource(trace, state, quorate);
    if (course[0].empty()) continue;
    // Mark the result, because promotion follows from assumed scores that the real agent may lack.
    if (std::ranges::count(assumed, id, &ev::Assumed::id) != 0 &&
        state.ReachableOn(state.now()) != 0)
      course[2] += " (assumed)";
    by_course[course].push_back(id);
    const Outages outages = state.OutagesIn(trace.formed(), trace.events.back().at);
    worst = {.longest = std::max(worst.longest, outages.longest),
             .lasts = worst.lasts || outages.lasts};
  }
  const bool has_steps = trace.First(EventKind::kStep) != nullptr;
  for (const ev::Stopped& stopped : trace.All<ev::Stopped>()) {
    if (stopped.is_fence_device) {
      sentences.push_back("the fence device " + stopped.id + " is stopped");
    } else if (!has_steps || failure.empty()) {
      // Mention a resource that never starts only once, in the row without a failure.
      AddIfNew(stopped.id,
               by_course[CourseOfUnplacedResource(states.Of(stopped.id).now().serving != 0)]);
      worst.lasts = true;
    }
  }
  for (const auto& [course, ids] : by_course) {
    sentences.push_back(
        fmt::format("{} {} {}", fmt::join(ids, ", "), course[ids.size() == 1 ? 0 : 1], course[2]));
  }
  if (cluster.InSplitBrain() != 0)
    sentences.push_back("split brain: " + trace.NamesOf(quorate) +
                        " are quorate in different partitions");
  std::vector<std::string> cleanups;
  for (const ClusterEvent& event : trace.events) {
    const auto* const left = NeededCleanupIn(event, rules);
    if (left == nullptr) continue;
    sentences.push_back(left->id + " needs a cleanup on " + trace.NamesOf(left->nodes));
    AddIfNew(left->id, cleanups);
  }
  const bool has_quorum = quorate != 0;
  if (!has_quorum) sentences.emplace_back("no quorum");
  if (trace.First(EventKind::kCoordinator) == nullptr) {
    const bool is_stalled = has_quorum && AreAllFormingMembership(cluster, quorate);
    worst = {.longest = LongestWithoutService(trace), .lasts = !has_quorum || is_stalled};
    if (is_stalled) {
      sentences.push_back("quorate, but without a working membership: " + trace.NamesOf(quorate));
    } else if (has_quorum && cluster.InSplitBrain() == 0) {
      sentences.push_back((HasLostQuorum(trace) ? "no quorum, then quorate: " : "quorate: ") +
                          trace.NamesOf(quorate));
    }
  }
  std::vector<std::string> clauses;
  const std::vector<ev::Finding> findings = trace.findings(glob);
  for (const ev::Finding& finding : findings) AddIfNew(ClauseOfId(finding.id), clauses);
  // A `must_serve` row may inject and undo its failure by commands. If a command fails and there
  // is no finding, the row is not judged.
  const bool lacks_failure = rules.must_serve && clauses.empty() && HasFailedCommand(trace);
  if (lacks_failure) sentences.emplace_back("a command in this row's plan fails");
  const bool is_judged =
      !lacks_failure && VerdictOfRun(ResultsOfClauses(trace, glob)) != Verdict::kSkipped;
  const ClusterEvent* const rest = trace.First(EventKind::kRest);
  const bool is_unstable =
      rest != nullptr ? rest->As<ev::Rest>().rest == Rest::kUnstable : HasUnsettledRing(trace);
  if (is_unstable) sentences.emplace_back("the membership does not settle");
  const bool has_fencing = std::ranges::any_of(trace.events, IsFencingOrReset);
  const bool is_disturbed = rules.kind == RowRules::kBadLink && IsDisturbed(trace);
  if (is_disturbed && !is_unstable && !has_fencing)
    sentences.emplace_back("the membership is disrupted during the failure");
  if (sentences.empty()) sentences = MinorEventsOf(trace);
  // Lost quorum counts only without resources, which may run on, as with no-quorum-policy=ignore.
  const bool stays_down = worst.lasts || (!has_quorum && states.all().empty());
  const bool is_harsh = rules.kind != RowRules::kUsual;
  const Fencings fencings = FencingsIn(trace);
  const bool is_down = stays_down || fencings.racing != 0 ||
                       HasAllowedFinding(trace, "fencing.all-off") || AllResetThemselves(trace);
  const Severity severity = !is_judged                         ? Severity::kNotJudged
                            : !clauses.empty()                 ? Severity::kFinding
                            : is_down                          ? Severity::kDown
                            : IsDegraded(trace, states, rules) ? Severity::kDegraded
                            : is_unstable || is_disturbed      ? Severity::kUnstable
                                                               : Severity::kOk;
  const int64_t longest = (worst.longest + kMillisecond - 1) / kMillisecond;
  FailureRow row = {
      .kind = failure,
      .course = sentences.empty() ? "nothing" : fmt::format("{}", fmt::join(sentences, "; ")),
      .outage = FormatOutage(longest, worst.lasts),
      .severity = severity,
      .clauses = std::move(clauses),
      .longest_outage_ms = longest,
      .outage_lasts = worst.lasts,
      .has_fencing = has_fencing,
      .cleanups = std::move(cleanups)};
  const bool needs_fencing =
      HasAllowedFinding(trace, "fencing.fails") || !trace.findings("fencing.fails").empty();
  for (int node = 0; node < std::ssize(trace.names); ++node) {
    if (needs_fencing && Has(fencings.failed, node)) row.unfenced.push_back(trace.NameOf(node));
  }
  row.is_advisory = is_harsh && row.warns() && !stays_down;
  if (!rules.must_serve || row.severity >= Severity::kDown) return row;
  FailureRow waiting = RowOfFailure(failure, UpToLastStep(trace), glob);
  if (!waiting.outage_lasts) return row;
  waiting.course += ", for as long as the failure lasts";
  waiting.severity = Severity::kDown;
  return waiting;
}

bool IsFencingOrReset(const ClusterEvent& event) {
  const auto* const fence = event.If<ev::Fence>();
  return fence ? FencesNode(fence->effect) : event.kind == EventKind::kPower;
}

bool IsDisturbed(const ClusterTrace& trace) {
  // A node that returns forms one membership alone, and a few more as it meets the others.
  constexpr int kMostMemberships = 4;
  const auto steps = std::ranges::count(trace.events, EventKind::kStep, &ClusterEvent::kind);
  ObservedCluster cluster;
  std::map<int, int> memberships;
  int64_t taken = 0;
  for (const ClusterEvent& event : trace.events) {
    if (event.kind == EventKind::kStep && ++taken == steps) break;
    cluster.TakeEvent(event);
    if (taken + 1 < steps) continue;
    const auto* const phase = event.If<ev::Phase>();
    if (event.kind == EventKind::kPower || LosesMember(cluster, event) ||
        (phase != nullptr && phase->phase == Phase::kReady &&
         ++memberships[event.node] > kMostMemberships))
      return true;
  }
  for (const int node : NodesIn(cluster.running())) {
    if (AreAllFormingMembership(cluster, Only(node)) ||
        cluster[node].quorum().members != cluster.running())
      return true;
  }
  return false;
}

std::string FormatOutage(int64_t milliseconds, bool lasts) {
  return lasts ? "lasts" : milliseconds == 0 ? "none" : FormatTenths(milliseconds * kMillisecond);
}

ClusterTrace UpToLastStep(ClusterTrace trace) {
  const auto last = std::find_if(trace.events.rbegin(), trace.events.rend(),
                                 [](auto& event) { return event.kind == EventKind::kStep; });
  if (last != trace.events.rend()) trace.events.erase(last.base(), trace.events.end());
  return trace;
}

}  // namespace cluster
}  // namespace cmapsim
