// An HTML page that shows runs of clusters: a lane for each node, over virtual time. It is one
// file, and has no script.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"

namespace cmapsim {
inline namespace cluster {

// A run to show, with its heading and the command that replays it.
struct RunOnPage {
  std::string title;
  std::string replay;  // a command; may be empty
  ClusterTrace trace;
};

// A part of a run, in the times of its trace. By default it is the whole run.
struct PictureView {
  Nanos from = 0;
  Nanos to = 0;
  int zoom = 1;  // the picture is so many times as wide as the page
};
// The HTML for one run: its timeline, and its lists of events.
struct RenderedPicture {
  std::string figure;
  std::string events;  // the lists of the steps and of what has happened, in the whole run
};

// Escapes the text for HTML.
[[nodiscard]] std::string Html(std::string_view text);
// The HTML with which a page begins, with this title.
[[nodiscard]] std::string PageHead(std::string_view title);
// The legend of the pictures, as HTML.
[[nodiscard]] std::string_view PictureKey();
[[nodiscard]] RenderedPicture RenderPicture(const ClusterTrace& trace,
                                            const PictureView& view = {});
// An HTML paragraph for each finding and each remark of the run.
[[nodiscard]] std::string FormatRemarks(const ClusterTrace& trace);

// The whole page. `remarks` stand above the runs.
[[nodiscard]] std::string FormatClusterPage(const std::vector<std::string>& remarks,
                                            const std::vector<RunOnPage>& runs);

}  // namespace cluster
}  // namespace cmapsim
