#include "conformance/cluster/judge/spec/clauses.h"

#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {

extern const EmbeddedTexts kVotequorumTexts;

std::span<const ClusterClause> ClusterClauses() {
  using enum JudgedWhen;
  static constexpr ClusterClause kClauses[] = {
      {"quorum.split", kAlways,
       "There is no split brain: two partitions are never quorate at once. A partition that cannot "
       "have detected the failure yet does not count."},
      {"quorum.agreed", kAtEnd, "All members of a partition are quorate, or none is."},
      {"quorum.majority", kAtEnd,
       "The whole cluster is quorate. Without options of votequorum, a partition is quorate if and "
       "only if it has a majority."},
      {"quorum.votes", kAlways,
       "Each membership is quorate if votequorum(5) says that it must be, and is not if the page "
       "forbids it."},
      {"quorum.stale", kOnGoodLinks,
       "On good links, no node calls itself quorate for long without a working membership."},
      {"members.prompt", kOnGoodLinks,
       "On good links, a dead node is detected within `token` and `consensus`, and a leave at "
       "once. With udpu, parts merge without waiting for either."},
      {"members.stable", kOnGoodLinks,
       "On good links, no membership ends without a reason, and the membership settles."},
      {"members.return", kAtEnd,
       "After the last failure, all nodes that reach each other are members, and no others."},
      {"members.cmap", kAtEnd, "runtime.members names the same members as quorum does."},
      {"members.answers", kAtEnd,
       "quorum_getquorate and votequorum_getinfo say the same as the callbacks have. With `tools`, "
       "so does corosync-quorumtool."},
      {"links.traffic", kAtEnd,
       "Of knet's links that are connected, data takes those that `link_mode` and "
       "`knet_link_priority` choose."},
      {"links.status", kAtEnd,
       "corosync_cfg_ring_status_get names each link, and the connections that knet's statistics "
       "have. At rest, the status of nodes and links agrees with the configuration and the "
       "network, by their numbers. A reload creates the links that it adds."},
      {"links.crypto", kAlways,
       "A corosync that starts with another cipher or hash than a node does not join that node. "
       "With a cipher or a hash, neither does one with another key."},
      {"links.failover", kAlways,
       "When a link of knet is cut, the membership holds if another link has been whole for 40 s, "
       "and the ping timeout of the cut link is below `token`."},
      {"reload.keys", kAlways,
       "After a reload, a corosync has the keys of one that starts with the new file, and "
       "runtime.config has the numbers of that file's totem section, other than 0 and token. It "
       "ignores no setting that may be reloaded. A `bad_reload` is refused, and at most deletes "
       "keys that its file lacks."},
      {"group.ghost", kAlways,
       "The CPG group has no process whose node is not a member, and in the end none that has "
       "exited."},
      {"group.absent", kAtEnd, "The CPG group has the process of each member node."},
      {"group.whole", kAlways, "Each message arrives as it was sent."},
      {"group.once", kAlways, "Each message arrives once, and after earlier ones of its sender."},
      {"group.order", kAlways, "All processes get the messages in one order."},
      {"group.gap", kAlways,
       "No message is missing, unless the CPG group was notified that its sender had left."},
      {"group.same", kAlways,
       "Processes that go through the same memberships get the same messages in them, the first "
       "and last included."},
      {"group.leave", kAlways, "No process is reported to leave the CPG group unless it is in it."},
      {"group.change", kAlways,
       "The members of the CPG group change by exactly those processes that are reported to join "
       "or leave."},
      {"group.flow", kAtEnd, "A message of each member reaches each member."},
      {"daemon.crash", kAlways, "No corosync crashes."},
      {"daemon.exit", kAlways,
       "No corosync exits without a reason in the plan: a step that ends or removes it, a command, "
       "an older `config_version`, or a start while its interface is down."},
      {"daemon.sanitizer", kAlways,
       "No sanitizer reports an error in a corosync. Every corosync leaks at exit, so leaks count "
       "only with `ASAN_OPTIONS=detect_leaks=1`."},
      {"daemon.hang", kAtEnd, "Each corosync answers, and has stopped if it was asked to."},
      {"daemon.spin", kAlways,
       "No corosync polls for a second without a wait and with almost no data."},
      {"daemon.storm", kAlways,
       "The nodes send at most about 20,000 datagrams a second each, besides the token and `say`."},
      {"daemon.growth", kAlways,
       "No corosync keeps gaining descriptors, shared mappings or memory over eight or more rounds "
       "of the same steps, each of which ends with `measure`."},
      {"program.crash", kAlways, "No process of the plan's programs and commands crashes."},
      {"program.exit", kAlways,
       "No program of the plan ends with an error, unless its corosync has gone, a step "
       "has terminated it, or an earlier instance was still running."},
      {"program.sanitizer", kAlways,
       "No sanitizer reports an error in the plan's programs and commands."},
      {"resource.once", kAlways,
       "No resource of the CIB runs, or is promoted, on more nodes than allowed. No two nodes have "
       "one of the files below /run that the plan's `once` names, checked every 50 ms."},
      {"resource.nowhere", kAlways,
       "At the end, no resource is stopped that a node could run. The id says why it is: fencing, "
       "no-fence-device, no-quorum, unstable, blocked, failed-stop, failed-start or unnoticed."},
      {"resource.place", kAlways,
       "In the end each resource runs, and is promoted, where the plan says."},
      {"resource.outage", kAlways, "No resource is down for longer than the plan allows."},
      {"fencing.all-off", kAlways,
       "Fencing and watchdogs never leave all nodes off. A delay on one fence device "
       "(pcmk_delay_base), or a quorum device, avoids a fence race."},
      {"fencing.loop", kAlways,
       "No node is fenced or reset three times without a step in between."},
      {"fencing.healthy", kAlways,
       "No node is fenced or reset while it is healthy and reaches a majority."},
      {"fencing.fails", kAlways, "All fencing that pacemaker needs succeeds in the end."},
      {"command.expected", kAlways,
       "Each `run` and `call` does what its step says, and corosync accepts each `reload` and "
       "initial key. The plan's `oracles` exit with 0 when the cluster has recovered."},
      {"run.ends", kAlways, "The world reaches none of its bounds, apart from that on real time."}};
  return kClauses;
}

const ClauseRegister& VotequorumClauses() {
  static const ClauseRegister instance =
      Embedded(ClauseRegister::Load({kVotequorumTexts.begin(), kVotequorumTexts.end()}));
  return instance;
}

const Clause* SentenceOfId(std::string_view id) {
  if (TakeTo(id, "/") != "quorum.votes") return nullptr;
  return VotequorumClauses().Find("votequorum." + std::string(TakeTo(id, "-")));
}

bool MatchesId(const std::string& glob, std::string_view id) {
  const Glob checked = Glob::Checked(glob);
  return checked.Matches(id) || checked.Matches(ClauseOfId(id)) ||
         checked.Matches(id.substr(0, id.find('/', ClauseOfId(id).size() + 1)));
}

std::vector<ClusterClause> ClausesMatching(const std::string& glob) {
  std::vector<ClusterClause> clauses;
  for (const ClusterClause& clause : ClusterClauses()) {
    if (MatchesId(std::string(ClauseOfId(glob)), clause.id)) clauses.push_back(clause);
  }
  return clauses;
}

bool NamesClause(std::string_view list, std::string_view clause) {
  while (!list.empty()) {
    std::string_view name = TakeTo(list, ",");
    if (name.ends_with('*') ? clause.starts_with(TakeTo(name, "*")) : clause == name) return true;
  }
  return false;
}

ErrorOr<void> CheckClauseGlob(const std::string& glob) {
  const std::string_view clause = ClauseOfId(glob);
  for (const std::string_view part : {std::string_view(glob), clause}) {
    if (const auto parsed = Glob::Parse(part); !parsed) return Error(parsed.error());
  }
  if (!ClausesMatching(glob).empty()) return {};
  std::vector<std::string_view> ids;
  for (const ClusterClause& known : ClusterClauses()) ids.push_back(known.id);
  return Error("unknown clause " + Quoted(clause) + "; " + Suggestion(clause, ids));
}

std::string IdOfOracle(const ClusterPlan& plan, size_t index) {
  const std::string& name = plan.oracles.at(index).name;
  if (name.empty() && plan.oracles.size() == 1) return kOracleId;
  return kOracleId + ("/" + (name.empty() ? std::to_string(index + 1) : name));
}

ClusterGlob ReadClusterGlob(const std::string& text) {
  // A text with a space names rows of the table, because no id has a space.
  return {.text = text, .selects_rows = text == "none" || text.find(' ') != text.npos};
}

}  // namespace cluster
}  // namespace cmapsim
