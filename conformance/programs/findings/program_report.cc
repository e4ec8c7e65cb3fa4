#include "conformance/programs/findings/program_report.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <span>
#include <system_error>

#include "conformance/programs/findings/divergence.h"
#include "conformance/programs/findings/same_finding.h"
#include "conformance/programs/findings/source_places.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/sweep/points.h"
#include "sim/core/files/read_file.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace programs {
namespace {

namespace fs = std::filesystem;

constexpr size_t kFaultsNamed = 6;
// These limits keep a finding's directory below 5 MB.
constexpr size_t kMostTrace = 3'000'000;
constexpr size_t kMostOutput = 500'000;
constexpr std::string_view kText = "finding.txt";
constexpr std::string_view kPlanFile = "plan.yaml";
constexpr std::string_view kDiffFile = "output.diff";
constexpr std::string_view kTraceFile = "trace.txt";
constexpr std::string_view kFunctionLabel = "calling function: ";  // of the third line of kText

std::string TextOfFaultyCall(const ProgramCause& cause) {
  const CallSite& site = cause.site;
  std::string text = site.function;
  // A place in libffi is left out below: such a call comes from a script, and a call stack does not
  // show the place in the script.
  const std::string known = TextOfPlace(WhereInjected(cause));
  // Prefer site.program to a place without a function's name, which is only an offset.
  const bool says_more = !known.empty() && (site.function.empty() || known.find(' ') != known.npos);
  const std::string place = says_more ? known : site.program;
  if (!place.empty() && place.find("libffi.so") == place.npos)
    text += (text.empty() ? "" : ", called ") + ("from " + place);
  return text;
}

std::string ListOfFaults(const ProgramCause& cause, size_t most = kFaultsNamed) {
  std::string text;
  size_t named = 0;
  for (const auto& [fault, runs] : cause.faults) {
    if (named++ == most) {
      return text + ", and " + std::to_string(cause.faults.size() - most) + " more";
    }
    AddListed(text, fault);
  }
  return text;
}

// What a crash adds to its id: "-in-print_key". Empty: the function's name is not known.
std::string FunctionInId(const ProgramCause& cause) {
  constexpr size_t kLongest = 80;
  const auto& place = cause.places.crash;
  const std::string function =
      cause.finding.kind == FindingKind::kCrash && place ? place->stack.Function() : "";
  return function.empty() ? "" : "-in-" + FileNameOf(function).substr(0, kLongest);
}

// The id without its number and without FunctionInId.
std::string PlainId(const ProgramCause& cause) {
  std::string id(FindingKindName(cause.finding.kind));
  if (!cause.site.function.empty() && !cause.id_lacks_call) id += "-" + cause.site.function;
  return FileNameOf(id + "-" + cause.fault_in_id());
}

void MarkKnownInFunctions(std::vector<ProgramCause>& causes,
                          const std::vector<KnownInFunction>& known) {
  const auto pairs = PairFindings(NamesOfFindings(known), NamesOfFindings(causes));
  for (size_t i = 0; i < causes.size(); ++i) {
    if (pairs[i] && causes[i].known.empty()) causes[i].known = known[*pairs[i]].reason;
  }
}

std::string Headline(const ProgramCause& cause) {
  const std::string called = TextOfFaultyCall(cause);
  return std::string(FindingKindName(cause.finding.kind)) + (called.empty() ? "" : ": " + called);
}

// Returns what the faults do, in the words of `explain`.
std::string DisturbanceSentences(const Trial& trial) {
  if (Repetitions(trial) > 0) {
    return "  " + DisturbanceText(trial) + ", from " + FormatDuration(TimeOf(trial.steps.front())) +
           " to " + FormatDuration(LastStep(trial.steps)) + "\n";
  }
  if (!DegradationOf(trial).empty()) return "  " + DisturbanceText(trial) + "\n";
  std::string text;
  for (const Fault& fault : trial.faults) {
    text += "  " + FaultText(fault) + ", nth=" + std::to_string(fault.nth) +
            "\n    Effect: " + std::string(RowOf(fault.kind).sentence) + "\n";
  }
  for (const Step& step : trial.steps) {
    text += "  " + DisturbanceText({{}, {step}}) + ", after " + FormatDuration(TimeOf(step)) + "\n";
  }
  for (const Switch& to : trial.switches) {
    text += "  Thread " + std::to_string(to.task) +
            (to.at == Switch::kAtCreation
                 ? " runs before the pthread_create call that starts it returns"
                 : " is scheduled before call " + std::to_string(to.at)) +
            ".\n";
  }
  return text.empty() ? "  Nothing: the finding also occurs without faults.\n" : text;
}

// Returns the indented line with which cmapsim has aborted the program, or nothing.
std::string ReasonOfAbort(const ProgramOutcome& run) {
  return run.reason_of_abort.empty() ? "" : "  " + run.reason_of_abort + "\n";
}

std::string DescribeFinding(const ProgramCause& cause, const ProgramCommand& command,
                            const std::string& directory) {
  const FindingKind kind = cause.finding.kind;
  std::string text = "finding: " + Headline(cause) + "\nid: " + cause.id + "\n";
  if (!cause.calling_function.empty())
    text += std::string(kFunctionLabel) + cause.calling_function + "\n";
  text += "\n" + command.Text() + "\n" + std::string(FindingKindSentence(kind)) + "\n" +
          "In this run: " + cause.detail + ".\n" + ReasonOfAbort(cause.run) +
          "\nWhat the plan injects:\n" + DisturbanceSentences(cause.trial);
  text += "The finding occurred in " + Count(cause.runs, "run") +
          ", with these faults: " + ListOfFaults(cause, SIZE_MAX) + ".\n";
  if (cause.needs_unsent_reply) text += "Note that " + std::string(kUnsentReply) + ".\n";
  if (DisturbanceText(cause.trial) != cause.fault_in_id())
    text += "The id is named after one of these faults, but the saved plan injects another.\n";
  if (const std::string call = SentenceOnCall(cause); !call.empty())
    text += "In this finding, " + call + ".\n";
  if (const std::string places = FormatPlaces(cause); !places.empty()) {
    text += places;
  } else {
    // The processes could not be inspected, so print only files and offsets.
    if (!cause.run.injected.empty()) text += "\nWhere the fault is injected:\n";
    for (const std::string& place : cause.run.injected) text += "  " + place + "\n";
    if (!cause.run.where.empty()) text += "\nWhere the run ends:\n  " + cause.run.where + "\n";
  }
  if (const std::string story = FormatDivergence(cause.baseline, cause.run); !story.empty())
    text += "\nWhere the run diverges from the baseline run:\n" + story;
  const std::string place = fs::absolute(directory).lexically_normal();
  return text + "\nOpen it in gdb:\n  " + DebugCommandFor(cause, command, directory) +
         "\n\nRepeat it:\n  " + command.cmapsim + " run" + BoundOptionsFor(cause) +
         command.run_words + " --plan=" + ShellWord((fs::path(place) / kPlanFile).string()) +
         " -- " + command.TextAnywhere() + "\n\nVerify a fix:\n  " + command.cmapsim + " sweep" +
         command.run_words + command.expectation_words + " --again=" + ShellWord(place) + " -- " +
         command.TextAnywhere() + "\n";
}

// Removes the files that WriteDirectoryOfFinding wrote, and the directory if that leaves it empty.
// A link or a copy under another name is the user's.
void RemoveFinding(const fs::path& directory) {
  std::error_code error;
  const std::string text = ReadFile(directory / kText).value_or("");
  const std::string id = "\nid: " + directory.filename().string() + "\n";
  if (fs::is_symlink(directory, error) || text.find(id) == text.npos) return;
  for (const std::string_view name : {kPlanFile, kTrialFile, kDiffFile, kTraceFile, kText})
    fs::remove(directory / name, error);
  fs::remove(directory, error);
}

// Removes the old findings. A known finding stays, because the user's expectations may refer to it.
void RemoveOldFindings(const std::string& directory, const std::vector<ProgramCause>& causes) {
  std::set<std::string> old = ReadFindingIds(directory).value_or(std::set<std::string>());
  for (const ProgramCause& one : causes) {
    if (one.known.empty()) continue;
    old.erase(one.id);
    old.erase(one.id.substr(0, one.id.size() - one.function_in_id.size()));
  }
  for (const std::string& id : old) RemoveFinding(fs::path(directory) / id);
}

ErrorOr<void> WriteDirectoryOfFinding(const ProgramCause& cause, const ProgramCommand& command,
                                      const std::string& directory) {
  const auto kept = [](const ProgramOutcome& run) { return run.files + run.removed + run.log; };
  const std::pair<std::string_view, std::string> files[] = {
      {kPlanFile, AsYamlComment("finding: " + Headline(cause) + "\nprogram: " + command.Text()) +
                      FormatGeneratedPlan(cause.plan)},
      // This file has only the trial. `sweep --again` adds it to the plan of a new baseline run.
      {kTrialFile, FormatGeneratedPlan(TrialPlan(cause.trial, cause.plan.transport))},
      {kText, DescribeFinding(cause, command, directory)},
      {kDiffFile,
       WithoutMiddle("--- without the fault, standard output\n+++ with it\n" +
                         DiffOf(cause.baseline.output, cause.run.output) +
                         "--- without the fault, standard error\n+++ with it\n" +
                         DiffOf(cause.baseline.errors, cause.run.errors) +
                         (kept(cause.baseline) == kept(cause.run)
                              ? ""
                              : "--- without the fault, files and syslog\n+++ with it\n" +
                                    DiffOf(kept(cause.baseline), kept(cause.run))),
                     kMostOutput)},
      {kTraceFile, WithoutMiddle(cause.run.trace, kMostTrace)}};
  for (const auto& [name, text] : files) {
    if (auto written = WriteFindingFile(fs::path(directory) / name, text); !written) return written;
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
  // Leave a name without a slash as it is, because it is found in PATH.
  if (program.find('/') != std::string::npos) {
    whole.program = fs::absolute(program).lexically_normal();
  }
  return whole.Text();
}

std::string ProgramCommand::Name(std::string_view trace) const {
  constexpr std::string_view kStarters[] = {"env", "nice", "nohup", "setsid", "stdbuf", "timeout"};
  constexpr std::string_view kInterpreters[] = {"sh",   "bash", "dash", "python",
                                                "perl", "ruby", "node", "lua"};
  const auto is_one_of = [](const std::string& name, std::span<const std::string_view> names) {
    return std::ranges::count(names, name.substr(0, name.find_last_not_of("0123456789.") + 1)) != 0;
  };
  std::string name = fs::path(program).filename();
  for (size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    const bool interprets = is_one_of(name, kInterpreters);
    if (!interprets && !is_one_of(name, kStarters)) break;
    // With -c or -e the script has no file name, so use the name of its last client process.
    if (interprets && word.starts_with('-') && !word.starts_with("--") &&
        (word.ends_with('c') || (word == "-e" && !name.ends_with("sh")))) {
      const std::vector<Client> clients = ClientsIn(trace);
      return clients.empty() ? name : clients.back().name.data();
    }
    if (word == "-u" && name == "env") ++i;
    const bool is_setting = word.empty() || word.starts_with('-') || word.find('=') != word.npos ||
                            (!interprets && std::isdigit(static_cast<unsigned char>(word[0])) != 0);
    const std::string next = fs::path(word).filename();
    if (!is_setting && next.find_first_not_of('.') != next.npos) name = next;
  }
  return name;
}

void NameCauses(std::vector<ProgramCause>& causes, const KnownFindings& known) {
  std::set<std::string> taken;
  for (ProgramCause& cause : causes) {
    std::string plain = PlainId(cause);
    for (int number = 2; !taken.insert(plain).second; ++number)
      plain = PlainId(cause) + "-" + std::to_string(number);
    if (cause.function_in_id.empty()) cause.function_in_id = FunctionInId(cause);
    cause.id = plain + cause.function_in_id;
    // Both ids are looked up, because a build without symbols has only the plain id, and stored
    // expectations may name that one.
    for (const std::string& id : {plain, cause.id}) {
      if (const KnownFinding* entry = known.Find(id)) cause.known = entry->reason;
    }
  }
  MarkKnownInFunctions(causes, known.in_functions);
}

std::string DebugCommandFor(const ProgramCause& cause, const ProgramCommand& command,
                            const std::string& directory) {
  const std::string plan = (fs::absolute(directory) / kPlanFile).lexically_normal();
  return command.cmapsim + " run" + DebugOptionsFor(cause) + BoundOptionsFor(cause) +
         command.run_words + " --plan=" + ShellWord(plan) + " -- " + command.TextAnywhere();
}

ErrorOr<void> WriteProgramFindings(const ProgramCommand& command, const std::string& directory,
                                   std::vector<ProgramCause>& causes, bool whole) {
  if (whole) RemoveOldFindings(directory, causes);
  ErrorOr<void> all;
  for (ProgramCause& one : causes) {
    if (!one.known.empty()) continue;
    const std::string path = directory + "/" + one.id;
    auto written = WriteDirectoryOfFinding(one, command, path);
    if (written) {
      one.path = path;
    } else if (all) {
      all = written;
    }
  }
  return all;
}

ErrorOr<std::set<std::string>> ReadFindingIds(const std::string& directory) {
  std::error_code error;
  std::set<std::string> ids;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory, error)) {
    std::error_code none;
    if (fs::exists(entry.path() / kText, none)) ids.insert(entry.path().filename());
  }
  if (error) return Error(directory + ": " + error.message());
  return ids;
}

std::string ReadCallingFunction(const std::string& directory) {
  const std::vector<std::string> lines =
      SplitLines(ReadFile(fs::path(directory) / kText).value_or(""));
  const bool has_it = lines.size() > 2 && lines[2].starts_with(kFunctionLabel);
  return has_it ? std::string(Trimmed(lines[2].substr(kFunctionLabel.size()), " \r")) : "";
}

std::optional<std::string> ReadFaultyFunction(const std::string& directory) {
  // The plan begins with the Headline: "# finding: crash: cmap_get, called from main".
  const std::string plan = ReadFile(fs::path(directory) / kPlanFile).value_or("");
  std::string_view line = std::string_view(plan).substr(0, plan.find_first_of("\r\n"));
  if (TakeTo(line, ":") != "# finding") return std::nullopt;
  TakeTo(line, ":");
  line = Trimmed(line);
  return std::string(line.starts_with("from ") ? "" : TakeTo(line, ","));
}

std::string FormatCauses(const std::vector<ProgramCause>& causes, const ProgramCommand& command) {
  std::string text;
  for (const ProgramCause& cause : causes) {
    if (!cause.known.empty()) continue;
    text += "finding: " + Headline(cause) + " (" + Count(cause.runs, "run") + ")\n";
    text += "  " + cause.detail + "\n" + ReasonOfAbort(cause.run);
    const ProcessStack* const wrong = WhereWrong(cause);
    if (cause.detail.find(TextOfPlace(wrong)) == std::string::npos)
      text += "  " + SentenceOnWrongPlace(cause) + "\n";
    // One place does not explain a wait for another thread.
    if (cause.run.ending.waits_in.starts_with("pthread_")) text += FormatThreads(cause);
    if (const std::string into = SentenceOnInjection(cause); !into.empty())
      text += "  " + into + "\n";
    if (const std::string call = SentenceOnCall(cause); !call.empty()) text += "  " + call + "\n";
    text += "  found with " + ListOfFaults(cause) + "\n";
    if (cause.needs_unsent_reply) text += "  " + std::string(kUnsentReply) + "\n";
    for (const ProcessStack* const place : {WhereInjected(cause), wrong}) {
      const std::string advice = place == nullptr ? "" : place->stack.advice;
      if (text.find(advice) == text.npos) text += "  " + advice + "\n";
    }
    text += cause.path.empty()
                ? "  the plan could not be saved, so it is printed here:\n" +
                      FormatGeneratedPlan(cause.plan)
                : "  " + cause.path + "\n  debug: " + DebugCommandFor(cause, command, cause.path) +
                      "\n";
  }
  return text;
}

std::string FormatLibraryCauses(const std::vector<ProgramCause>& causes) {
  std::string of_libraries;
  std::string of_tools;
  for (const ProgramCause& cause : causes) {
    const bool of_tool = cause.finding.of_tool;
    const std::string what =
        of_tool ? cause.kind + ", because " + cause.finding.library : Headline(cause);
    (of_tool ? of_tools : of_libraries) +=
        "  " + what + " (" + Count(cause.runs, "run") + "), with " + ListOfFaults(cause) + "\n";
  }
  const auto section = [](const std::string& whose, const std::string& lines) {
    if (lines.empty()) return lines;
    return "defects in " + whose + ", which do not count against the program:\n" + lines;
  };
  return section("libcmap or libqb", of_libraries) + section("corosync's tools", of_tools);
}

ErrorOr<void> WriteDegradedRuns(const std::string& directory, const DegradedRuns& runs) {
  for (const auto& [state, one] : runs) {
    const std::string path = directory + "/" + FileNameOf(state);
    const std::string text = "In a cluster " + state + ", the program " +
                             HowItEnds(one.plan, one.run) +
                             ".\n--- standard output, files and log\n" + OutputAndFilesOf(one.run) +
                             "--- standard error\n" + one.run.errors;
    auto written = WriteFindingFile(path + ".txt", WithoutMiddle(text, kMostOutput));
    if (written) written = WriteFindingFile(path + ".yaml", FormatGeneratedPlan(one.plan));
    if (!written) return written;
  }
  return {};
}

}  // namespace programs
}  // namespace cmapsim
