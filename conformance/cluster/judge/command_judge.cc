#include <fmt/format.h>
#include <signal.h>

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "conformance/cluster/judge/sanitizer_lines.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/judge/verdicts.h"
#include "sim/cluster/plan/services.h"
#include "sim/cluster/trace/corosync_log.h"
#include "sim/cluster/trace/pacemaker_log.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Quotes only the first line of a command, because the run's last line repeats the remark.
std::string TextForPartOfCommand(std::string_view command) {
  const std::string_view first = TakeTo(command, "\n");
  return "part of " + Quoted(std::string(first) + (command.empty() ? "" : " ..."));
}

// Debian's package of a program that clusters often run. Empty: the program is not listed.
std::string_view PackageOf(std::string_view program) {
  constexpr std::pair<std::string_view, std::string_view> kPackages[] = {
      {"pacemaker", "pacemakerd"},
      {"pacemaker-cli-utils",
       "cibadmin stonith_admin attrd_updater crmadmin crm_attribute crm_mon crm_node crm_simulate "
       "crm_resource"},
      {"libnss3-tools", "certutil"},
      {"crmsh", "crm"},
      {"pcs", "pcs"},
      {"procps", "pkill"},
      {"sbd", "sbd"},
      {"corosync-qdevice", "corosync-qdevice corosync-qdevice-tool"},
      {"corosync-qnetd", "corosync-qnetd corosync-qnetd-tool"},
      {"corosync-notifyd", "corosync-notifyd"},
      {"corosync", "corosync-cfgtool corosync-cmapctl corosync-cpgtool corosync-quorumtool"}};
  for (const auto& [package, programs] : kPackages) {
    if (IsListed(program, SplitAt(programs, ' '))) return package;
  }
  return {};
}

class CommandJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void BeforeEvent(const ClusterEvent& event) override { JudgeFailuresUntil(event.at - kLogDelay); }

  void TakeEvent(const ClusterEvent& event) override {
    switch (event.kind) {
      case EventKind::kStep:
        return OnStep(event.As<ev::Step>().index);
      case EventKind::kRuns:
        return RecordStartOfCommand(KeyOf<ev::Runs>(event));
      case EventKind::kOutput:
        return OnOutput(event, KeyOf<ev::Output>(event), event.As<ev::Output>().line);
      case EventKind::kComplaint:
        return OnMessage(event, KeyOf<ev::Complaint>(event), event.As<ev::Complaint>().line);
      case EventKind::kStatus:
        return OnStatus(event, KeyOf<ev::Status>(event), event.As<ev::Status>().status);
      case EventKind::kCrash:
        return OnCrash(event, KeyOf<ev::Crash>(event), event.As<ev::Crash>());
      case EventKind::kSignal:
        commands_[KeyOf<ev::Signal>(event)].signals.insert(event.As<ev::Signal>().signal);
        return;
      case EventKind::kKill:
        return OnKill(event);
      case EventKind::kSystemLog:
        return AppendIfErrorLine(event.As<ev::SystemLog>().line, errors_logged_[event.node]);
      case EventKind::kSbdStaysOut:
        return LeaveOutSbd(event, "with SBD_STARTMODE=clean, sbd does not start after fencing");
      case EventKind::kSbdTimesOut:
        return LeaveOutSbd(event, "systemd aborts the start of sbd after " +
                                      FormatDuration(event.As<ev::SbdTimesOut>().timeout));
      case EventKind::kFenceResult:
        // pacemaker exits when it hears that its own node was fenced. That is excused only if the
        // node has never lost its power: after a boot, the fencing should be over.
        if (const auto& [target, succeeds, why] = event.As<ev::FenceResult>();
            succeeds && !cluster_[target].has_lost_power) {
          fenced_alive_ |= Only(target);
          ExcuseProgramsOn(target, /*unnoticed=*/true);
        }
        return;
      case EventKind::kSays:
        if (ClosesConnections(event.As<ev::Says>()))
          ExcuseProgramsOn(event.node, /*unnoticed=*/true);
        return;
      case EventKind::kShutdown:
      case EventKind::kStop:
      case EventKind::kEnd:
        return ExcuseProgramsOn(event.node, event.kind == EventKind::kEnd);
      default:
        return;
    }
  }

  void Finish(Nanos now, bool whole) override {
    JudgeFailuresUntil(now);
    for (auto& [key, command] : commands_) {
      ReportSanitizer(key, command.sanitizer.Finish(), command);
      if (!whole || command.running == 0 || IsProgram(key)) continue;
      if (HasExpectation(key)) {
        verdicts_.Find({now, key.node}, "command.expected/ends",
                       Quoted(TextOf(key)) + " does not finish", 0, command.last_lines);
      } else {
        verdicts_.LeaveOut({now}, NotJudgedReason::kPartial, {}, TextForPartOfCommand(TextOf(key)),
                           "the command was still running when the run ended");
      }
    }
    if (whole && !plan_.oracles.empty() && !has_oracles_) {
      verdicts_.LeaveOut({now}, NotJudgedReason::kAsked, "command.expected",
                         "the result of the oracles",
                         "the cluster did not recover before the run ended");
    }
  }

 private:
  struct Key {
    int node;
    Source source;
    size_t index;

    auto operator<=>(const Key&) const = default;
  };
  struct Command {
    // A count, because a program may still run when it is started again with its corosync.
    int running = 0;
    bool excused = false;  // its corosync has gone, or it found itself running already
    bool blamed = false;   // it already has a finding for a crash or a sanitizer's report
    std::set<int> signals = {};
    std::string output = {};
    std::vector<std::string> last_lines = {};    // the end of its output
    std::optional<MissingProgram> missing = {};  // the last program that it could not start
    SanitizerLines sanitizer = {};
  };

  template <typename Kind>
  static Key KeyOf(const ClusterEvent& event) {
    return {event.node, event.As<Kind>().source, static_cast<size_t>(event.As<Kind>().index)};
  }
  static bool IsProgram(const Key& key) {
    return key.source == Source::kProgram || key.source == Source::kService;
  }
  [[nodiscard]] std::string TextOf(const Key& key) const {
    if (key.source == Source::kService) return std::string(kServices.at(key.index).program);
    if (key.source == Source::kProgram) return plan_.ProgramsOf(key.node).at(key.index);
    return key.source == Source::kOracle ? plan_.oracles.at(key.index).command
                                         : plan_.steps.at(key.index).command;
  }
  // A step whose `prints` and `status` say what the plan expects of the command.
  [[nodiscard]] ClusterStep ExpectationOf(const Key& key) const {
    if (key.source == Source::kStep) return plan_.steps.at(key.index);
    return {.status = key.source == Source::kOracle ? 0 : -1};
  }
  [[nodiscard]] bool HasExpectation(const Key& key) const {
    const ClusterStep wanted = ExpectationOf(key);
    return !wanted.prints.empty() || wanted.status >= 0;
  }

  void OnStep(size_t index) {
    const ClusterStep& step = plan_.steps.at(index);
    for (int i = 0; i < plan_.size() && !step.command.empty(); ++i) {
      if (step.is_on(i)) RecordStartOfCommand({i, Source::kStep, index});
    }
  }

  void RecordStartOfCommand(const Key& key) {
    Command& command = commands_[key];
    command = {.running = command.running + 1, .excused = command.running > 0};
    has_oracles_ = has_oracles_ || key.source == Source::kOracle;
  }

  void LeaveOutSbd(const ClusterEvent& event, const std::string& why) {
    commands_[{event.node, Source::kService, static_cast<size_t>(Service::kSbd)}].excused = true;
    verdicts_.Remark(event, "stays out of the cluster: " + why);
  }

  // Excuses the node's programs for failing from now on. `unnoticed`: they may have noticed the
  // loss before the first process did, so their failures that wait for a verdict are excused too.
  void ExcuseProgramsOn(int node, bool unnoticed) {
    for (auto& [key, command] : commands_) command.excused = command.excused || key.node == node;
    if (unnoticed) std::erase_if(errors_, [&](const auto& error) { return error.node == node; });
  }

  static void AppendIfErrorLine(const std::string& line, std::vector<std::string>& errors) {
    if (IsErrorLine(line) && (errors.empty() || errors.back() != line)) errors.push_back(line);
  }

  void OnKill(const ClusterEvent& event) {
    errors_logged_.erase(event.node);
    for (auto& [key, command] : commands_) {
      if (key.node != event.node) continue;
      ReportSanitizer(key, command.sanitizer.Finish(), command);
      command.excused = true;
      if (std::exchange(command.running, 0) == 0 || !HasExpectation(key)) continue;
      verdicts_.LeaveOut(event, NotJudgedReason::kAsked, "command.expected", Quoted(TextOf(key)),
                         "its node was killed before the command finished");
    }
  }

  void OnOutput(const ClusterEvent& event, const Key& key, const std::string& line) {
    Command& command = commands_[key];
    ReportSanitizer(key, command.sanitizer.TakeLine(event, line), command);
    OnMessage(event, key, line);
    if (!ExpectationOf(key).prints.empty()) command.output += line + "\n";
    constexpr size_t kMostLines = 10;
    if (key.source == Source::kService || line.empty()) return;
    if (command.last_lines.size() == kMostLines)
      command.last_lines.erase(command.last_lines.begin());
    command.last_lines.push_back(line);
  }

  // Looks for a message that a program is missing. The command's exit status does not show that if
  // the program is in a pipe, in a list or in the background.
  void OnMessage(const ClusterEvent& event, const Key& key, const std::string& line) {
    const std::optional<MissingProgram> missing = MissingProgramIn(line);
    if (!missing || ExpectsMissingProgram(key)) return;
    const FailureHandling handling = HandlingOf(*missing, TextOf(key), case_.read_script);
    // Ignore a hidden or uncertain message, because programs such as agents try optional tools.
    if (handling == FailureHandling::kUnrelated &&
        (event.kind != EventKind::kOutput || !missing->surely)) {
      return;
    }
    commands_[key].missing = missing;
    if (handling == FailureHandling::kNone) return GiveUp(key, *missing);
    if (handling == FailureHandling::kTested) return;
    verdicts_.LeaveOut({event.at}, NotJudgedReason::kPartial, {}, TextForPartOfCommand(TextOf(key)),
                       DescribeMissingProgram(*missing));
  }

  [[nodiscard]] bool ExpectsMissingProgram(const Key& key) const {
    const int status = ExpectationOf(key).status;
    return status == kCannotStart || status == kNotFound;
  }

  static std::string DescribeMissingProgram(const MissingProgram& missing) {
    return Quoted(missing.name) + (missing.exists ? " could not be executed" : " was not found");
  }

  void GiveUp(const Key& key, const MissingProgram& missing) {
    std::string text = DescribeMissingProgram(missing) + " on " + plan_.NameOf(key.node);
    if (!missing.script.empty()) {
      text += fmt::format(" (line {} of {})", missing.line, missing.script);
    }
    const std::string_view package = PackageOf(missing.name);
    if (!missing.exists && !package.empty())
      text += fmt::format("; install the package {}", package);
    verdicts_.GiveUp({text});
  }

  void ReportSanitizer(const Key& key, const std::optional<SanitizerFinding>& report,
                       Command& command) {
    if (!report) return;
    command.blamed = true;
    verdicts_.Find(report->begin, "program.sanitizer/" + report->kind,
                   Quoted(TextOf(key)) + ": " + report->summary);
  }

  void OnCrash(TimeAndNode at, const Key& key, const ev::Crash& crash) {
    Command& command = commands_[key];
    const int signal = crash.signal;
    if (ExpectationOf(key).status == kBySignal + signal || command.signals.contains(signal)) return;
    command.blamed = true;
    verdicts_.FindIn(crash.program, at, "program.crash/" + WordForId(crash.program),
                     fmt::format("{} crashes with {} during the command {}", crash.program,
                                 SignalName(signal), Quoted(TextOf(key))),
                     /*names_function=*/true);
  }

  void OnStatus(const ClusterEvent& event, const Key& key, int status) {
    Command& command = commands_[key];
    ReportSanitizer(key, command.sanitizer.Finish(), command);
    if (command.running == 0) return;
    --command.running;
    if ((status == kCannotStart || status == kNotFound) && !ExpectsMissingProgram(key)) {
      return GiveUp(key, command.missing.value_or(MissingProgram{TextOf(key), /*exists=*/true}));
    }
    if (!IsProgram(key)) return JudgeCommandResult(event, key, status);
    // This service is cmapsim's own query of the scheduler. Its failure is no finding, because a DC
    // that has just failed cannot answer.
    if (IsOfService(&key, Service::kSimulation)) return;
    // The exit status of a status tool is a part of its answer, which other judges check.
    if (key.source == Source::kService && IsStatusTool(static_cast<Service>(key.index))) return;
    // A panic is the way in which a node fences itself, as no-quorum-policy=suicide asks.
    if (IsOfService(&key, Service::kPacemaker) && status == kPacemakerPanics)
      return verdicts_.DropStack(key.node, FailedCommand(key.source, key.index, status));
    // When pacemaker decides to stay down, it stops corosync too. So the loss of corosync does not
    // excuse this status.
    if (PacemakerStaysDown(event) && !Has(fenced_alive_, key.node)) {
      // pacemaker has exited on purpose, so its call stack explains nothing.
      verdicts_.DropStack(key.node, FailedCommand(key.source, key.index, status));
      return ReportFailedProgram(event);
    }
    const bool told = std::ranges::any_of(command.signals, [&](int signal) {
      return signal == SIGTERM || signal == SIGINT || signal == SIGQUIT || signal == SIGKILL ||
             status == kBySignal + signal;
    });
    if (status != 0 && !command.excused && !command.blamed && !told) errors_.push_back(event);
  }

  void JudgeCommandResult(const ClusterEvent& event, const Key& key, int status) {
    const ClusterStep wanted = ExpectationOf(key);
    const std::string text = Quoted(TextOf(key));
    const std::string id =
        key.source == Source::kStep ? "command.expected/step" : IdOfOracle(plan_, key.index);
    const std::vector<std::string>& lines = commands_[key].last_lines;
    if (commands_[key].output.find(wanted.prints) == std::string::npos) {
      verdicts_.Find(event, id, text + " does not print " + Quoted(wanted.prints), 0, lines);
    } else if (wanted.status >= 0 && status != wanted.status) {
      verdicts_.Find(event, id,
                     fmt::format("{} exits with status {}, not {}{}", text, status, wanted.status,
                                 lines.empty() ? "" : ": " + lines.back()),
                     0, lines.size() > 1 ? lines : std::vector<std::string>());
    }
  }

  [[nodiscard]] std::vector<std::string> LastErrorsOn(int node) {
    const std::vector<std::string>& lines = errors_logged_[node];
    return {lines.end() - std::min<ptrdiff_t>(std::ssize(lines), 6), lines.end()};
  }

  void JudgeFailuresUntil(Nanos until) {
    for (; !errors_.empty() && errors_.front().at <= until; errors_.pop_front())
      ReportFailedProgram(errors_.front());
  }

  void ReportFailedProgram(const ClusterEvent& event) {
    const auto& [source, index, status] = event.As<ev::Status>();
    const std::string text = TextOf(KeyOf<ev::Status>(event));
    std::string fatal;
    for (const std::string& line : errors_logged_[event.node]) {
      // Prefer the line of a child of pacemakerd, because pacemakerd ends only as a consequence.
      const bool is_own =
          line.starts_with(ProgramIn(text)) || (IsLineOfPacemaker(text) && IsLineOfPacemaker(line));
      const bool is_echo = !fatal.empty() && line.starts_with("pacemakerd");
      if (is_own && !is_echo && !FatalMessageIn(line).empty())
        fatal = ", after logging \"" + FatalMessageIn(line) + "\"";
    }
    std::vector<std::string> lines = LastErrorsOn(event.node);
    std::ranges::copy(commands_[KeyOf<ev::Status>(event)].last_lines, std::back_inserter(lines));
    verdicts_.FindIn(FailedCommand(source, index, status), event,
                     IfRejoined(PacemakerStaysDown(event) && cluster_[event.node].has_rejoined,
                                "program.exit/" + ProgramIn(text)),
                     fmt::format("{} exits with status {}{}", Quoted(text), status, fatal),
                     /*names_function=*/false, lines);
  }

  std::map<Key, Command> commands_;
  std::deque<ClusterEvent> errors_;  // ends of programs that wait for kLogDelay
  std::map<int, std::vector<std::string>> errors_logged_;  // in the system log of each node
  NodeSet fenced_alive_ = 0;  // nodes that were fenced without a reset, as from the storage
  bool has_oracles_ = false;  // at least one oracle has started
};

}  // namespace

std::unique_ptr<EventJudge> MakeCommandJudge(ClusterJudgeState& all) {
  return std::make_unique<CommandJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
