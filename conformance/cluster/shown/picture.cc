#include "conformance/cluster/shown/picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <string_view>
#include <utility>

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>cmapsim: clusters</title>
<style>
:root { color-scheme: light dark; --ground: #f7f8f8; --text: #1c2327; --muted: #5a666e;
  --line: #cfd6da; --quorate: #b5e0c6; --alone: #f3dfae; --split: #b3211b; --on-split: #fff;
  --forming: #6a3fa0; --step: #1d5fa8; }
@media (prefers-color-scheme: dark) { :root { --ground: #13171a; --text: #e4e9ec; --muted: #9ba8b0;
  --line: #39444b; --quorate: #1f5238; --alone: #5a4410; --split: #ff9188; --on-split: #13171a;
  --forming: #c3a2f0; --step: #7db4f0; } }
body { margin: 0 auto; padding: 1.5rem; max-width: 75rem; background: var(--ground);
  color: var(--text); font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; margin: 0; } h2 { font-size: 1.15rem; margin: 2rem 0 .25rem; }
p { margin: .25rem 0; } code, ol { font: .85rem/1.6 ui-monospace, monospace; }
ol { padding-left: 3em; }
.finding { color: var(--split); font-weight: 600; } .muted { color: var(--muted); }
figure { margin: .75rem 0; overflow-x: auto; } figure > svg { min-width: 56rem; display: block; }
text { fill: var(--text); font-size: 12px; } text.muted { fill: var(--muted); }
.quorate { fill: var(--quorate); background: var(--quorate); }
.alone { fill: var(--alone); background: var(--alone); }
.split { fill: var(--split); background: var(--split); } .split + svg text { fill: var(--on-split); }
.forming { fill: var(--forming); background: var(--forming); }
.held { fill: var(--text); background: var(--text); }
.got { stroke: var(--muted); background: var(--muted); }
.grid { stroke: var(--line); fill: none; }
line.step { stroke: var(--step); stroke-dasharray: 3 3; } circle.step, text.step { fill: var(--step); }
path.finding { fill: var(--split); stroke: var(--ground); }
.key span { white-space: nowrap; margin-right: 1.2em; font-size: .85rem; }
.key i { display: inline-block; width: 1.4em; height: .9em; margin-right: .35em; }
.key .forming, .key .held { height: .3em; } .key .got { width: 1px; }
</style>
<h1>Clusters over virtual time</h1>
<p class="key"><span><i class="quorate"></i>quorate</span> <span><i class="alone"></i>not quorate</span>
<span><i class="split"></i>quorate beside another part</span>
<span><i class="forming"></i>forms a membership</span> <span><i class="held"></i>stands still</span>
<span><i class="got"></i>gets messages</span></p>
)";

// In the units of the picture.
constexpr double kWidth = 1200;
constexpr double kLeft = 100;
constexpr double kTop = 44;
constexpr double kLane = 54;
constexpr double kBand = 28;

std::string Html(std::string_view text) {
  std::string html;
  for (const char c : text) {
    if (std::string_view("<>&\"'").find(c) != std::string_view::npos) {
      html += fmt::format("&#{};", static_cast<int>(c));
    } else {
      html += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
    }
  }
  return html;
}

class Picture {
 public:
  explicit Picture(const ClusterTrace& trace)
      : trace_(trace),
        begin_(trace.formed()),
        end_(std::max(trace.events.empty() ? 0 : trace.events.back().at, begin_ + kSecond)),
        lanes_(trace.names.size()) {
    // What is found at the last instant needs some room.
    end_ += (end_ - begin_) / 25;
  }

  std::string Draw() {
    DrawAxis();
    for (const ClusterEvent& event : trace_.events) Take(event);
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      EndBand(node, end_);
      EndForming(node, end_);
    }
    return fmt::format(
        R"(<figure><svg viewBox="0 0 {} {}" role="img" aria-label="A lane for each node">)"
        "\n{}{}</svg></figure>\n<ol>\n{}</ol>\n",
        kWidth, Y(std::ssize(lanes_)) + 20, below_, above_, steps_);
  }

 private:
  struct Lane {
    NodeSet members = 0;
    bool quorate = false;
    Nanos held_until = 0;
    Nanos forming_since = -1;
    // The band that is not drawn yet.
    Nanos since = 0;
    std::string_view look = {};
    NodeSet shown = 0;
  };

  [[nodiscard]] double X(Nanos at) const {
    const auto passed = static_cast<double>(std::clamp(at, begin_, end_) - begin_);
    return kLeft + passed / static_cast<double>(end_ - begin_) * (kWidth - kLeft - 10);
  }
  [[nodiscard]] static double Y(int64_t node) { return kTop + static_cast<double>(node) * kLane; }
  Lane& At(int node) { return lanes_[static_cast<size_t>(node)]; }

  void DrawAxis() {
    const double bottom = Y(std::ssize(lanes_));
    Nanos unit = kSecond;
    for (int i = 0; (end_ - begin_) / unit > 14; ++i) unit = i % 3 == 1 ? unit / 2 * 5 : unit * 2;
    for (Nanos at = 0; at <= end_ - begin_; at += unit) {
      below_ += fmt::format(R"(<path class="grid" d="M{0:.1f} {1}V{2}"/>)"
                            R"(<text class="muted" x="{0:.1f}" y="{3}" text-anchor="middle">)"
                            "{4} s</text>\n",
                            X(begin_ + at), kTop - 8, bottom - 4, bottom + 10, at / kSecond);
    }
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      below_ += Label(0, Y(node), kLeft - 6, trace_.NameOf(node));
      below_ +=
          fmt::format(R"(<path class="grid" d="M{} {}H{}"/>)", kLeft, Y(node) + kBand / 2, X(end_));
    }
  }

  // An inner picture cuts off what is too long.
  static std::string Label(double x, double y, double width, const std::string& text) {
    return fmt::format(R"(<svg x="{0:.1f}" y="{1}" width="{2:.1f}" height="{3}">)"
                       R"(<text x="4" y="18"><title>{4}</title>{4}</text></svg>)"
                       "\n",
                       x, y, width, kBand, Html(text));
  }

  [[nodiscard]] std::string Box(std::string_view look, Nanos from, Nanos to, double y,
                                double height, const std::string& title) const {
    if (to <= begin_) return {};
    return fmt::format(R"(<rect class="{}" x="{:.1f}" y="{}" width="{:.1f}" height="{}">)"
                       "<title>{}, {} to {} s</title></rect>",
                       look, X(from), y, std::max(X(to) - X(from) - 1, 1.5), height, Html(title),
                       FormatSeconds(std::max(from, begin_) - begin_), FormatSeconds(to - begin_));
  }

  void EndBand(int node, Nanos at) {
    const Lane& lane = At(node);
    if (lane.shown == 0 || at <= begin_) return;
    const std::string members = trace_.NamesOf(lane.shown);
    const std::string title = (lane.look == "alone" ? "not quorate: " : "quorate: ") + members;
    below_ += Box(lane.look, lane.since, at, Y(node), kBand, title);
    below_ += Label(X(lane.since), Y(node), std::max(X(at) - X(lane.since) - 3, 0.0), members);
  }

  void EndForming(int node, Nanos at) {
    const Nanos since = std::exchange(At(node).forming_since, -1);
    if (since >= 0) above_ += Box("forming", since, at, Y(node) + kBand, 4, "forms a membership");
  }

  void UpdateBands(Nanos at) {
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      Lane& lane = At(node);
      const bool split =
          lane.held_until <= at && std::ranges::any_of(lanes_, [&](const Lane& other) {
            return other.quorate && other.held_until <= at && (other.members & lane.members) == 0;
          });
      const std::string_view look = !lane.quorate ? "alone" : split ? "split" : "quorate";
      if (look == lane.look && lane.members == lane.shown) continue;
      EndBand(node, at);
      lane.since = at;
      lane.look = look;
      lane.shown = lane.members;
    }
  }

  void DrawStep(const ClusterEvent& event) {
    const double x = X(event.at);
    above_ += fmt::format(R"(<line class="step" x1="{0:.1f}" x2="{0:.1f}" y1="{1}" y2="{2}"/>)", x,
                          kTop - 18, Y(std::ssize(lanes_)) - 8);
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      if (!Has(static_cast<NodeSet>(event.number(1)), node)) continue;
      above_ += fmt::format(R"(<circle class="step" cx="{:.1f}" cy="{}" r="3"/>)", x, Y(node));
    }
    // Labels of steps that come close together stand side by side, and name only their numbers.
    const std::string verb = event.text.substr(0, event.text.find(':'));
    const std::string label = fmt::format("{} {}", ++count_, verb);
    const size_t row = free_[0] <= x || free_[0] <= free_[1] ? 0 : 1;
    const double left = std::max(x - 3, free_[row]);
    const std::string shown = left > x ? std::to_string(count_) : label;
    free_[row] = left + 7 * static_cast<double>(shown.size()) + 4;
    above_ += fmt::format(R"(<text class="step" x="{:.1f}" y="{}"><title>{}</title>{}</text>)"
                          "\n",
                          left, row == 0 ? 24 : 11, Html(event.text), Html(shown));
    steps_ +=
        fmt::format("<li>{} s: {}</li>\n", FormatSeconds(event.at - begin_), Html(event.text));
  }

  void DrawFinding(const ClusterEvent& event) {
    const int node = event.node != kNoNode
                         ? event.node
                         : std::countr_zero(static_cast<NodeSet>(event.number(0)));
    const double y = Y(node < std::ssize(lanes_) ? node : 0);
    above_ +=
        fmt::format(R"(<path class="finding" d="M{:.1f} {}l-9 -15h18z"><title>{}</title></path>)"
                    "\n",
                    X(event.at), y + 3, Html(event.text));
  }

  void Take(const ClusterEvent& event) {
    if (event.kind == EventKind::kStep) DrawStep(event);
    if (event.kind == EventKind::kFinding) DrawFinding(event);
    if (event.node == kNoNode || event.node >= std::ssize(lanes_)) return;
    Lane& lane = At(event.node);
    if (event.kind == EventKind::kGot && event.at >= begin_) {
      below_ += fmt::format(R"(<path class="got" d="M{:.1f} {}v7"/>)", X(event.at),
                            Y(event.node) + kBand + 6);
    }
    if (event.kind == EventKind::kHeld) {
      lane.held_until = event.number(0);
      above_ += Box("held", event.at, lane.held_until, Y(event.node) - 5, 4, "stands still");
    }
    const bool ends = event.kind == EventKind::kEnd || event.kind == EventKind::kKill;
    const bool phase = event.kind == EventKind::kPhase;
    if (ends || (phase && event.number(0) == static_cast<int>(Phase::kReady))) {
      EndForming(event.node, event.at);
    } else if (phase && lane.forming_since < 0) {
      lane.forming_since = event.at;
    }
    if (ends || event.kind == EventKind::kQuorum) {
      lane.quorate = !ends && event.number(0) != 0;
      lane.members = ends ? 0 : static_cast<NodeSet>(event.number(1));
    }
    UpdateBands(event.at);
  }

  const ClusterTrace& trace_;
  const Nanos begin_;
  Nanos end_;
  std::vector<Lane> lanes_;
  std::string below_;
  std::string above_;
  std::string steps_;
  int count_ = 0;
  std::array<double, 2> free_ = {};  // where the next label can begin, in each row
};

}  // namespace

std::string FormatClusterPage(const std::vector<std::string>& remarks,
                              const std::vector<ShownRun>& runs) {
  std::string page(kPageHead);
  for (const std::string& remark : remarks) page += "<p>" + Html(remark) + "</p>\n";
  for (const ShownRun& run : runs) {
    page += "<h2>" + Html(run.title) + "</h2>\n";
    for (const ClusterEvent& event : run.trace.events) {
      if (event.kind != EventKind::kFinding && event.kind != EventKind::kRemark) continue;
      const bool found = event.kind == EventKind::kFinding;
      const size_t end = found ? std::min(event.text.find(' '), event.text.size()) : 0;
      page += fmt::format(R"(<p class="{}">{} s: {} {}{}</p>)"
                          "\n",
                          found ? "finding" : "muted", FormatSeconds(event.at - run.trace.formed()),
                          event.node == kNoNode ? "" : Html(run.trace.NameOf(event.node)) + ":",
                          Html(event.text.substr(end)),
                          found ? " (" + Html(event.text.substr(0, end)) + ")" : "");
    }
    page += Picture(run.trace).Draw();
    if (!run.replay.empty()) page += "<p><code>" + Html(run.replay) + "</code></p>\n";
  }
  return page + "</html>\n";
}

}  // namespace cluster
}  // namespace cmapsim
