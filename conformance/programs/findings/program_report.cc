#include "conformance/programs/findings/program_report.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "conformance/programs/findings/call_site.h"
#include "conformance/programs/lines.h"
#include "conformance/programs/steps.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/search/lists.h"
#include "conformance/sweep/points.h"
#include "sim/core/shell.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace programs {
namespace {

namespace fs = std::filesystem;

constexpr size_t kFaultsNamed = 6;
constexpr std::string_view kText = "finding.txt";

std::string Called(const ProgramCause& cause) {
  const CallSite& site = cause.site;
  std::string text = site.function;
  // A call through libffi comes from a script. A call stack does not show the place in the script.
  if (!site.program.empty() && !site.program.starts_with("libffi.so"))
    text += (text.empty() ? "" : ", called ") + ("from " + site.program);
  return text;
}

std::string FaultsOf(const ProgramCause& cause) {
  std::string text;
  size_t named = 0;
  for (const auto& [fault, runs] : cause.faults) {
    if (named++ == kFaultsNamed) {
      return text + ", and " + std::to_string(cause.faults.size() - kFaultsNamed) + " others";
    }
    AddListed(text, fault);
  }
  return text;
}

// The id without its number.
std::string PlainId(const ProgramCause& cause) {
  std::string id(FindingKindName(cause.finding.kind));
  if (!cause.site.function.empty()) id += "-" + cause.site.function;
  return FileNameOf(id + "-" +
                    (cause.named_after.empty() ? cause.faults.begin()->first : cause.named_after));
}

std::string Headline(const ProgramCause& cause) {
  std::string text(FindingKindName(cause.finding.kind));
  const std::string called = Called(cause);
  if (!called.empty()) text += ": " + called;
  return text;
}

// Returns what the faults do, in the words of `explain`.
std::string TroubleSentences(const Trial& trial) {
  std::string text;
  for (const Fault& fault : trial.faults) {
    text += "  " + FaultText(fault) + ", nth=" + std::to_string(fault.nth) + ". " +
            std::string(RowOf(fault.kind).sentence) + "\n";
  }
  for (const Step& step : trial.steps) {
    text += "  " + TroubleText({{}, {step}}) + ", after " + FormatDuration(TimeOf(step)) + "\n";
  }
  for (const Switch& to : trial.switches) {
    text += "  Thread " + std::to_string(to.task) + " goes on before call " +
            std::to_string(to.at) + ".\n";
  }
  return text.empty() ? "  Nothing: it is so without any fault.\n" : text;
}

std::string Describe(const ProgramCause& cause, const ProgramCommand& command,
                     const std::string& folder) {
  const FindingKind kind = cause.finding.kind;
  std::string text = "finding: " + Headline(cause) + "\nid: " + PlainId(cause) + "\n\n" +
                     command.Text() + "\n" + std::string(FindingKindSentence(kind)) + "\n" +
                     "Here " + cause.detail + ".\n\nWhat goes wrong:\n" +
                     TroubleSentences(cause.trial);
  text += "The same came of " + Count(cause.runs, "run") + " with: " + FaultsOf(cause) + ".\n";
  if (!cause.run.struck.empty()) text += "\nWhere it is injected:\n";
  for (const std::string& place : cause.run.struck) text += "  " + place + "\n";
  if (!cause.run.where.empty()) text += "\nWhere the run ends:\n  " + cause.run.where + "\n";
  const std::string place = fs::absolute(folder).lexically_normal();
  return text + "\nRepeat it:\n  " + command.cmapsim + " run" + command.run_words +
         " --plan=" + ShellWord(place + "/plan.yaml") + " -- " + command.TextAnywhere() +
         "\n\nAfter a change, see whether it is fixed:\n  " + command.cmapsim + " sweep" +
         command.run_words + " --again=" + ShellWord(place) + " -- " + command.TextAnywhere() +
         "\n";
}

// Removes old folders of findings, and nothing else. A folder of a known finding stays, because the
// user's expectations may refer to it.
void RemoveOld(const std::string& folder, const std::vector<ProgramCause>& causes) {
  std::set<std::string> old = ReadFindingIds(folder).value_or(std::set<std::string>());
  for (const ProgramCause& one : causes) {
    if (!one.known.empty()) old.erase(one.id);
  }
  std::error_code error;
  for (const std::string& id : old) fs::remove_all(fs::path(folder) / id, error);
}

// Returns the trial alone, as a plan. `sweep --again` adds it to the plan of a new baseline run.
std::string TrialText(const ProgramCause& cause) {
  return FormatPlan(TrialPlan(cause.trial, cause.plan.transport));
}

ErrorOr<void> WriteOne(const ProgramCause& cause, const ProgramCommand& command,
                       const std::string& folder) {
  const auto kept = [](const ProgramOutcome& run) { return run.files + run.removed + run.log; };
  const std::pair<std::string, std::string> files[] = {
      {"plan.yaml", Commented("finding: " + Headline(cause) + "\nprogram: " + command.Text()) +
                        FormatPlan(cause.plan)},
      {std::string(kTrialFile), TrialText(cause)},
      {std::string(kText), Describe(cause, command, folder)},
      {"output.diff", "--- without the fault, standard output\n+++ with it\n" +
                          DiffOf(cause.baseline.output, cause.run.output) +
                          "--- without the fault, standard error\n+++ with it\n" +
                          DiffOf(cause.baseline.errors, cause.run.errors) +
                          (kept(cause.baseline) == kept(cause.run)
                               ? ""
                               : "--- without the fault, its files and its log\n+++ with it\n" +
                                     DiffOf(kept(cause.baseline), kept(cause.run)))},
      {"trace.txt", cause.run.trace}};
  for (const auto& [name, text] : files) {
    if (auto written = WriteFindingFile(fs::path(folder) / name, text); !written) return written;
  }
  return {};
}

}  // namespace

std::string ProgramCommand::Text() const {
  std::string text = ShellWord(program);
  for (const std::string& argument : arguments) text += " " + ShellWord(argument);
  return text;
}

std::string ProgramCommand::TextAnywhere() const {
  ProgramCommand whole = *this;
  // A name without a slash is found in PATH.
  if (program.find('/') != std::string::npos) {
    whole.program = fs::absolute(program).lexically_normal();
  }
  return whole.Text();
}

std::string ProgramCommand::Name() const { return program.substr(program.rfind('/') + 1); }

void NameCauses(std::vector<ProgramCause>& causes, const KnownFindings& known) {
  std::map<std::string, int> same;
  for (ProgramCause& cause : causes) {
    cause.id = PlainId(cause);
    const int number = ++same[cause.id];
    if (number > 1) cause.id.append("-").append(std::to_string(number));
    if (const KnownFinding* entry = known.Find(cause.id)) cause.known = entry->reason;
  }
}

ErrorOr<void> WriteProgramFindings(const ProgramCommand& command, const std::string& folder,
                                   std::vector<ProgramCause>& causes, bool whole) {
  if (whole) RemoveOld(folder, causes);
  ErrorOr<void> all;
  for (ProgramCause& one : causes) {
    if (!one.known.empty()) continue;
    const std::string path = folder + "/" + one.id;
    auto written = WriteOne(one, command, path);
    if (written) {
      one.path = path;
    } else if (all) {
      all = written;
    }
  }
  return all;
}

ErrorOr<std::set<std::string>> ReadFindingIds(const std::string& folder) {
  std::error_code error;
  std::set<std::string> ids;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    std::error_code none;
    if (fs::exists(entry.path() / kText, none)) ids.insert(entry.path().filename());
  }
  if (error) return Error(folder + ": " + error.message());
  return ids;
}

std::string FormatCauses(const std::vector<ProgramCause>& causes) {
  std::string text;
  for (const ProgramCause& cause : causes) {
    if (!cause.known.empty()) continue;
    text += "finding: " + Headline(cause) + " (" + Count(cause.runs, "run") + ")\n";
    text += "  " + cause.detail + "\n";
    text += "  with " + FaultsOf(cause) + "\n";
    text += cause.path.empty()
                ? "  its plan, which could not be written:\n" + FormatPlan(cause.plan)
                : "  " + cause.path + "\n";
  }
  return text;
}

std::string FormatLibraryCauses(const std::vector<ProgramCause>& causes) {
  if (causes.empty()) return {};
  std::string text = "libcmap and libqb do so to any program, which does not decide the result:\n";
  for (const ProgramCause& cause : causes) {
    text += "  " + Headline(cause) + " (" + Count(cause.runs, "run") + "), with " +
            FaultsOf(cause) + "\n";
  }
  return text;
}

}  // namespace programs
}  // namespace cmapsim
