// Judges one run of a cluster by the clauses of docs/guides/cluster.md, while it happens.
//
//   ClusterJudge judge({plan, RulesOf(plan, configuration)});
//   judge.Read(lines_of_the_world);        // as often as there are new ones
//   judge.Finish("exit 0");
//   judge.trace().findings();
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {

class ClusterJudge {
 public:
  explicit ClusterJudge(ClusterCase judged);
  ClusterJudge(const ClusterJudge&) = delete;
  ClusterJudge& operator=(const ClusterJudge&) = delete;

  // Takes whole lines. It ignores those behind a trouble, so that the result does not depend on how
  // far the world has come by then.
  void Read(std::string_view lines);
  // The run ends for a reason that is not among its events. The first trouble counts.
  void GiveUp(const std::string& why) { verdicts_.GiveUp({why}); }
  // As in Verdicts. It is read before the event that it belongs to.
  void KeepStack(int node, const std::string& program, KeptStack stack) {
    verdicts_.KeepStack(node, program, std::move(stack));
  }
  // `ending`: of the world.
  void Finish(const std::string& ending);

  // The events so far, with findings and remarks in the order in which they were made. It only
  // grows. What the plan allows is a remark.
  [[nodiscard]] const ClusterTrace& trace() const { return trace_; }
  [[nodiscard]] std::optional<ClusterTrouble> trouble() const;

 private:
  void AddVerdicts();
  void Keep(ClusterEvent event);

  const ClusterCase case_;
  ClusterTrace trace_;
  RecoveryLog recoveries_;
  Verdicts verdicts_;
  std::vector<std::unique_ptr<EventJudge>> judges_;
  Nanos now_ = 0;
  bool is_over_ = false;
};

}  // namespace cluster
}  // namespace cmapsim
