#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <utility>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/time/conditions.h"
#include "conformance/cluster/judge/time/failover.h"
#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kTimeClauses[] = "quorum.stale,members.prompt,members.stable";

// A node that forms so many memberships without a fault is taken to go on for ever.
constexpr int kManyRings = 8;

struct TimedNode {
  std::optional<Nanos> stalled_at = {};  // when the node lost its working membership
  int rings = 0;                         // its memberships since the last disturbance
};

// A change that the nodes must notice in time. After a death or a leave, those of `owing` must have
// a membership without those of `lost`. After a merge, any nodes must agree on a new one.
struct Notice {
  enum Kind : uint8_t { kDeath, kLeave, kMerge };

  Kind kind;
  // The bounds, by the timeouts that were in force when the change happened.
  Nanos earliest = 0;  // the first instant at which the new membership may form
  Nanos longest = 0;
  NodeSet lost = 0;
  NodeSet owing = 0;
  // When the time for noticing began. Nothing: a daemon that leaves has not ended yet.
  std::optional<Nanos> since = {};
  bool is_new = false;  // `lost` and `owing` are known only when this instant is over
};

class TimeJudge : public EventJudge {
 public:
  explicit TimeJudge(ClusterJudgeState& all) : EventJudge(all) {
    SuspendIfSettingsDiffer(0);
    if (plan_.qnetd >= 0) OnEffect(0, {CommandEffect::kRegistersDevice});
    ApplyChangedConditions();
  }

  void BeforeEvent(const ClusterEvent& event) override {
    if (std::exchange(now_, event.at) != event.at) JudgeDeadlines();
  }

  void TakeEvent(const ClusterEvent& event) override {
    if (event.kind == EventKind::kFormed) {
      for (TimedNode& node : nodes_) node.rings = 0;
    }
    if (event.kind == EventKind::kStep) {
      SuspendIfSettingsDiffer(cluster_.steps_taken());
      OnStep(StepOf(event));
    }
    if (event.node != kNoNode) OnNodeEvent(event, At(event.node));
  }

  void Finish(Nanos now, bool /*whole*/) override {
    now_ = now;
    RemarkOnRings();
    for (int i = 0; i < plan_.size(); ++i) EndStall(i, cluster_[i]);
    if (bad_since_)
      verdicts_.Suspend(*bad_since_, kTimeClauses,
                        "the network has a fault other than a clean partition");
    if (!has_judged_failover_)
      verdicts_.Suspend(0, "links.failover",
                        "the test needs a step that cuts a link while the cluster is stable, a "
                        "healthy spare link, and timeouts that guarantee a failover");
    if (first_loss_ && !has_timed_loss_)
      verdicts_.Suspend(*first_loss_, "members.prompt",
                        "the test needs a `kill`, `stop` or partition in a stable cluster, with no "
                        "other fault at the same time");
  }

 private:
  TimedNode& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] NodeSet MembersOf(int node) const { return cluster_[node].quorum().members; }
  [[nodiscard]] bool Awaits(Notice::Kind kind) const { return notice_ && notice_->kind == kind; }
  [[nodiscard]] bool is_good() const {
    return cluster_.formed() && !verdicts_.IsSuspended("members.stable") && conditions_.are_good();
  }
  [[nodiscard]] Nanos undisturbed() const {
    return now_ - reason_at_.value_or(cluster_.formed().value_or(0));
  }
  // Whether no pause or freeze can still contribute to a timeout of the token.
  [[nodiscard]] bool is_past_hold() const {
    return held_until_ == 0 || now_ >= held_until_ + timing_.token;
  }

  // Whether the cluster is stable: all earlier faults have had their effect, and each running node
  // has just the members that it reaches.
  bool IsStable() {
    // After a fault, wait longer than the token timeout, because only then does a lost token show.
    const Nanos quiet = reason_at_ ? timing_.token * 6 / 5 : conditions_.token() / 10;
    if (!cluster_.formed() || stopping_ != 0 || now_ < last_phase_ + quiet ||
        (reason_at_ && undisturbed() < timing_.detect)) {
      return false;
    }
    const NodeSet running = cluster_.running();
    const NodeSet unsettled = plan_.Where(
        [&](int i) { return At(i).stalled_at || MembersOf(i) != (cluster_[i].reach & running); });
    return (unsettled & running) == 0;
  }
  bool IsCalm() { return is_good() && IsStable(); }

  // Records a disturbance, such as a fault, which justifies new memberships until `until`.
  void JustifyChangesUntil(Nanos until) {
    if (!cluster_.formed()) return;
    RemarkOnRings();
    if (Awaits(Notice::kMerge)) notice_.reset();
    failover_ = Failover::kNotPromised;
    reason_at_ = std::max(reason_at_.value_or(0), until);
    for (TimedNode& node : nodes_) node.rings = 0;
  }

  void SuspendIfSettingsDiffer(size_t steps_taken) {
    if (std::cmp_greater(steps_taken, case_.rules.even_steps))
      SuspendTimeClauses("the nodes have different settings");
  }

  void SuspendTimeClauses(const std::string& why, const std::string& what = {}) {
    knows_settings_ = false;
    failover_ = Failover::kNotPromised;
    verdicts_.Suspend(now_, kTimeClauses, why, what);
  }

  void ApplyChangedConditions() {
    if (!conditions_.are_known())
      verdicts_.Suspend(
          now_, kTimeClauses,
          "the plan's nodes, settings or jitter make the cluster's timing unpredictable");
    bad_since_ = conditions_.are_good() ? std::nullopt : std::optional(bad_since_.value_or(now_));
  }

  void OnEffect(int node, const ev::Effect& done) {
    using enum CommandEffect;
    const bool is_timing_key = IsKeyOfDaemon(done.key) && !done.key.starts_with("logging.") &&
                               !done.key.starts_with("uidgid.") && !done.key.starts_with("quorum.");
    if (AsksDaemonToEnd(done)) {
      stopping_ |= Only(node) & cluster_.running();
      notice_.reset();
      JustifyChangesUntil(now_);
    } else if (done.effect == kRegistersDevice) {
      verdicts_.Suspend(now_, "quorum.stale",
                        "corosync's synchronisation may have to wait for the quorum device");
    } else if (is_timing_key || AffectsLog(done) || done.effect == kSignalsDaemon ||
               done.effect == kStartsDaemon || done.effect == kUsesSockets) {
      SuspendTimeClauses(SentenceOfEffect(done), "part of the timing");
    }
  }

  void OnStep(const ClusterStep& step) {
    const bool was_calm = IsCalm();
    const bool was_good = conditions_.are_good();
    // Steps without a wait between them count as one cut.
    const bool continues_cut = failover_ != Failover::kNotPromised && now_ < cut_.at + kClusterTick;
    const bool was_stable = IsStable();
    const bool had_loss = conditions_.loses();
    if (step.has(StepRow::kReloadsSections)) unread_ = cluster_.running();
    if (conditions_.TakeStep(step, now_, cluster_))
      JustifyChangesUntil(now_ + (was_good ? 0 : conditions_.longest_delay()));
    ApplyChangedConditions();
    if (step.changes_links() && knows_settings_ && (was_stable || continues_cut)) {
      if (!continues_cut) cut_.at = now_;
      failover_ = FailoverAfter(cut_, plan_, conditions_, cluster_);
    }
    if (step.reloads()) failover_ = Failover::kNotPromised;
    if (step.reloads() || step.has(StepRow::kSuspends)) MarkUnsteadyUntil(now_ + step.duration);
    cut_.had_delays |= step.has(StepRow::kSuspends) || step.verb == Verb::kLatency ||
                       step.verb == Verb::kJitter || step.verb == Verb::kRate;
    if (step.has(StepRow::kSuspends)) {
      const bool is_harmless =
          was_calm && step.duration <= conditions_.harmless_hold() && is_past_hold();
      held_until_ = std::max(held_until_, now_ + step.duration);
      if (!is_harmless) JustifyChangesUntil(held_until_);
    }
    if (!step.has(StepRow::kJustifiesMembership) && !step.reloads()) return;
    notice_.reset();
    // A merge is timed only with udpu, because knet finds a healed link by timeouts of its own.
    const bool heals = was_calm && step.has(StepRow::kRestoresLinks) && conditions_.is_udpu() &&
                       !had_loss && now_ >= held_until_;
    if (heals)
      notice_ = {.kind = Notice::kMerge, .longest = conditions_.latest_meeting(), .since = now_};
    // Only the leave of a single node is timed. A second leave can come while the others form a
    // ring, and they then drop its message.
    const bool leaves =
        step.has(StepRow::kLeavesCleanly) && std::has_single_bit(step.nodes & cluster_.running());
    const bool parts =
        step.is_partition() || step.has(StepRow::kEndsSilently) || (leaves && plan_.cib.empty());
    if (was_calm && parts) ExpectMembershipChange(leaves ? Notice::kLeave : Notice::kDeath);
  }

  void MarkUnsteadyUntil(Nanos until) { cut_.steady_since = std::max(cut_.steady_since, until); }

  void ReportFailoverFinding(TimeAndNode at, const std::string& what) {
    verdicts_.Find(
        at, "links.failover",
        fmt::format(
            "{} {} after a link is cut, although it has another healthy link to each member", what,
            FormatTenths(now_ - cut_.at)));
  }

  void ExpectMembershipChange(Notice::Kind kind) {
    if (now_ < held_until_ || conditions_.loses()) return;
    notice_ = {.kind = kind,
               .earliest = is_past_hold() ? now_ + conditions_.earliest_notice() : 0,
               .longest = kind == Notice::kLeave ? 0 : conditions_.latest_notice(),
               .is_new = true};
  }

  void OnNodeEvent(const ClusterEvent& event, TimedNode& node) {
    const NodeSet self = Only(event.node);
    switch (event.kind) {
      case EventKind::kStart:
        notice_.reset();
        MarkUnsteadyUntil(now_);
        return JustifyChangesUntil(now_);
      case EventKind::kEffect:
        return OnEffect(event.node, event.As<ev::Effect>());
      case EventKind::kPower:
        return notice_.reset();
      case EventKind::kStop:
        // With a CIB, corosync stops long after its step, so the leave is expected only now.
        if (!plan_.cib.empty()) {
          if (IsCalm()) {
            ExpectMembershipChange(Notice::kLeave);
          } else {
            notice_.reset();
          }
        }
        stopping_ |= self;
        return JustifyChangesUntil(now_);
      case EventKind::kEnd:
      case EventKind::kKill:
        return OnEnd(event, node);
      case EventKind::kQuorum: {
        const ObservedNode& before = cluster_.previous();
        // End the stall here too, because the probe may report a membership before the log does.
        if (before.phase >= Phase::kMembership) EndStall(event.node, before);
        const NodeSet lost = before.quorum().members & ~MembersOf(event.node);
        if (cluster_.formed() && !first_loss_ && lost != 0) first_loss_ = reason_at_.value_or(now_);
        if (lost != 0 && failover_ != Failover::kNotPromised)
          ReportFailoverFinding(event, "drops " + trace_.NamesOf(lost) + " from its membership");
        return;
      }
      case EventKind::kPhase:
        return OnPhase(event, node);
      case EventKind::kSays:
        // Do not judge: the token can circle `fail_recv_const` times before knet drops a link.
        if (event.As<ev::Says>().meaning == LogMeaning::kFailsToReceive &&
            failover_ != Failover::kNotPromised)
          verdicts_.Suspend(now_, "links.failover", "a node has exceeded `fail_recv_const`");
        if (!Has(unread_, event.node) || event.As<ev::Says>().meaning != LogMeaning::kReloads)
          return;
        unread_ &= ~self;
        if (unread_ == 0) reread_at_ = now_;
        return;
      default:
        return;
    }
  }

  void OnEnd(const ClusterEvent& event, TimedNode& node) {
    const NodeSet self = Only(event.node);
    if (event.kind == EventKind::kEnd && !Has(stopping_, event.node)) notice_.reset();
    EndStall(event.node, cluster_.previous());
    node = {};
    if (notice_) notice_->owing &= ~self;
    stopping_ &= ~self;
    JustifyChangesUntil(now_);
    if (Awaits(Notice::kLeave) && stopping_ == 0) notice_->since = now_;
  }

  void OnPhase(const ClusterEvent& event, TimedNode& node) {
    const Phase phase = cluster_[event.node].phase;
    if (phase == Phase::kGather && IsCalm()) {
      const std::optional<Nanos> late = conditions_.late_pings_since();
      const bool is_known = late && now_ < *late + timing_.detect;
      verdicts_.Find(event, is_known ? "members.stable/late-pings" : "members.stable/no-reason",
                     "starts forming a new membership, although no node or link has failed");
      if (is_known) JustifyChangesUntil(now_);
    }
    if (phase == Phase::kGather && failover_ == Failover::kKeepsMembership)
      ReportFailoverFinding(event, "starts forming a new membership");
    last_phase_ = now_;
    // Only the first consensus is timed: a node that is just too late for it may cost a timeout.
    if (phase > Phase::kGather && Awaits(Notice::kMerge)) notice_.reset();
    if (phase == Phase::kReady) return EndStall(event.node, cluster_.previous());
    if (phase == Phase::kGather && !node.stalled_at) node.stalled_at = now_;
    if (phase != Phase::kMembership) return;
    ++node.rings;
    if (Awaits(Notice::kDeath) && Has(notice_->owing, event.node) && is_good() &&
        now_ < notice_->earliest) {
      // A known defect: corosync counts the nodes for `token_coefficient` by their link 0.
      const uint32_t links = LinksOfNode(cluster_.SettingsOf(event.node), event.node);
      const bool lacks_link_0 = links != 0 && links % 2 == 0 && std::popcount(plan_.members()) > 2;
      verdicts_.Find(
          event, lacks_link_0 ? "members.stable/no-link-0" : "members.stable/hasty",
          fmt::format(
              "declares {} dead after {}, before the `token` and `consensus` timeouts have expired",
              trace_.NamesOf(notice_->lost & MembersOf(event.node)), FormatTenths(undisturbed())));
    }
    has_timed_loss_ |= notice_ && Has(notice_->owing, event.node);
    if (notice_) notice_->owing &= ~Only(event.node);
    if (node.rings >= kManyRings && IsOverdue()) {
      const auto known = IdOfStall("members.stable", cluster_[event.node].reach, now_);
      verdicts_.Find(event, known.value_or("members.stable/endless"), SentenceOfRings(node));
    }
  }

  // Checks the deadlines. It runs when the clock has moved, because only then are all events of the
  // last instant known.
  void JudgeDeadlines() {
    if (reread_at_ && unread_ == 0 && now_ >= *reread_at_ + conditions_.token()) {
      conditions_.TakeReloaded();
      reread_at_.reset();
    }
    has_judged_failover_ |= failover_ != Failover::kNotPromised && now_ >= cut_.at + timing_.detect;
    if (notice_ && std::exchange(notice_->is_new, false)) FindNodesThatMustNotice();
    if (notice_ && notice_->since) JudgeExpectedMembershipChange();
    if (!IsOverdue()) return;
    for (int i = 0; i < plan_.size(); ++i) {
      const ObservedNode& node = cluster_[i];
      const std::optional<Nanos> stalled_at = At(i).stalled_at;
      if (!node.quorum().is_quorate || !stalled_at || now_ < *stalled_at + timing_.patience / 2) {
        continue;
      }
      verdicts_.Find({now_, i},
                     IdOfStall("quorum.stale", node.reach, now_).value_or("quorum.stale"),
                     SentenceOfStall(*stalled_at, node) + ", although its links are healthy");
    }
  }

  [[nodiscard]] bool IsOverdue() const {
    const Nanos allowed =
        std::max(timing_.patience / 2, conditions_.longest_disuse() + 3 * timing_.detect);
    return is_good() && !conditions_.loses() && undisturbed() > allowed;
  }

  void FindNodesThatMustNotice() {
    const NodeSet staying = cluster_.running() & ~stopping_;
    for (const int i : NodesIn(staying)) {
      const NodeSet now = cluster_[i].reach & staying;
      // Expect nothing if the node also meets new nodes, because that restarts `consensus`.
      if ((now & ~MembersOf(i)) != 0) return notice_.reset();
      if (now == MembersOf(i)) continue;
      notice_->owing |= Only(i);
      notice_->lost |= MembersOf(i) & ~now;
    }
    if (notice_->kind == Notice::kDeath) notice_->since = reason_at_;
  }

  // Forming takes a few turns of the token, and a join message may have to be sent again.
  [[nodiscard]] Nanos forming() const { return 300 * kMillisecond + 10 * conditions_.turn(); }

  void JudgeMerge(Nanos since, Nanos bound) {
    const NodeSet running = cluster_.running();
    const NodeSet apart =
        running & plan_.Where([&](int i) { return (running & ~MembersOf(i)) != 0; });
    if (apart == 0) return;
    verdicts_.Find(
        {since + bound, std::countr_zero(apart)}, "members.prompt/merge",
        fmt::format("still has not formed a new membership {} after the partition was healed",
                    FormatTenths(bound)),
        apart);
  }

  void JudgeExpectedMembershipChange() {
    const Nanos bound = notice_->longest + forming();
    if (now_ <= *notice_->since + bound) return;
    const Notice notice = *std::exchange(notice_, std::nullopt);
    if (!is_good()) return;
    if (notice.kind == Notice::kMerge) return JudgeMerge(*notice.since, bound);
    if (notice.owing == 0) return;
    const bool is_leave = notice.kind == Notice::kLeave;
    const int node = std::countr_zero(notice.owing);
    // A known defect: nodes that have only an address count twice for `token_coefficient`.
    const char* const death = HasOnlyAddress(cluster_.SettingsOf(node), node)
                                  ? "members.prompt/listed-twice"
                                  : "members.prompt/death";
    verdicts_.Find({*notice.since + bound, node}, is_leave ? "members.prompt/leave" : death,
                   fmt::format("still has not formed a new membership {} after losing {}{}",
                               FormatTenths(bound), trace_.NamesOf(notice.lost & MembersOf(node)),
                               is_leave ? ", which shut down cleanly" : ""),
                   notice.owing);
  }

  [[nodiscard]] std::string SentenceOfStall(Nanos since, const ObservedNode& node) const {
    return fmt::format("has reported quorum for {} without a working membership",
                       FormatTenths(now_ - std::max(since, node.held_until)));
  }
  [[nodiscard]] std::string SentenceOfRings(const TimedNode& node) const {
    return fmt::format("formed {} memberships in {}, although no node or link changed", node.rings,
                       FormatTenths(undisturbed()));
  }

  // A long stall that is no finding becomes a remark: on bad links corosync promises nothing, but
  // an administrator wants to know.
  void EndStall(int index, const ObservedNode& node) {
    const std::optional<Nanos> since = std::exchange(At(index).stalled_at, std::nullopt);
    if (since && node.quorum().is_quorate && !verdicts_.HasClause("quorum.stale") &&
        now_ > std::max(*since, node.held_until) + 4 * timing_.detect) {
      verdicts_.Remark({now_, index}, SentenceOfStall(*since, node));
    }
  }

  void RemarkOnRings() {
    const auto most = std::ranges::max_element(nodes_, {}, &TimedNode::rings);
    if (!cluster_.formed() || most->rings < kManyRings || undisturbed() < 4 * timing_.detect ||
        verdicts_.HasClause("members.stable")) {
      return;
    }
    verdicts_.Remark({now_, static_cast<int>(most - nodes_.begin())}, SentenceOfRings(*most));
  }

  const Timing& timing_ = case_.rules.timing;
  Conditions conditions_{plan_, cluster_.FileOf(0)};
  std::vector<TimedNode> nodes_ = std::vector<TimedNode>(plan_.nodes.size());
  NodeSet stopping_ = 0;  // nodes whose daemons a step or a command has asked to end
  NodeSet unread_ = 0;    // nodes that have not read the file of the last reload yet
  Nanos now_ = 0;
  Nanos last_phase_ = 0;
  Nanos held_until_ = 0;
  std::optional<Nanos> reason_at_;
  std::optional<Nanos> reread_at_;
  std::optional<Notice> notice_;
  std::optional<Nanos> bad_since_;   // since when the conditions have not been good
  std::optional<Nanos> first_loss_;  // the time of the fault by which a node first lost a member
  bool has_timed_loss_ = false;
  bool knows_settings_ = true;  // all daemons have the same ones, which no command has changed
  LinkCut cut_ = {.longest_token = timing_.token};  // the last one
  Failover failover_ = Failover::kNotPromised;      // what holds since that cut
  bool has_judged_failover_ = false;
};

}  // namespace

std::unique_ptr<EventJudge> MakeTimeJudge(ClusterJudgeState& all) {
  return std::make_unique<TimeJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
