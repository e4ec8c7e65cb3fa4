#include "tools/commands/cluster/cluster_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "conformance/cluster/report/cluster_results.h"
#include "conformance/cluster/report/picture.h"
#include "conformance/cluster/table/table_text.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kStyle = R"(<style>
table { border-collapse: collapse; width: 100%; font-size: .9rem; } .wide { overflow-x: auto; }
th, td { text-align: left; vertical-align: top; padding: .2rem .75rem .2rem 0;
  border-bottom: 1px solid var(--line); overflow-wrap: normal; }
td div { white-space: pre-wrap; }
td code { overflow-wrap: anywhere; } .rows td:nth-child(3) { white-space: nowrap; }
.rows th:first-child, .rows th:last-child { width: 25%; }
a { color: var(--step); } h3 { font-size: 1rem; margin: 1.5rem 0 0; }
pre { white-space: pre-wrap; font-size: .85rem; margin: .5rem 0; padding-left: .75rem;
  border-left: 3px solid var(--line); }
label { margin-right: 1em; font-size: .85rem; } summary { font-size: .85rem; cursor: pointer; }
.timeline > figure { display: none; }
.timeline > input:nth-of-type(1):checked ~ figure:nth-of-type(1),
.timeline > input:nth-of-type(2):checked ~ figure:nth-of-type(2),
.timeline > input:nth-of-type(3):checked ~ figure:nth-of-type(3) { display: block; }
@media print { body { padding: 0; max-width: none; print-color-adjust: exact; }
  input, label, details:not([open]) { display: none; } tr, section { break-inside: avoid; }
  h2 { break-after: avoid; } figure > svg { min-width: 0; width: 100% !important; }
  figure, .wide { overflow: visible; } }
</style>
)";

std::string HtmlElement(std::string_view name, std::string_view text, std::string_view look = {}) {
  return fmt::format("<{0}{1}>{2}</{0}>\n", name,
                     look.empty() ? "" : fmt::format(R"( class="{}")", look), Html(text));
}

std::string_view CssClassOfRow(const FailureRow& row) {
  return row.severity == Severity::kOk || row.is_allowed ? "" : "finding";
}

// "resource.once, 2 of 2 (a resource runs twice)"
std::string VerdictInWords(const FailureRow& row) {
  const std::string words = FindingsInWords(row);
  return row.CountedVerdict() + (words.empty() ? "" : " (" + words + ")");
}

std::string HtmlOfRows(const FailureTable& table) {
  std::string html =
      R"(<div class="wide"><table class="rows"><thead><tr><th>failure<th>what happened)"
      "<th>outage<th>verdict<tbody>\n";
  for (const FailureRow& row : MergedRows(table.rows)) {
    html += fmt::format(
        "<tr><td><a href=\"#row-{}\">{}</a></td>{}{}{}", row.number, Html(row.title()),
        "<td>" + Html(row.course) +
            (row.advice.empty() ? "" : HtmlElement("div", row.advice, "muted")),
        HtmlElement("td", row.outage), HtmlElement("td", VerdictInWords(row), CssClassOfRow(row)));
  }
  return html + "</table></div>\n" + HtmlElement("p", FormatRepeats(table), "muted");
}

std::string HtmlOfRemedies(const FailureTable& table) {
  std::string html;
  for (const Remedy& remedy : table.remedies) {
    html += "<section>" + HtmlElement("h3", remedy.id + ": " + RowsOfRemedy(table, remedy.id)) +
            HtmlElement("p", remedy.cause);
    for (const auto* const lines : {&remedy.pcs, &remedy.crm, &remedy.lines}) {
      std::string text;
      for (const std::string& line : *lines) text += Html(line) + "\n";
      if (!text.empty()) html += "<pre>" + text + "</pre>\n";
    }
    html += HtmlElement("p", FormatTrial(remedy)) + "</section>\n";
  }
  if (const std::string others = RowsOfRemedy(table, ""); !others.empty())
    html += HtmlElement("p", "No remedy is known for: " + others);
  return html.empty() ? html : HtmlElement("h2", "Remedies") + html;
}

std::string HtmlOfIdentity(const Identity& identity) {
  std::string html = R"(<div class="wide"><table class="files"><thead><tr><th>what<th>file)"
                     "<th>version<th>SHA-256<tbody>\n";
  for (const auto* const files : {&identity.shard.inputs, &identity.files}) {
    for (const FileIdentity& file : *files) {
      // List each file once, because the command line and the plan name the same files.
      const auto is_same = [&](const FileIdentity& other) { return other.sha256 == file.sha256; };
      if (&*std::ranges::find_if(*files, is_same) != &file) continue;
      html += fmt::format("<tr>{}<td>{}{}<td>{}", HtmlElement("td", file.role),
                          HtmlElement("code", file.path), HtmlElement("td", file.version),
                          HtmlElement("code", file.sha256));
    }
  }
  return html + "</table></div>\n" +
         HtmlElement("p", fmt::format("cmapsim {} {}, on {}", identity.version, identity.commit,
                                      identity.kernel)) +
         "<p>" + HtmlElement("code", identity.command) + "</p>\n";
}

// From just before the first step until the cluster has been quiet for a while. If there is a
// finding, it ends with the first one instead, and begins at most two minutes before.
PictureView ViewOfFailure(const ClusterTrace& trace) {
  constexpr Nanos kQuiet = 25 * kSecond;
  const ClusterEvent* const step = trace.First(EventKind::kStep);
  if (step == nullptr) return {};
  Nanos last = step->at;
  bool has_reacted = false;
  for (const ClusterEvent& event : trace.events) {
    using enum EventKind;
    if (event.at <= step->at ||
        !IsListed(event.kind, std::array{kStep, kQuorum, kFence, kKill, kResource}))
      continue;
    if (has_reacted && event.at > last + kQuiet) break;
    has_reacted = event.at > step->at + kSecond;
    last = event.at;
  }
  Nanos first = step->at - kSecond;
  if (const ClusterEvent* const finding = trace.First(EventKind::kFinding)) {
    last = finding->at;
    first = std::clamp(first, last - 120 * kSecond, last - kSecond);
  }
  return {first, last + std::max(3 * kSecond, (last - first) / 8)};
}

std::string HtmlOfTimeline(const FailureRow& row) {
  std::string html =
      fmt::format("<section id=\"row-{}\">", row.number) +
      HtmlElement("h3", row.title() + ": " + VerdictInWords(row), CssClassOfRow(row)) +
      HtmlElement("p", row.course + "; outage: " + row.outage);
  if (const auto trace = ParseClusterTrace(fmt::format("{}\n", fmt::join(row.trace, "\n")))) {
    const PictureView failure = ViewOfFailure(*trace);
    const std::pair<std::string_view, PictureView> views[] = {
        {row.clauses.empty() ? "the failure" : "the finding", failure},
        {"zoom in", {failure.from, failure.to, 4}},
        {"the whole run", {}}};
    html += FormatRemarks(*trace) + R"(<div class="timeline">)";
    for (size_t i = 0; i < std::size(views); ++i) {
      html += fmt::format(R"(<input type="radio" name="view-{0}" id="view-{0}-{1}"{2}>)"
                          R"(<label for="view-{0}-{1}">{3}</label>)",
                          row.number, i, i == 0 ? " checked" : "", views[i].first);
    }
    std::string events;
    for (const auto& [name, view] : views) {
      RenderedPicture picture = RenderPicture(*trace, view);
      html += picture.figure;
      events = std::move(picture.events);
    }
    html += "</div><details><summary>all events, and the command that replays the run</summary>" +
            events + HtmlElement("code", row.replay) + "</details>";
  }
  return html + "</section>\n";
}

// The failure table (each_failure.h) as one self-contained page without a script.
std::string FormatTablePage(const RecordedTarget& results) {
  const FailureTable& table = results.clusters.table;
  const bool is_good =
      results.outcome.status == 0 &&
      std::ranges::all_of(table.rows, [](auto& row) { return CssClassOfRow(row).empty(); });
  const std::string of = table.cluster.empty() ? "" : " of " + table.cluster;
  std::string page =
      PageHead("cmapsim: failover test" + of) + std::string(kStyle) +
      HtmlElement("h1", "Failover test" + of) +
      HtmlElement("p", results.outcome.line, is_good ? "verdict" : "verdict finding");
  for (const std::string& line : table.spares) page += HtmlElement("p", line);
  page += HtmlOfRemedies(table) + HtmlElement("h2", "Failures") + HtmlOfRows(table);
  if (!table.margins.empty()) page += HtmlElement("h2", "Margins");
  for (const Margin& margin : table.margins) page += HtmlElement("p", FormatMargin(margin));
  page += HtmlElement("h2", "Simulated parts, which were not tested") +
          HtmlElement("p", "The machines, their network, disks and watchdogs are simulated.");
  for (const std::string& note : table.notes) page += HtmlElement("p", note);
  page += HtmlElement("h2", "The worst run of each row") + std::string(PictureKey());
  for (const FailureRow& row : table.rows) page += HtmlOfTimeline(row);
  return page + HtmlElement("h2", "What was tested") + HtmlOfIdentity(results.identity) +
         "</html>\n";
}

}  // namespace

ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                    std::vector<RunOnPage> traces) {
  std::vector<std::string> remarks;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& report : file.targets) {
      const std::vector<FailureRow>& rows = report.clusters.table.rows;
      if (!rows.empty() && files.size() == 1 && file.targets.size() == 1 && traces.empty())
        return FormatTablePage(report);
      const TargetInfo& target = report.target;
      remarks.push_back(
          fmt::format("corosync {}, {}: {}", target.version, target.library, report.outcome.line));
      for (const FailureRow& row : rows) {
        remarks.push_back(fmt::format("{}: {}; outage: {}; verdict: {}", row.title(), row.course,
                                      row.outage, row.CountedVerdict()));
      }
      for (const ClusterFinding& finding : report.clusters.findings) {
        if (!finding.numbers.empty() && rows.empty()) {
          remarks.push_back(fmt::format("{}: in {} of {}, first in run {}", finding.id,
                                        finding.runs, Count(report.cases, "run"),
                                        finding.numbers.front()));
        }
        if (!finding.written_plan.empty() && finding.counts())
          remarks.push_back(finding.id + ": " + PromiseOf(finding));
        if (finding.plan.empty() && finding.trace.empty()) continue;
        auto trace = ParseClusterTrace(fmt::format("{}\n", fmt::join(finding.trace, "\n")));
        if (!trace) {
          return Error(
              file.path +
              ": the file is corrupt; expected the output of `check --cluster --format=json`");
        }
        traces.push_back(
            {finding.id + ", corosync " + target.version, finding.replay, std::move(*trace)});
      }
    }
  }
  return FormatClusterPage(remarks, traces);
}

}  // namespace tools
}  // namespace cmapsim
