#include "conformance/cluster/judge/spec/clauses.h"

#include "conformance/spec/packed/packed_yaml.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {

extern const EmbeddedTexts kPackedVotequorum;

std::span<const ClusterClause> ClusterClauses() {
  using enum JudgedWhen;
  static constexpr ClusterClause kClauses[] = {
      {"quorum.split", kAlways,
       "There is no split brain: two partitions are never quorate at once. A partition is exempt "
       "until it has had time to detect the failure."},
      {"quorum.agreed", kAtEnd, "Either all members of a partition are quorate, or none is."},
      {"quorum.majority", kAtEnd,
       "A cluster is quorate when all its nodes are present. Unless votequorum options are set, a "
       "partition is quorate if and only if it has a majority."},
      {"quorum.votes", kAlways,
       "Whether a membership is quorate follows the rules in votequorum(5)."},
      {"quorum.stale", kOnGoodLinks,
       "If the links are healthy, a node without a working membership soon stops reporting "
       "quorum."},
      {"members.prompt", kOnGoodLinks,
       "If the links are healthy, a dead node is detected within the sum of the `token` and "
       "`consensus` timeouts, and a clean shutdown is detected immediately. With udpu, partitions "
       "merge without waiting for these timeouts."},
      {"members.stable", kOnGoodLinks,
       "If the links are healthy, the membership does not change without a reason, and it settles "
       "after a fault."},
      {"members.return", kAtEnd,
       "After the last fault, each node's membership consists of exactly the nodes that it can "
       "reach."},
      {"members.cmap", kAtEnd,
       "The runtime.members keys list the same members as the quorum service."},
      {"members.answers", kAtEnd,
       "The results of quorum_getquorate and votequorum_getinfo agree with the last callbacks. If "
       "the plan sets `tools`, the output of corosync-quorumtool must agree too."},
      {"links.traffic", kAtEnd,
       "Data is sent over the connected knet links that `link_mode` and `knet_link_priority` "
       "select. This is checked only if `talk` is enabled and the cluster has several links and at "
       "most 8 machines."},
      {"links.status", kAtEnd,
       "corosync_cfg_ring_status_get lists every link and agrees with knet's statistics about "
       "which nodes are connected. In a stable cluster, the reported status of each node and link "
       "matches the configuration and the network. If a reload adds a link, corosync creates it."},
      {"links.crypto", kAlways,
       "A node does not join nodes that use a different cipher or hash. If a cipher or hash is "
       "set, it also does not join nodes that use a different key."},
      {"links.failover", kAlways,
       "No member is lost when a knet link is cut, provided that another link has been healthy for "
       "40 s and the cut link's ping timeout is below `token`."},
      {"reload.keys", kAlways,
       "After a reload, corosync has the same keys as a daemon that was started with the new file. "
       "The numeric settings in the file's totem section appear in runtime.config, except for "
       "`token` and values of 0. No reloadable setting is ignored. corosync rejects the file of a "
       "`bad_reload` step and changes nothing, except that it may delete the CMAP keys that this "
       "file omits."},
      {"group.ghost", kAlways,
       "A CPG group contains only processes on nodes that are in the cluster. At the end of the "
       "run, it also contains no process that has exited."},
      {"group.absent", kAtEnd, "The CPG group contains the test process of every member node."},
      {"group.whole", kAlways, "Each CPG message arrives unchanged."},
      {"group.once", kAlways,
       "No CPG message is delivered twice, and each sender's messages arrive in the order in which "
       "they were sent."},
      {"group.order", kAlways, "All processes receive the CPG messages in the same order."},
      {"group.gap", kAlways,
       "A process receives all of a sender's CPG messages without gaps, unless it was notified "
       "that the sender had left."},
      {"group.same", kAlways,
       "Processes that go through the same memberships receive the same messages in each "
       "membership, including the first and last messages."},
      {"group.leave", kAlways,
       "A process is reported as leaving a CPG group only if it was a member."},
      {"group.change", kAlways,
       "Each change in a CPG group's `member_list` matches the `joined_list` and `left_list` of "
       "the same callback."},
      {"group.flow", kAtEnd, "Every member can send a CPG message that reaches all members."},
      {"daemon.crash", kAlways, "corosync does not crash."},
      {"daemon.exit", kAlways,
       "corosync exits only if a step stops it or removes its node, a command terminates it, its "
       "`config_version` is outdated, or it starts while its network interface is down."},
      {"daemon.sanitizer", kAlways,
       "No sanitizer reports an error in corosync. corosync always leaks memory at exit, so leaks "
       "count only with `ASAN_OPTIONS=detect_leaks=1`."},
      {"daemon.hang", kAtEnd, "corosync responds to clients, and exits when it is asked to stop."},
      {"daemon.spin", kAlways,
       "corosync does not busy-loop: it never polls for a second without either blocking or "
       "transferring a significant amount of data."},
      {"daemon.storm", kAlways,
       "Each node sends at most about 20,000 datagrams per second, excluding the token and any "
       "messages that `say` steps send."},
      {"daemon.growth", kAlways,
       "corosync does not leak file descriptors, shared mappings or memory. The test needs eight "
       "or more rounds of the same steps, each ending with `measure`."},
      {"program.crash", kAlways,
       "The plan's programs and commands do not crash, and neither do their child processes."},
      {"program.exit", kAlways,
       "None of the plan's programs exits with an error. An error is allowed if the node's "
       "corosync has exited, a step terminated the program, or an earlier instance was still "
       "running."},
      {"program.sanitizer", kAlways,
       "No sanitizer reports an error in the plan's programs and commands."},
      {"resource.once", kAlways,
       "No CIB resource is running or promoted on more nodes than allowed. No file that is listed "
       "in the plan's `once` exists on two nodes at the same time; this is checked every 50 ms."},
      {"resource.nowhere", kAlways,
       "At the end, every resource that could run on some node is running. The finding's id ends "
       "with the cause: `fencing`, `no-fence-device`, `no-quorum`, `unstable`, `blocked`, "
       "`failed-stop`, `failed-start` or `unnoticed`."},
      {"resource.place", kAlways,
       "At the end, each resource is running or promoted on the nodes that the plan expects."},
      {"resource.outage", kAlways, "No resource is down for longer than the plan allows."},
      {"fencing.all-off", kAlways,
       "Fencing and watchdogs never leave all nodes powered off. To avoid a fence race, add a "
       "quorum device, or set a delay (pcmk_delay_base) on one fence device."},
      {"fencing.loop", kAlways,
       "No node is fenced or reset three times between two steps of the plan."},
      {"fencing.healthy", kAlways,
       "No node is fenced or reset while it is healthy and can reach a majority."},
      {"fencing.fails", kAlways,
       "Every fencing operation that pacemaker needs eventually succeeds."},
      {"command.expected", kAlways,
       "Each `run` and `call` step gives the expected result, and corosync accepts each `reload` "
       "and each initial key. The plan's `oracles` exit with status 0 after the cluster has "
       "recovered."},
      {"run.ends", kAlways,
       "The simulation does not reach any of its limits. A run that reaches the real-time limit is "
       "reported as not judged instead of as a violation."}};
  return kClauses;
}

const ClauseRegister& VotequorumClauses() {
  static const ClauseRegister instance =
      Embedded(ClauseRegister::Load(UnpackYaml(kPackedVotequorum.front().text)));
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
