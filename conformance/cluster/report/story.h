// The events of a cluster as lines for people, one event after the other.
//
//   ClusterStory story(false, &Fitted);
//   while (...) Print(story.Continue(trace));
//   Print(story.Finish(trace));
#pragma once

#include <map>
#include <optional>
#include <string>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/pacemaker/pacemaker_story.h"

namespace cmapsim {
inline namespace cluster {

// Formats a growing trace: a line for each step, change of quorum, line of output and finding.
class ClusterStory {
 public:
  // `verbose`: the daemons' logs and the changes of the group, too. `fit` wraps a line; what others
  // have printed stays whole.
  ClusterStory(bool verbose, std::string (*fit)(const std::string&))
      : verbose_(verbose), fit_(fit) {}

  // The lines of the events that the trace has got since the last call. Times count from the
  // forming of the cluster, so there are none before that, unless it takes long.
  [[nodiscard]] std::string Continue(const ClusterTrace& trace);
  // The remaining lines, even of a cluster that has not formed.
  [[nodiscard]] std::string Finish(const ClusterTrace& trace);

 private:
  bool verbose_;
  std::string (*fit_)(const std::string&);
  PacemakerStory pacemaker_;
  size_t told_ = 0;  // the number of events told so far
  std::optional<Nanos> formed_;
  bool begun_ = false;                 // the forming is told
  std::map<int, std::string> quorum_;  // the last line of each node about quorum
};

}  // namespace cluster
}  // namespace cmapsim
