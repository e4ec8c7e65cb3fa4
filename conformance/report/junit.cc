#include "conformance/report/junit.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <vector>

#include "conformance/targets/replay_command.h"
#include "sim/core/files/encoding.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

// An XML parser replaces tabs and line ends by spaces if they are not escaped in an attribute.
constexpr std::string_view kEscaped = "&<>\"\n\t\r";
constexpr std::string_view kEscapes[] = {"&amp;",  "&lt;",   "&gt;",  "&quot;",
                                         "&#x0A;", "&#x09;", "&#x0D;"};

std::string StartOfTag(std::string_view indent, std::string_view tag, XmlAttributes attributes) {
  std::string text = fmt::format("{}<{}", indent, tag);
  for (const auto& [name, value] : attributes)
    text += fmt::format(" {}=\"{}\"", name, XmlText(value));
  return text;
}

bool IsDecided(Verdict verdict) {
  return verdict == Verdict::kPass || verdict == Verdict::kExpectedFail || IsFinding(verdict);
}

// Returns the message for a result. A clause that is judged as another has no property.
std::string MessageOfResult(const Result& result) {
  return result.property.empty() ? result.detail : result.property + ": " + result.detail;
}

// Makes a class name without commas and spaces from a target's name such as "libcmap, simulated,
// shm".
std::string ClassName(std::string_view target) {
  std::string name;
  for (const char c : target) {
    if (c == ' ') continue;
    name += c == ',' ? '.' : c;
  }
  return name;
}

// "cmap_dispatch.all: fails first in 34 of 40 cases; causes 2 other clauses to fail: ..."
std::string DescribeCause(const CheckCause& cause) {
  std::string text = cause.clause;
  if (cause.of > 0) {
    text += fmt::format(": first clause to fail in {} of {}", cause.cases, Count(cause.of, "case"));
  }
  if (cause.also.empty()) return text;
  return text + fmt::format("; causes {} to fail: {}", Count(cause.also.size(), "other clause"),
                            fmt::join(cause.also, ", "));
}

// Returns the clause that failed before this one. Empty: there is none, or this clause is a cause
// itself.
std::string ClauseFailingBefore(const TargetReport& report, const std::string& clause) {
  std::string found;
  for (const CheckCause& cause : report.causes) {
    if (cause.clause == clause) return {};
    if (found.empty() && IsListed(clause, cause.also)) found = cause.clause;
  }
  return found;
}

std::string FailureElement(const TargetReport& report, const Result& result) {
  const bool documented = IsFinding(result.verdict);
  const std::string type =
      fmt::format("{}: {}", documented ? "documented" : "compatible",
                  VerdictName(documented ? result.verdict : result.compatible));
  const std::string cause = ClauseFailingBefore(report, result.clause);
  const std::string follows = cause.empty() ? "" : "caused by " + cause + ": ";
  std::string evidence;
  if (!result.property.empty()) evidence += "property: " + result.property + "\n";
  evidence += fmt::format("documented: {}, compatible: {}\n{}\n", VerdictName(result.verdict),
                          VerdictName(result.compatible), result.detail);
  if (!result.reason.empty()) evidence += "known: " + result.reason + "\n";
  if (!result.plan.empty()) {
    evidence +=
        "plan: " + result.plan + "\nreplay: " + ReplayCommand(report.target, result.plan) + "\n";
  }
  if (!cause.empty()) evidence += "cause: " + cause + "\n";
  evidence += "seed: " + std::to_string(report.seed) + "\n";
  return JunitElement("failure", {{"message", follows + MessageOfResult(result)}, {"type", type}},
                      evidence);
}

// JUnit has failures and errors. An error does not blame the tested code.
std::string ErrorElementForFlaky(const Result& result) {
  const std::string message = fmt::format("{}; {}", MessageOfResult(result), kNotTheTargets);
  std::string evidence = result.detail + "\n";
  if (!result.plan.empty()) evidence += "plan: " + result.plan + "\n";
  return JunitElement("error", {{"message", message}, {"type", "flaky"}}, evidence);
}

std::string DescribeKnownDepartures(const ClauseResults& clause) {
  std::string text;
  for (const Result& result : clause.all) {
    if (result.verdict != Verdict::kExpectedFail && result.compatible != Verdict::kExpectedFail) {
      continue;
    }
    text += "expected fail: " + MessageOfResult(result);
    if (!result.reason.empty()) text += " (known: " + result.reason + ")";
    if (!result.plan.empty()) text += ", " + result.plan;
    text += "\n";
  }
  return text;
}

// Returns the elements of a clause's test case.
std::string ElementsOfTestCase(const TargetReport& report, const ClauseResults& clause) {
  std::string failures;
  std::string errors;
  bool shown = false;
  for (const Result& result : clause.all) {
    if (IsBad(report, result)) failures += FailureElement(report, result);
    if (VerdictFor(report, result) == Verdict::kFlaky) errors += ErrorElementForFlaky(result);
    shown = shown || IsDecided(result.verdict) || IsDecided(result.compatible);
  }
  if (!failures.empty()) return failures;
  if (!errors.empty()) return errors;
  const auto lacking =
      std::ranges::find(report.lacking, clause.sum.clause, &ClauseLackingEvidence::clause);
  if (report.evidence_owed && lacking != report.lacking.end()) {
    const std::string message = "inconclusive: " + DescribeMissingEvidence(*lacking, 0);
    return JunitElement("error", {{"message", message}, {"type", "evidence"}});
  }
  if (shown) {
    // Tools that show JUnit results hide the output of passing cases, so a departure is skipped.
    const std::string known = DescribeKnownDepartures(clause);
    return known.empty()
               ? ""
               : JunitElement("skipped", {{"type", "known departure"}, {"message", known}});
  }
  // Name each reason once, even if several properties give it.
  std::vector<std::string> reasons;
  for (const Result& result : clause.all) {
    AddIfNew(fmt::format("{}: {}", VerdictName(result.verdict), result.detail), reasons);
  }
  return JunitElement("skipped", {{"message", fmt::format("{}", fmt::join(reasons, "; "))}});
}

}  // namespace

std::string JunitOfChecks(const std::vector<RecordedCheck>& records,
                          const std::vector<std::string>& skipped) {
  std::string suites;
  for (const RecordedCheck& one : records) suites += SuitesOfCheck(one);
  JunitSuite not_done("not done", "cmapsim");
  for (const std::string& line : skipped)
    not_done.AddCase(line.substr(0, line.find(':')), JunitElement("skipped", {{"message", line}}));
  return JunitDocument(suites + not_done.Text());
}

std::string SuitesOfCheck(const RecordedCheck& report) {
  const TargetInfo& target = report.target;
  JunitSuite suite(target.name, ClassName(target.name));
  suite.AddProperty("library", target.library);
  suite.AddProperty("sha256", target.library_sha256);
  suite.AddProperty("version", target.version.empty() ? "unknown" : target.version);
  suite.AddProperty("service", target.service);
  suite.AddIdentity(report.identity);
  suite.AddProperty("seed", std::to_string(report.seed));
  suite.AddProperty("cases", std::to_string(report.cases));
  if (report.cases_enumerated > 0)
    suite.AddProperty("cases_enumerated", std::to_string(report.cases_enumerated));
  suite.AddProperty("cases_steered", std::to_string(report.cases_steered));
  suite.AddProperty("cases_left_out", std::to_string(report.cases_left_out));
  suite.AddProperty("outcome", report.outcome.line);
  for (const CheckCause& cause : report.causes) suite.AddProperty("cause", DescribeCause(cause));
  for (const ClauseResults& clause : ClausesOf(report))
    suite.AddCase(clause.sum.clause, ElementsOfTestCase(report, clause));
  if (!report.problem.empty()) suite.AddCompleteness(report.problem);
  const std::chrono::duration<double> time = report.search_time + report.shrink_time;
  return suite.Text(time.count());
}

std::string XmlText(std::string_view text) {
  std::string out;
  for (const char c : WithValidCharacters(text)) {
    const size_t escape = kEscaped.find(c);
    out += escape == kEscaped.npos ? std::string_view(&c, 1) : kEscapes[escape];
  }
  return out;
}

std::string JunitElement(std::string_view tag, XmlAttributes attributes,
                         const std::optional<std::string>& text) {
  return StartOfTag("      ", tag, attributes) +
         (text ? fmt::format(">{}</{}>\n", XmlText(*text), tag) : "/>\n");
}

void JunitSuite::AddProperty(std::string_view name, const std::string& value) {
  properties_ += JunitElement("property", {{"name", std::string(name)}, {"value", value}});
}

void JunitSuite::AddIdentity(const Identity& identity) {
  for (const FileIdentity& file : identity.files) {
    AddProperty(file.role,
                fmt::format("{} {} {}", file.path, file.version.empty() ? "unknown" : file.version,
                            file.sha256));
  }
  AddProperty("kernel", identity.kernel);
  AddProperty("cmapsim",
              identity.version + (identity.commit.empty() ? "" : " (" + identity.commit + ")"));
  AddProperty("command", identity.command);
  if (identity.shard.count > 1)
    AddProperty("shard", fmt::format("{}/{}", identity.shard.index, identity.shard.count));
}

void JunitSuite::AddCompleteness(const std::string& why_not) {
  const std::string error = JunitElement("error", {{"message", why_not}, {"type", "not complete"}});
  AddCase("complete", why_not.empty() ? "" : error);
}

void JunitSuite::AddCase(const std::string& name, const std::string& elements) {
  ++tests_;
  const size_t tag = elements.find('<') + 1;
  ++by_tag_[elements.substr(tag, elements.find(' ', tag) - tag)];
  cases_ += StartOfTag("    ", "testcase", {{"classname", class_name_}, {"name", name}});
  cases_ += elements.empty() ? "/>\n" : ">\n" + elements + "    </testcase>\n";
}

std::string JunitSuite::Text(std::optional<double> seconds) {
  if (tests_ == 0 && properties_.empty()) return {};
  std::string text = fmt::format(
      "  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\" "
      "time=\"{}\">\n",
      XmlText(name_), tests_, by_tag_["failure"], by_tag_["error"], by_tag_["skipped"],
      seconds ? fmt::format("{:.3f}", *seconds) : "0");
  if (!properties_.empty()) text += "    <properties>\n" + properties_ + "    </properties>\n";
  return text + cases_ + "  </testsuite>\n";
}

std::string JunitDocument(const std::string& suites) {
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"cmapsim\">\n" + suites +
         "</testsuites>\n";
}

}  // namespace report
}  // namespace cmapsim
