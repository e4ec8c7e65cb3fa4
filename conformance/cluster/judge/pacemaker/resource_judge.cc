#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "conformance/cluster/pacemaker/scheduler_answer.h"
#include "sim/cluster/plan/part_faults.h"
#include "sim/cluster/plan/stand_in_rows.h"
#include "sim/cluster/trace/pacemaker_log.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"

namespace cmapsim {
inline namespace cluster {
namespace {

struct NodeView {
  std::string output = {};  // of Service::kSimulation
  SchedulerAnswer answer = {};
  // Resources whose start or promotion has failed since the node booted.
  std::set<std::string> failed_starts = {};
  std::set<std::string> failed_stops = {};
  std::set<std::string> noticed = {};  // resources with a failed operation since their last start
};

struct FencingFailures {
  int count = 0;
  std::string why = {};
};

class ResourceJudge : public EventJudge {
 public:
  explicit ResourceJudge(ClusterJudgeState& all) : EventJudge(all) {
    for (const PlannedResource& resource : plan_.resources) {
      if (HasAssumedScores(resource)) verdicts_.AddOnce({{0}, ev::Assumed{resource.id}});
      if (resource.reached_from < 0) continue;
      const ClusterEvent clients({0, resource.reached_from}, ev::ReachedFrom{resource.id});
      states_.TakeEvent(clients);
      verdicts_.AddOnce(clients);
    }
  }

  void TakeEvent(const ClusterEvent& event) override {
    const NodeSet frozen = states_.frozen();
    if (states_.TakeEvent(event) || states_.frozen() != frozen) JudgeInstanceCounts(event);
    CountStart(event);
    if (event.kind == EventKind::kFormed && !has_had_coordinator_ &&
        cluster_.With(&ObservedNode::has_lost_power) == 0)
      GiveUp("pacemaker did not elect a DC");
    if (event.kind == EventKind::kRest) JudgeEnd({event.at}, event.As<ev::Rest>().rest);
    if (event.node != kNoNode) OnNodeEvent(event, nodes_.at(static_cast<size_t>(event.node)));
  }

  void Finish(Nanos now, bool /*whole*/) override {
    for (const PlannedResource& resource : plan_.resources) {
      if (!resource.longest_outage) continue;
      const Outages outages = states_.Of(resource.id).OutagesIn(trace_.formed(), now);
      const bool stays_away = outages.lasts && is_at_rest_;
      if (outages.longest <= *resource.longest_outage && !stays_away) continue;
      verdicts_.Find(
          {now}, "resource.outage/" + WordForId(resource.id),
          fmt::format(
              "{} is down {}, but the plan allows an outage of at most {}", resource.id,
              stays_away ? "until the end of the run" : "for " + FormatTenths(outages.longest),
              FormatTenths(*resource.longest_outage)));
    }
  }

 private:
  void GiveUp(const std::string& why) {
    std::string details = errors_.empty() ? "" : "the nodes logged:\n";
    for (const std::string& line : errors_) details += "  " + line + "\n";
    verdicts_.GiveUp({why, details});
  }

  // Gives up if pacemaker starts a resource again and again. Starts count only before the cluster
  // has formed and after the plan's end, because a loop in between may be what the plan tests.
  void CountStart(const ClusterEvent& event) {
    constexpr int kMostAtFirst = 20;
    constexpr int kMostAtEnd = 200;
    const std::optional<Nanos> formed = cluster_.formed();
    if (formed &&
        (cluster_.steps_taken() < plan_.steps.size() || event.at <= *formed + plan_.until))
      return starts_.clear();
    const auto* const told = event.If<ev::Resource>();
    const auto* const failed = event.If<ev::OperationFails>();
    const bool starts = told != nullptr ? told->change == ResourceChange::kStarted ||
                                              told->change == ResourceChange::kPromoted
                                        : failed != nullptr && failed->operation == "start";
    if (!starts) return;
    const std::string id = told != nullptr ? told->id : failed->instance;
    if (++starts_[{event.node, id, told != nullptr ? told->instance : 0}] <
        (formed ? kMostAtEnd : kMostAtFirst))
      return;
    GiveUp("pacemaker never becomes idle, because it keeps starting or promoting " + id);
  }

  void OnNodeEvent(const ClusterEvent& event, NodeView& node) {
    switch (event.kind) {
      case EventKind::kKill:
        node = {};
        return;
      case EventKind::kStatus:
        if (!IsOfService(event.If<ev::Status>(), Service::kSimulation)) return;
        node.answer = SchedulerAnswer(std::exchange(node.output, {}));
        lacks_answer_ |= !node.answer.exists();
        lacks_failures_ |= !node.answer.is_whole();
        return;
      case EventKind::kCoordinator:
        has_had_coordinator_ = true;
        return;
      case EventKind::kSystemLog:
        return SaveIfErrorLine(event.As<ev::SystemLog>().line);
      case EventKind::kResource:
        if (event.As<ev::Resource>().change != ResourceChange::kStarted) return;
        node.noticed.erase(event.As<ev::Resource>().id);
        node.failed_stops.erase(event.As<ev::Resource>().id);
        return;
      case EventKind::kOperationFails: {
        const auto& [operation, instance, result, id] = event.As<ev::OperationFails>();
        if (operation == "start" || operation == "promote") node.failed_starts.insert(id);
        if (operation == "stop") node.failed_stops.insert(id);
        node.noticed.insert(id);
        return;
      }
      case EventKind::kFenceResult: {
        const auto& [target, succeeds, why] = event.As<ev::FenceResult>();
        FencingFailures& failures = fencing_[{event.node, target}];
        failures = {succeeds ? 0 : failures.count + 1, why};
        return;
      }
      case EventKind::kOutput:
        if (IsOfService(event.If<ev::Output>(), Service::kSimulation))
          node.output += event.As<ev::Output>().line;
        return;
      default:
        return;
    }
  }

  void SaveIfErrorLine(const std::string& line) {
    constexpr size_t kMostLines = 6;
    if (!IsErrorLine(line) || errors_.size() == kMostLines) return;
    const std::string text =
        line.substr(0, line.find('[')) + line.substr(std::min(line.find(": "), line.size()));
    if (std::ranges::count(errors_, text) == 0) errors_.push_back(text);
  }

  void JudgeInstanceCounts(const ClusterEvent& event) {
    for (const auto& [id, state] : states_.all()) {
      for (const bool promoted : {false, true}) {
        NodeSet nodes = 0;
        int64_t count = 0;
        int64_t on_rejoined = 0;
        for (const auto& [key, instance] : state.instances) {
          if (instance.has_crashed || instance.is_fenced || Has(states_.frozen(), key.first))
            continue;
          if (promoted && !instance.is_promoted) continue;
          nodes |= Only(key.first);
          ++count;
          if (cluster_[key.first].has_rejoined) ++on_rejoined;
        }
        const int64_t most = promoted ? state.most_promoted : state.most;
        if (count <= most) continue;
        verdicts_.Find({event.at},
                       IfRejoined(count - on_rejoined <= most,
                                  promoted ? "resource.once/promoted" : "resource.once/running"),
                       fmt::format("{} {} on {} at the same time, but only {} allowed", id,
                                   promoted ? "is promoted" : "runs", trace_.NamesOf(nodes),
                                   most == 1 ? "one node is" : fmt::format("{} nodes are", most)),
                       nodes);
      }
    }
  }

  // Returns whether some fencing fails.
  bool JudgeFencing(TimeAndNode at) {
    bool fails = false;
    for (const auto& [ends, failures] : fencing_) {
      const NodeView& node = nodes_.at(static_cast<size_t>(ends.first));
      const std::string target = trace_.NameOf(ends.second);
      if (failures.count != 0 && lacks_answer_)
        verdicts_.LeaveOut(at, NotJudgedReason::kPartial, "fencing.fails", "the failed fencing",
                           "pacemaker's scheduler could not be queried");
      if (failures.count == 0 || !node.answer.Fences(target)) continue;
      if (cluster_[ends.first].lacks_storage) continue;  // the fencing node was itself fenced first
      fails = true;
      verdicts_.Find({at.at, ends.first}, "fencing.fails",
                     fmt::format("still has not fenced {} after {}: {}", target,
                                 Count(failures.count, "failed attempt"), failures.why),
                     Only(ends.second));
    }
    return fails;
  }

  void LeaveOutPlacement(TimeAndNode at, const std::string& why,
                         NotJudgedReason omission = NotJudgedReason::kAsked) {
    verdicts_.LeaveOut(at, omission, "resource.*,fencing.*", "resource placement", why);
  }

  // The plan's resources, including those that commands have enabled or added.
  [[nodiscard]] std::vector<PlannedResource> PresentResources() const {
    std::vector<PlannedResource> resources = plan_.resources;
    for (PlannedResource& one : resources)
      one.is_enabled =
          one.is_enabled || states_.all().contains(one.id) || Answer().IsEnabled(one.id);
    for (const auto& [id, state] : states_.all()) {
      if (plan_.FindResource(id) == nullptr) resources.push_back({id});
    }
    return resources;
  }

  void JudgeEnd(TimeAndNode at, Rest rest) {
    if (rest == Rest::kResetLoop) {
      const auto has_place = [](const PlannedResource& one) {
        return one.runs_on || one.promoted_on;
      };
      return LeaveOutPlacement(at, "a node is reset repeatedly",
                               std::ranges::any_of(plan_.resources, has_place)
                                   ? NotJudgedReason::kAsked
                                   : NotJudgedReason::kPartial);
    }
    quorate_ = cluster_.quorate();
    if (Answer().IgnoresQuorum())
      quorate_ = plan_.Where([&](int i) { return cluster_[i].last_quorum.members != 0; });
    const bool fencing_fails = JudgeFencing(at);
    if (rest == Rest::kBusy) {
      return LeaveOutPlacement(at, "the cluster does not settle");
    }
    is_at_rest_ = true;
    is_unstable_ = rest == Rest::kUnstable;
    if (!is_unstable_ && !fencing_fails && Answer().NeedsFencing())
      JudgeLastingSplit(at.at, "pacemaker");
    if (is_unstable_)
      verdicts_.Remark(at, "the membership does not settle, so pacemaker cannot make progress");
    if (const NodeSet nodes = cluster_.With(&ObservedNode::shuts_down); nodes != 0)
      verdicts_.Remark(at, "the shutdown of " + trace_.NamesOf(nodes) + " did not finish");
    // Even a run without a failed operation needs the list of failures, because the status in the
    // user's CIB may already ban a resource.
    if (lacks_failures_ && !is_unstable_)
      LeaveOutPlacement(at,
                        "crm_simulate, crm_mon or cibadmin failed, so cmapsim cannot tell whether "
                        "a resource is banned");
    // The missing resources, by the id and the sentence of their finding. An empty id is a remark.
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> missing;
    for (const PlannedResource& resource : PresentResources()) {
      RemarkOnCleanup(at, resource.id);
      if (resource.is_fence_device()) {
        RemarkOnDevice(at, resource);
        continue;
      }
      const ResourceState& state = states_.Of(resource.id);
      JudgeFinalPlacement(at, resource.id, "runs", resource.runs_on, state.now().serving,
                          state.most);
      JudgeFinalPlacement(at, resource.id, "is promoted", resource.promoted_on,
                          state.now().promoted, state.most_promoted);
      if (resource.runs_on == NodeSet{0} || resource.promoted_on == NodeSet{0}) continue;
      const bool runs = state.now().serving != 0;
      if (const NodeSet stuck = NodesWithFailedStop(resource.id, state); runs && stuck != 0) {
        verdicts_.Remark(at, resource.id + " is stuck on " + trace_.NamesOf(stuck) +
                                 ", where it failed to stop");
      }
      if (runs && (!resource.is_promotable || state.now().promoted != 0)) continue;
      const auto reason = ReasonOfAbsence(resource, state, fencing_fails);
      if (reason.first.empty() && !resource.is_enabled) {
        RemarkOnDisabled(at, resource.id);
        continue;
      }
      verdicts_.AddOnce({at, ev::Stopped{.id = resource.id}});
      missing[reason].push_back(runs ? resource.id + " (promoted)" : resource.id);
    }
    for (const auto& [reason, ids] : missing) {
      const std::string text = fmt::format("{} {} not running anywhere{}", fmt::join(ids, ", "),
                                           ids.size() == 1 ? "is" : "are", reason.second);
      if (!reason.first.empty()) {
        verdicts_.Find(at, "resource.nowhere/" + reason.first, text);
      } else if (lacks_answer_) {
        LeaveOutPlacement(
            at, fmt::format("pacemaker's scheduler could not be queried about where {} could run",
                            fmt::join(ids, ", ")));
      } else {
        verdicts_.Remark(at, text);
      }
    }
    if (!states_.all().empty() || missing.empty()) return;
    const std::string why = Answer().WhyAllStopped();
    const auto& [reason, ids] = *missing.begin();
    GiveUp("pacemaker did not start any resource" +
           (!why.empty() ? ", because " + why
                         : "; " + ids[0] + " is not running anywhere" + reason.second));
  }

  void RemarkOnCleanup(TimeAndNode at, const std::string& id) {
    InOrder<SchedulerAnswer::Lasting, NodeSet> causes;
    for (int node = 0; node < plan_.size(); ++node)
      causes[Answer().WhyCleanupIsNeeded(id, trace_.NameOf(node))] |= Only(node);
    for (const auto& [cause, nodes] : causes) {
      const auto& [why, is_ban] = cause;
      if (why.empty()) continue;
      verdicts_.AddOnce({at, ev::NeedsCleanup{nodes, is_ban, id}});
      verdicts_.Remark(
          at, fmt::format("{} needs `crm_resource --cleanup --resource={}` on {}, because {}", id,
                          ShellWord(id), trace_.NamesOf(nodes), why));
    }
  }

  // A resource that was disabled from the start is no outage, so it gets only a remark.
  void RemarkOnDisabled(TimeAndNode at, const std::string& id) {
    if (Answer().exists())
      verdicts_.Remark(at, id + " stays stopped: " + Answer().WhyStopped(id, false));
  }

  void RemarkOnDevice(TimeAndNode at, const PlannedResource& resource) {
    const std::string& device = resource.id;
    if (!resource.is_enabled) return RemarkOnDisabled(at, device);
    const auto runs = [&](const NodeView& node) { return !node.answer.NodesOf(device).empty(); };
    // Without quorum, make no remark: the summary already says that everything stops.
    if (Answer().exists() && quorate_ != 0 && std::ranges::none_of(nodes_, runs)) {
      verdicts_.AddOnce(
          {at, ev::Stopped{true, Answer().HasFailed(device).value_or(false), device}});
      return verdicts_.Remark(
          at, "the fence device " + device + " is stopped: " + Answer().WhyStopped(device, false));
    }
    const NodeSet nodes = plan_.Where([&](int i) { return At(i).failed_starts.contains(device); });
    if (nodes == 0) return;
    verdicts_.Remark(at, "the fence device " + device + " previously failed to start on " +
                             trace_.NamesOf(nodes));
  }

  void JudgeFinalPlacement(TimeAndNode at, const std::string& id, std::string_view verb,
                           const std::optional<NodeSet>& wanted, NodeSet nodes, int64_t most) {
    if (!wanted) return;
    const int64_t count = std::min<int64_t>(std::max<int64_t>(most, 1), std::popcount(*wanted));
    if ((nodes & ~*wanted) == 0 && std::popcount(nodes) == count) return;
    const auto place = [&](NodeSet set) {
      return set == 0 ? "nowhere" : "on " + trace_.NamesOf(set);
    };
    verdicts_.Find(at, "resource.place/" + WordForId(id),
                   fmt::format("{} {} {} at the end of the run, but the plan expects it {}", id,
                               verb, place(nodes), place(*wanted)),
                   nodes | *wanted);
  }

  [[nodiscard]] std::pair<std::string, std::string> ReasonOfAbsence(const PlannedResource& resource,
                                                                    const ResourceState& state,
                                                                    bool fencing_fails) const {
    if (const std::string why = Answer().WhyAllStopped(); !why.empty()) return {"", ": " + why};
    if (const std::string why = Answer().WhyUnmanaged(resource.id); !why.empty())
      return {"", ": " + why};
    for (const auto& [key, instance] : state.instances) {
      if (instance.has_crashed && !At(key.first).noticed.contains(resource.id))
        return {"unnoticed",
                ": no monitor operation detected its failure on " + trace_.NameOf(key.first)};
    }
    // An unstable cluster may have had no DC, so this reason needs no answer of the scheduler.
    if (is_unstable_ && resource.is_enabled && state.placements.size() > 1)
      return {"unstable", ": the membership does not settle"};
    const bool has_quorum = quorate_ != 0;
    const std::string expired_stop = ResourceWithExpiringStop();
    for (int i = 0; i < plan_.size(); ++i) {
      const NodeSet members = cluster_[i].last_quorum.members;
      if (!At(i).answer.Starts(resource.id) || (has_quorum && !Has(quorate_, i)) ||
          cluster_[i].lacks_storage) {
        continue;
      }
      const std::string though = " (it could run on " + trace_.NamesOf(members) + ")";
      if (fencing_fails) return {"fencing", though + ": fencing fails"};
      if (Has(quorate_, i) && !expired_stop.empty()) break;
      if (Has(quorate_, i))
        return {"blocked", though + ": pacemaker does not execute the actions that it scheduled"};
      // Report a lack of quorum only if at most one node is missing. Otherwise it is intended.
      if (std::popcount(plan_.members() & ~members) <= 1 && IsQnetdUntouched(members))
        return {"no-quorum", though + ": there is no quorum"};
    }
    if (!has_quorum) return {"", ": there is no quorum"};
    if ((quorate_ & ~cluster_.With(&ObservedNode::stays_out)) == 0)
      return {"", ": pacemaker is not running on " + trace_.NamesOf(quorate_)};
    if (const NodeSet stuck = NodesWithFailedStop(resource.id, state); stuck != 0) {
      return {"failed-stop",
              ": it failed to stop on " + trace_.NamesOf(stuck) +
                  (resource.forgets_failures ? ", and pacemaker does not retry until the first "
                                               "cluster recheck after the failure-timeout"
                                             : ", and pacemaker blocks it until that node is "
                                               "fenced or the failure is cleaned up")};
    }
    if (!expired_stop.empty() && Answer().Starts(resource.id))
      return {"", ": pacemaker must first retry the failed stop of " + expired_stop};
    if (resource.is_enabled && !states_.all().contains(resource.id) && Answer().LacksFenceDevice())
      return {"no-fence-device", ": fencing is enabled, and the CIB has no fence device"};
    const bool is_remembered =
        !resource.forgets_failures && Answer().HasFailed(resource.id).value_or(true);
    for (int i = 0; i < plan_.size() && is_remembered; ++i) {
      const auto is_sound = [&](const char* operation) {
        return FaultAfter(plan_, cluster_.steps_taken(), resource.id, operation, i) == PartFault();
      };
      if (Has(quorate_, i) && At(i).failed_starts.contains(resource.id) && is_sound("start") &&
          is_sound("promote") && state.instances.empty() &&
          !Answer().Excludes(resource.id, trace_.NameOf(i))) {
        return {"failed-start", ": it failed to start on " + trace_.NameOf(i) +
                                    ", and pacemaker does not retry without a cleanup"};
      }
    }
    return {"", ": " + Answer().WhyStopped(resource.id, state.now().serving != 0)};
  }

  [[nodiscard]] NodeSet NodesWithFailedStop(const std::string& id,
                                            const ResourceState& state) const {
    NodeSet nodes = 0;
    for (const auto& [key, instance] : state.instances)
      nodes |= At(key.first).failed_stops.contains(id) ? Only(key.first) : 0;
    return nodes;
  }
  // A resource whose failed stop crm_simulate may ignore as expired, and so propose starts that the
  // DC plans only at its next check. Empty: there is none.
  [[nodiscard]] std::string ResourceWithExpiringStop() const {
    for (const PlannedResource& one : plan_.resources) {
      if (one.forgets_failures && (NodesWithFailedStop(one.id, states_.Of(one.id)) & quorate_) != 0)
        return one.id;
    }
    return {};
  }
  // The scheduler's answer, from a quorate DC if there is one.
  [[nodiscard]] const SchedulerAnswer& Answer() const {
    const auto rank = [this](const NodeView& node) {
      const auto index = static_cast<int>(&node - nodes_.data());
      return std::tuple(node.answer.exists(), !cluster_[index].lacks_storage, Has(quorate_, index));
    };
    return std::ranges::max_element(nodes_, {}, rank)->answer;
  }

  // Whether no step so far has acted on qnetd's machine, or on its link to `part`. True without
  // one.
  [[nodiscard]] bool IsQnetdUntouched(NodeSet part) const {
    return plan_.qnetd < 0 ||
           std::ranges::none_of(
               std::span(plan_.steps).first(cluster_.steps_taken()), [&](const ClusterStep& step) {
                 if (step.changes_links())
                   return step.Concerns(std::countr_zero(part) & kStranger, plan_.qnetd);
                 return step.nodes != 0 && Has(step.nodes, plan_.qnetd);
               });
  }

  [[nodiscard]] const NodeView& At(int node) const { return nodes_.at(static_cast<size_t>(node)); }

  ResourceStates states_;
  std::vector<NodeView> nodes_ = std::vector<NodeView>(plan_.nodes.size());
  // Failed attempts, by the node that has heard of them and by their target.
  std::map<std::pair<int, int>, FencingFailures> fencing_;
  std::vector<std::string> errors_;  // the first ones that pacemaker has logged
  std::map<std::tuple<int, std::string, int64_t>, int> starts_;  // by node, id and instance
  NodeSet quorate_ = 0;  // at the last look; all members if pacemaker ignores quorum
  bool has_had_coordinator_ = false;
  bool lacks_answer_ = false;    // crm_simulate has failed
  bool lacks_failures_ = false;  // crm_simulate, crm_mon or cibadmin has failed
  bool is_at_rest_ = false;
  bool is_unstable_ = false;
};

}  // namespace

std::unique_ptr<EventJudge> MakeResourceJudge(ClusterJudgeState& all) {
  return std::make_unique<ResourceJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
