// In real time, a busy machine, the limits of a real node, or a command whose effects nobody has
// seen can cause what the clauses forbid. Such a finding is not judged.
#include <fmt/format.h>

#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Clauses with bounds of a few tenths of a second, or that depend on the order of recorded events.
constexpr char kOfTime[] =
    "quorum.stale,members.prompt,members.stable,daemon.spin,daemon.storm,program.exit,"
    "command.expected,links.failover";
// Clauses that a lost token can break, since it is a failure that the plan does not have. A crash
// is a defect even then.
constexpr char kOfFailures[] =
    "quorum.*,members.*,reload.*,group.*,daemon.exit,daemon.hang,resource.*,fencing.*,"
    "links.traffic,links.status";

class RealTimeJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  // This is BeforeEvent and not TakeEvent, so that a delay is recorded before the other judges can
  // report a deadline that was missed because of it.
  void BeforeEvent(const ClusterEvent& event) override {
    if (event.kind == EventKind::kRealTime) {
      is_real_ = true;
      verdicts_.Doubt("resource.outage",
                      "with --real-time, the outage depends on this machine's speed");
    }
    if (!is_real_) return;
    // Delays before the cluster has formed are ignored, because starting all nodes at once keeps
    // any small machine busy.
    if (event.kind == EventKind::kFormed && !may_lose_token_) verdicts_.EndDoubt(kOfTime);
    if (const auto* const delayed = event.If<ev::Delayed>()) OnDelay(delayed->duration);
    const auto* const runs = event.If<ev::Runs>();
    if ((runs != nullptr && runs->source != Source::kService) ||
        (event.kind == EventKind::kStep && StepOf(event).verb == Verb::kRun)) {
      verdicts_.Doubt(
          "daemon.exit",
          "in real time, a command may have terminated corosync without cmapsim noticing");
      verdicts_.Suspend(event.at, "program.crash",
                        "in real time, cmapsim sees only a command's exit status", "program.crash");
    }
    // The message is always in English, because commands run with LC_ALL=C.
    if (const auto* const output = event.If<ev::Output>();
        output != nullptr && output->line.find("Read-only file system") != std::string::npos) {
      verdicts_.Doubt("command.expected,program.exit",
                      "a command tried to write to a directory that is read-only with --real-time");
    }
  }

 private:
  void OnDelay(Nanos duration) {
    const std::string why = fmt::format(
        "a process was delayed by {} ms because this machine is busy", duration / kMillisecond);
    verdicts_.Doubt(kOfTime, why);
    if (duration < case_.rules.timing.token / 5) return;
    may_lose_token_ = true;
    verdicts_.Doubt(kOfFailures, why);
  }

  bool is_real_ = false;
  bool may_lose_token_ = false;
};

}  // namespace

std::unique_ptr<EventJudge> MakeRealTimeJudge(ClusterJudgeState& all) {
  return std::make_unique<RealTimeJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
