#include "conformance/cluster/report/picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <string_view>
#include <utility>

#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/cluster/pacemaker/pacemaker_story.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kPageHead = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>TITLE</title>
<style>
:root { color-scheme: light dark; --ground: #f7f8f8; --text: #1c2327; --muted: #5a666e;
  --line: #cfd6da; --quorate: #b5e0c6; --alone: #f3dfae; --split: #b3211b; --on-split: #fff;
  --forming: #6a3fa0; --step: #1d5fa8; --off: #2b3338; --runs: #c4dcf5; }
@media screen and (prefers-color-scheme: dark) { :root { --ground: #13171a; --text: #e4e9ec; --muted: #9ba8b0;
  --line: #39444b; --quorate: #1f5238; --alone: #5a4410; --split: #ff9188; --on-split: #13171a;
  --forming: #c3a2f0; --step: #7db4f0; --off: #c9d1d6; --runs: #1f4468; } }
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
.off { fill: var(--off); background: var(--off); } .off + svg text { fill: var(--ground); }
.runs { fill: var(--runs); background: var(--runs); }
.dc { fill: none; stroke: var(--muted); } text.dc { fill: var(--muted); stroke: none; font-size: 10px; }
path.fence { fill: none; stroke: var(--split); stroke-width: 2.5; marker-end: url(#head); }
path.fence.failed { stroke-width: 1; stroke-dasharray: 2 3; } #head { fill: var(--split); }
text.fence { fill: var(--split); font-weight: 700; font-size: 13px; stroke: var(--ground);
  stroke-width: 4px; paint-order: stroke; }
ul { font: .85rem/1.6 ui-monospace, monospace; }
.forming { fill: var(--forming); background: var(--forming); }
.held { fill: var(--text); background: var(--text); }
.got { stroke: var(--muted); background: var(--muted); }
.grid { stroke: var(--line); fill: none; }
line.step { stroke: var(--step); stroke-dasharray: 3 3; } circle.step, text.step { fill: var(--step); }
path.finding { fill: var(--split); stroke: var(--ground); }
.key span { display: inline-block; margin-right: 1.2em; font-size: .85rem; }
.key i { display: inline-block; width: 1.4em; height: .9em; margin-right: .35em; }
.key .forming, .key .held { height: .3em; } .key .got { width: 1px; }
.verdict { font-size: 1.15rem; }
</style>
<svg width="0" height="0" style="position: absolute" aria-hidden="true"><marker id="head"
  viewBox="0 0 4 4" refX="3" refY="2" markerWidth="4" markerHeight="4" orient="auto">
<path d="M0 0L4 2L0 4z"/></marker></svg>
)";

constexpr std::string_view kKey =
    R"(<p class="key"><span><i class="quorate"></i>quorate</span> <span><i class="alone"></i>not quorate</span>
<span><i class="split"></i>split brain, or a resource that is down or runs on too many nodes</span>
<span><i class="off"></i>off</span> <span><i class="runs"></i>resource running</span>
<span><i class="forming"></i>forming a membership</span> <span><i class="held"></i>frozen</span>
<span><i class="got"></i>receiving messages</span></p>
)";

// In the units of the picture.
constexpr double kWidth = 1200;
constexpr double kLeft = 100;
constexpr double kTop = 44;
constexpr double kLane = 54;
constexpr double kBand = 28;

bool ChangesLinks(const ClusterEvent& event) {
  const auto* const step = event.If<ev::Step>();
  const StepRow* const row = step ? FindStepRow(step->verb) : nullptr;
  return row != nullptr && row->changes_network();
}

class Picture {
 public:
  Picture(const ClusterTrace& trace, const PictureView& view)
      : trace_(trace),
        begin_(trace.formed()),
        from_(std::max(view.from, begin_)),
        zoom_(view.zoom),
        end_(std::max(trace.events.empty() ? 0 : trace.events.back().at, begin_ + kSecond)),
        lanes_(trace.names.size()),
        resources_(trace),
        has_links_(std::ranges::any_of(trace.events, &ChangesLinks)) {
    // A whole run gets a right margin, for the marks of findings at its last instant.
    end_ = view.to > from_ ? std::min(view.to, end_) : end_ + (end_ - begin_) / 25;
  }

  RenderedPicture Render() {
    RenderAxis();
    for (const ClusterEvent& event : trace_.events) RenderEvent(event);
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      EndBand(node, end_);
      EndForming(node, end_);
      EndPowerOffBand(node, end_);
      EndFrozenBand(node, end_);
      EndCoordinator(node, end_);
    }
    EndLinks(end_);
    RenderResources();
    return {
        fmt::format(R"(<figure><svg viewBox="0 0 {} {}" style="width: {}00%" role="img")"
                    " aria-label=\"A lane for each node\">\n{}{}{}</svg></figure>\n",
                    width(), Bottom() + 20, zoom_, below_, above_, fences_),
        "<ol>\n" + steps_ + "</ol>\n" + (course_.empty() ? "" : "<ul>\n" + course_ + "</ul>\n")};
  }

 private:
  struct Lane {
    Nanos held_until = 0;
    Nanos held_since = -1;
    Nanos forming_since = -1;
    Nanos coordinator_since = -1;
    Nanos off_since = -1;
    std::string off = {};  // why the node is off
    // The band that is not rendered yet.
    Nanos since = 0;
    std::string_view look = {};
    NodeSet shown = 0;
  };

  [[nodiscard]] double width() const { return kWidth * zoom_; }
  [[nodiscard]] bool IsInView(Nanos since, Nanos until) const {
    return until > from_ && since <= end_;
  }
  [[nodiscard]] double X(Nanos at) const {
    const auto passed = static_cast<double>(std::clamp(at, from_, end_) - from_);
    return kLeft + passed / static_cast<double>(end_ - from_) * (width() - kLeft - 10);
  }
  [[nodiscard]] static double Y(int64_t node) { return kTop + static_cast<double>(node) * kLane; }
  // Below the nodes come the links, and then the resources.
  [[nodiscard]] double YOfRow(size_t row) const {
    return Y(std::ssize(lanes_)) + static_cast<double>(row) * (kBand + 6);
  }
  [[nodiscard]] double Bottom() const {
    return YOfRow(resources_.all().size() + (has_links_ ? 1 : 0));
  }
  Lane& At(int node) { return lanes_[static_cast<size_t>(node)]; }

  void RenderAxis() {
    const double bottom = Bottom();
    Nanos unit = kSecond;
    for (int i = 0; (end_ - from_) / zoom_ / unit > 14; ++i)
      unit = i % 3 == 1 ? unit / 2 * 5 : unit * 2;
    for (Nanos at = (from_ - begin_ + unit - 1) / unit * unit; at <= end_ - begin_; at += unit) {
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

  // The label is a nested <svg>, which clips a text that is too long.
  static std::string Label(double x, double y, double width, const std::string& text) {
    return fmt::format(R"(<svg x="{0:.1f}" y="{1}" width="{2:.1f}" height="{3}">)"
                       R"(<text x="4" y="18"><title>{4}</title>{4}</text></svg>)"
                       "\n",
                       x, y, width, kBand, Html(text));
  }

  [[nodiscard]] std::string Box(std::string_view look, Nanos from, Nanos to, double y,
                                double height, const std::string& title) const {
    if (!IsInView(from, to)) return {};
    return fmt::format(R"(<rect class="{}" x="{:.1f}" y="{}" width="{:.1f}" height="{}">)"
                       "<title>{}, {} to {} s</title></rect>",
                       look, X(from), y, std::max(X(to) - X(from) - 1, 1.5), height, Html(title),
                       FormatSeconds(std::max(from, begin_) - begin_), FormatSeconds(to - begin_));
  }

  void EndBand(int node, Nanos at) {
    const Lane& lane = At(node);
    const std::string state = lane.look == "alone" ? "not quorate: " : "quorate: ";
    if (lane.shown != 0)
      RenderBand(lane.look, lane.since, at, Y(node), trace_.NamesOf(lane.shown), state);
  }

  void EndForming(int node, Nanos at) {
    const Nanos since = std::exchange(At(node).forming_since, -1);
    if (since >= 0) above_ += Box("forming", since, at, Y(node) + kBand, 4, "forming a membership");
  }

  void RenderBand(std::string_view look, Nanos from, Nanos to, double y, const std::string& text,
                  const std::string& title_prefix = {}) {
    if (!IsInView(from, to)) return;
    below_ += Box(look, from, to, y, kBand, title_prefix + text);
    below_ += Label(X(from), y, std::max(X(to) - X(from) - 3, 0.0), text);
  }

  void EndPowerOffBand(int node, Nanos at) {
    const Nanos since = std::exchange(At(node).off_since, -1);
    if (since >= 0) RenderBand("off", since, at, Y(node), "off" + std::exchange(At(node).off, {}));
  }

  void EndFrozenBand(int node, Nanos at) {
    Lane& lane = At(node);
    lane.held_until = std::min(lane.held_until, at);
    const Nanos since = std::exchange(lane.held_since, -1);
    if (since >= 0) above_ += Box("held", since, lane.held_until, Y(node) - 5, 4, "frozen");
  }

  void EndCoordinator(int node, Nanos at) {
    const Nanos since = std::exchange(At(node).coordinator_since, -1);
    if (since < 0 || !IsInView(since, at)) return;
    below_ += Box("dc", since, at, Y(node) + kBand + 5, 11, "is the DC");
    if (X(at) - X(since) < 20) return;
    below_ += fmt::format(R"(<text class="dc" x="{:.1f}" y="{}">DC</text>)", X(since) + 3,
                          Y(node) + kBand + 14);
  }

  void EndLinks(Nanos at) {
    if (!links_.empty())
      RenderBand("alone", links_since_, at, YOfRow(0), std::exchange(links_, {}));
    links_since_ = at;
  }

  void RenderResources() {
    size_t row = 0;
    if (has_links_) below_ += Label(0, YOfRow(row++), kLeft - 6, "links");
    for (const auto& resource : resources_.all()) {
      const ResourceState& state = resource.second;
      const double y = YOfRow(row++);
      below_ += Label(0, y, kLeft - 6, resource.first);
      for (size_t i = 1; i < state.placements.size(); ++i) {
        const Placement& placement = state.placements[i];
        const auto is_same = [&](const Placement& next) {
          return state.ReachableOn(next) == state.ReachableOn(placement);
        };
        while (i + 1 < state.placements.size() && is_same(state.placements[i + 1])) ++i;
        const Nanos to = i + 1 < state.placements.size() ? state.placements[i + 1].since : end_;
        const NodeSet nodes = state.ReachableOn(placement);
        const bool is_right =
            nodes != 0 &&
            std::popcount(nodes) <= (state.most_promoted > 0 ? state.most_promoted : state.most);
        const std::string verb = state.most_promoted > 0 ? "promoted on " : "on ";
        RenderBand(is_right ? "runs" : "split", placement.since, to, y,
                   nodes == 0 ? "down" : verb + trace_.NamesOf(nodes));
      }
    }
  }

  // Arrows that go down bend to the left, and the others to the right. So those of a race differ.
  void RenderFence(const ClusterEvent& event) {
    const auto effect = event.As<ev::Fence>().effect;
    const int target = event.As<ev::Fence>().target;
    const bool fails = effect == FenceEffect::kFails;
    const bool fences = FencesNode(effect);
    if (!IsInView(event.at, event.at + 1) || target < 0 || target >= std::ssize(lanes_) ||
        !(fails || fences))
      return;
    const double x = X(event.at);
    const double side = target > event.node ? -1 : 1;
    const double from = Y(event.node) + (side < 0 ? kBand : 0);
    const double to = Y(target) + (side < 0 ? 0 : kBand);
    const std::string text = trace_.NameOf(event.node) + (fails ? " fails to fence " : " fences ") +
                             trace_.NameOf(target);
    fences_ += fmt::format(
        R"(<path class="fence{}" d="M{:.1f} {}Q{:.1f} {} {:.1f} {}"><title>{}</title></path>)",
        fails ? " failed" : "", x + 3 * side, from, x + 24 * side, (from + to) / 2, x + 3 * side,
        to, Html(text));
    // If a label has no space on the left, put it on the right, one line higher.
    const double length = 7.5 * static_cast<double>(text.size());
    const bool is_left = side < 0 && x - 24 - length > 0;
    const double left = is_left ? x - 24 - length : std::min(x + 24, width() - length);
    const double y = Y(std::max<int64_t>(event.node, target)) - (side < 0 && !is_left ? 16 : 3);
    if (left < label_ends_[y]) return;
    label_ends_[y] = left + length;
    fences_ +=
        fmt::format(R"(<text class="fence" x="{:.1f}" y="{}" text-anchor="{}">{}</text>)"
                    "\n",
                    is_left ? left + length : left, y, is_left ? "end" : "start", Html(text));
  }

  void TakePacemakerEvent(const ClusterEvent& event, Lane& lane) {
    if (event.kind == EventKind::kFence) RenderFence(event);
    if (event.kind == EventKind::kPower)
      lane.off = ": " + CauseOfPowerOff(trace_, event.As<ev::Power>());
    if (event.kind == EventKind::kKill && lane.off_since < 0) lane.off_since = event.at;
    if (event.kind == EventKind::kKill) EndFrozenBand(event.node, event.at);
    if (event.kind == EventKind::kStart || event.kind == EventKind::kRuns)
      EndPowerOffBand(event.node, event.at);
    if (event.kind != EventKind::kCoordinator) return;
    EndCoordinator(event.node, event.at);
    if (event.As<ev::Coordinator>().is_it) lane.coordinator_since = event.at;
  }

  void UpdateBands(Nanos at) {
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      Lane& lane = At(node);
      const ev::Quorum quorum = cluster_[node].last_quorum;
      bool split = false;
      for (int other = 0; other < std::ssize(lanes_) && lane.held_until <= at; ++other) {
        const auto [is_quorate, members] = cluster_[other].last_quorum;
        split |= is_quorate && At(other).held_until <= at && (members & quorum.members) == 0;
      }
      const std::string_view look = !quorum.is_quorate ? "alone" : split ? "split" : "quorate";
      if (look == lane.look && quorum.members == lane.shown) continue;
      EndBand(node, at);
      lane.since = at;
      lane.look = look;
      lane.shown = quorum.members;
    }
  }

  void RenderStep(const ClusterEvent& event, const ev::Step& step) {
    const bool is_idle =
        std::ranges::any_of(trace_.All<ev::NoEffect>(), [&](const ev::NoEffect& idle) {
          return !idle.is_partial && std::cmp_equal(idle.step, step.index);
        });
    const std::string text = step.verb + ": " + step.details + (is_idle ? " (no effect)" : "");
    if (ChangesLinks(event) && !is_idle) {
      EndLinks(event.at);
      if (step.verb != "heal" || step.details != "all") links_ = text;
    }
    steps_ += fmt::format("<li>{} s: {}</li>\n", FormatSeconds(event.at - begin_), Html(text));
    if (event.at > end_) return;
    const double x = X(event.at);
    above_ += fmt::format(R"(<line class="step" x1="{0:.1f}" x2="{0:.1f}" y1="{1}" y2="{2}"/>)", x,
                          kTop - 18, Bottom() - 8);
    for (int node = 0; node < std::ssize(lanes_); ++node) {
      if (is_idle || !Has(step.nodes, node)) continue;
      above_ += fmt::format(R"(<circle class="step" cx="{:.1f}" cy="{}" r="3"/>)", x, Y(node));
    }
    // If steps come close together, put their labels side by side and show only their numbers.
    const std::string label = fmt::format("{} {}", ++count_, step.verb);
    const size_t row = free_[0] <= x || free_[0] <= free_[1] ? 0 : 1;
    const double left = std::max(x - 3, free_[row]);
    const std::string shown = left > x ? std::to_string(count_) : label;
    free_[row] = left + 7 * static_cast<double>(shown.size()) + 4;
    above_ += fmt::format(R"(<text class="step" x="{:.1f}" y="{}"><title>{}</title>{}</text>)"
                          "\n",
                          left, row == 0 ? 24 : 11, Html(text), Html(shown));
  }

  void RenderFinding(const ClusterEvent& event, const ev::Finding& finding) {
    const int node = event.node != kNoNode ? event.node : std::countr_zero(finding.nodes);
    const double y = Y(node < std::ssize(lanes_) ? node : 0);
    above_ +=
        fmt::format(R"(<path class="finding" d="M{:.1f} {}l-9 -15h18z"><title>{}</title></path>)"
                    "\n",
                    X(event.at), y + 3, Html(finding.id + " " + finding.text));
  }

  void RenderEvent(const ClusterEvent& event) {
    if (const auto* step = event.If<ev::Step>()) RenderStep(event, *step);
    if (const auto* finding = event.If<ev::Finding>(); finding && event.at <= end_)
      RenderFinding(event, *finding);
    if (const std::string sentence = story_.TakeEvent(trace_, event);
        !sentence.empty() && event.at >= begin_)
      course_ +=
          fmt::format("<li>{} s: {}</li>\n", FormatSeconds(event.at - begin_), Html(sentence));
    if (event.node == kNoNode || event.node >= std::ssize(lanes_)) return;
    Lane& lane = At(event.node);
    TakePacemakerEvent(event, lane);
    if (event.kind == EventKind::kGot && IsInView(event.at, event.at + 1)) {
      below_ += fmt::format(R"(<path class="got" d="M{:.1f} {}v7"/>)", X(event.at),
                            Y(event.node) + kBand + 6);
    }
    if (event.kind == EventKind::kHeld) {
      EndFrozenBand(event.node, event.at);
      lane.held_since = event.at;
      lane.held_until = event.As<ev::Held>().until;
    }
    const bool ends = event.kind == EventKind::kEnd || event.kind == EventKind::kKill;
    const bool phase = event.kind == EventKind::kPhase;
    if (ends || (phase && event.As<ev::Phase>().phase == Phase::kReady)) {
      EndForming(event.node, event.at);
    } else if (phase && lane.forming_since < 0) {
      lane.forming_since = event.at;
    }
    cluster_.TakeEvent(event);
    UpdateBands(event.at);
  }

  const ClusterTrace& trace_;
  const Nanos begin_;  // the time 0 of the labels
  const Nanos from_;
  const int zoom_;
  Nanos end_;
  std::vector<Lane> lanes_;
  ObservedCluster cluster_;
  const ResourceStates resources_;
  const bool has_links_;
  PacemakerStory story_;
  std::string links_;  // the last step that has changed the links, unless all are healed
  Nanos links_since_ = 0;
  std::map<double, double> label_ends_;  // where the labels of fences end, by their line
  std::string fences_;
  std::string course_;
  std::string below_;
  std::string above_;
  std::string steps_;
  int count_ = 0;
  std::array<double, 2> free_ = {};  // where the next label can begin, in each row
};

}  // namespace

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

std::string PageHead(std::string_view title) {
  std::string head(kPageHead);
  constexpr std::string_view kPlace = "TITLE";
  return head.replace(head.find(kPlace), kPlace.size(), Html(title));
}

std::string_view PictureKey() { return kKey; }

RenderedPicture RenderPicture(const ClusterTrace& trace, const PictureView& view) {
  return Picture(trace, view).Render();
}

std::string FormatRemarks(const ClusterTrace& trace) {
  std::string page;
  for (const ClusterEvent& event : trace.events) {
    const auto* const found = event.If<ev::Finding>();
    const std::string text = found ? " " + found->text + " (" + found->id + ")" : RemarkIn(event);
    if (text.empty()) continue;
    page +=
        fmt::format(R"(<p class="{}">{} s: {} {}</p>)"
                    "\n",
                    found ? "finding" : "muted", FormatSeconds(event.at - trace.formed()),
                    event.node == kNoNode ? "" : Html(trace.NameOf(event.node)) + ":", Html(text));
  }
  return page;
}

std::string FormatClusterPage(const std::vector<std::string>& remarks,
                              const std::vector<RunOnPage>& runs) {
  const bool has_real = std::ranges::any_of(runs, [](auto& run) { return run.trace.is_real(); });
  std::string page = PageHead("cmapsim: clusters") + "<h1>Clusters over " +
                     (has_real ? "" : "virtual ") + "time</h1>\n" + std::string(kKey);
  for (const std::string& remark : remarks) page += "<p>" + Html(remark) + "</p>\n";
  for (const RunOnPage& run : runs) {
    page += "<h2>" + Html(run.title) + "</h2>\n";
    if (run.trace.is_real())
      page += "<p>This plan was run in real time, without the simulator.</p>\n";
    page += FormatRemarks(run.trace);
    if (const std::string away = FormatDowntimes(run.trace); !away.empty())
      page += "<p>" + Html(away) + "</p>\n";
    const RenderedPicture picture = RenderPicture(run.trace);
    page += picture.figure + picture.events;
    std::vector<ClauseResult> results = ResultsOfClauses(run.trace, "*");
    // An older trace does not say which clauses were left out, so none is listed as held.
    std::erase_if(results, [](const ClauseResult& one) { return one.verdict == Verdict::kPass; });
    for (const std::string& line : FormatClauseResults(results))
      page += R"(<p class="muted">)" + Html(line) + "</p>\n";
    if (!run.replay.empty()) page += "<p><code>" + Html(run.replay) + "</code></p>\n";
  }
  return page + "</html>\n";
}

}  // namespace cluster
}  // namespace cmapsim
