// Judges one run of a cluster by its clauses (conformance/cluster/judge/spec/clauses.h), while it
// happens.
//
//   ClusterJudge judge({plan, RulesOf(plan, configuration)});
//   judge.Read(lines_of_the_world);        // as often as there are new ones
//   judge.Finish(RunEnding::Parse("exit 0"));
//   judge.trace().findings();
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/verdicts.h"
#include "sim/plan/ending/run_ending.h"

namespace cmapsim {
inline namespace cluster {

class ClusterJudge {
 public:
  explicit ClusterJudge(ClusterCase judged);
  ClusterJudge(const ClusterJudge&) = delete;
  ClusterJudge& operator=(const ClusterJudge&) = delete;

  // Takes whole lines. It ignores those behind a problem, so that the result does not depend on how
  // far the world has come by then.
  void Read(std::string_view lines);
  // The run ends for a reason that is not among its events. The first problem counts.
  void GiveUp(const std::string& why) { verdicts_.GiveUp({why}); }
  // See Verdicts::KeepStack. A stack arrives before the event that it belongs to.
  void KeepStack(int node, const StackOwner& owner, KeptStack stack) {
    verdicts_.KeepStack(node, owner, std::move(stack));
  }
  // `ending` says how the world ended.
  void Finish(const RunEnding& ending);

  // The events so far, with findings and remarks in the order in which they were made. It only
  // grows.
  [[nodiscard]] const ClusterTrace& trace() const { return trace_; }
  [[nodiscard]] std::optional<ClusterProblem> problem() const;
  // What the DC has answered at the end of the run (scheduler_answer.h). No trace has it.
  [[nodiscard]] const std::string& scheduler_output() const { return scheduler_output_; }

 private:
  void TakeEvent(const ClusterEvent& event);
  void TakeSimulatedEffects(const ClusterEvent& event);
  void AddToTrace(ClusterEvent event);

  ClusterJudgeState all_;
  const ClusterCase& case_ = all_.given;
  ClusterTrace& trace_ = all_.trace;
  Verdicts& verdicts_ = all_.verdicts;
  std::vector<std::unique_ptr<EventJudge>> judges_;
  std::string scheduler_output_;
  Nanos now_ = 0;
  bool has_bad_file_ = false;  // that of a step `bad_reload`
  bool is_over_ = false;
};

}  // namespace cluster
}  // namespace cmapsim
