#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <deque>
#include <optional>
#include <utility>

#include "conformance/cluster/judge/configuration_errors.h"
#include "conformance/cluster/judge/daemon_log.h"
#include "conformance/cluster/judge/sanitizer_lines.h"
#include "conformance/cluster/judge/verdicts.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Exit statuses of corosync (exec/util.h), and of the process that cannot become it.
constexpr int kAlreadyRunning = 18;
constexpr int kRefusalsToStart[] = {7, 8, 16, 20, kCannotStart, kNotFound};

// One corosync, from its start to its end.
struct DaemonLife {
  bool runs = false;
  bool joined = false;  // it has had a membership, if only with itself
  bool served = false;  // its services have been ready
  bool stops = false;
  bool has_reason = false;  // to end
  bool was_asked = false;   // to reload
  bool was_down = false;    // its interface
  std::string assertion = {};
  SanitizerLines sanitizer = {};
  std::optional<Nanos> reported = {};  // when a sanitizer's last report ended
  std::deque<std::string> last_lines = {};
};

struct DaemonHome {
  DaemonLife daemon;
  bool down = false;
  std::string file;           // corosync.conf, but for what commands have done to it
  std::string next_sections;  // of a `start` that has not happened yet
  bool unproven = true;       // no daemon has started with this file and build
};

class DaemonJudge : public EventJudge {
 public:
  DaemonJudge(const ClusterCase& judged, Verdicts& verdicts)
      : case_(judged), plan_(judged.plan), verdicts_(verdicts) {
    for (size_t i = 0; i < judged.files.size(); ++i) homes_.at(i).file = judged.files[i];
  }

  void Take(const ClusterEvent& event) override {
    JudgeRefusals(event.at - kLogDelay);
    // The plan's time begins only when pacemaker has done its first work.
    if (event.kind == EventKind::kFormed ||
        (event.kind == EventKind::kSystemLog && HasAnyOf(event.text, {"pacemaker"})))
      formed_ = true;
    if (event.kind == EventKind::kStep) OnStep(event);
    if (event.kind == EventKind::kRuns) has_commands_ = true;
    if (event.node == kNoNode) return;
    DaemonHome& home = HomeOf(event.node);
    switch (event.kind) {
      case EventKind::kStart:
        home.daemon = {.runs = true, .was_down = home.down};
        home.file += std::exchange(home.next_sections, {});
        return;
      case EventKind::kStop:
        home.daemon.stops = true;
        return;
      case EventKind::kPhase:
        if (static_cast<Phase>(event.number(0)) == Phase::kMembership) home.daemon.joined = true;
        if (static_cast<Phase>(event.number(0)) != Phase::kReady) return;
        if (!std::exchange(home.daemon.served, true)) home.unproven = false;
        return;
      case EventKind::kLog:
        return OnLog(event, home);
      case EventKind::kRefused:
        return refusals_.push_back(event);
      case EventKind::kEnd:
      case EventKind::kKill:
        Report(home.daemon.sanitizer.Finish(), home.daemon, event.at);
        if (event.kind == EventKind::kEnd) OnEnd(event, home);
        home.daemon.runs = false;
        verdicts_.DropStack(event.node, kDaemonProgram);
        return;
      default:
        return;
    }
  }

  void Finish(Nanos now, bool /*whole*/) override {
    JudgeRefusals(now);
    for (DaemonHome& home : homes_) Report(home.daemon.sanitizer.Finish(), home.daemon, now);
  }

 private:
  DaemonHome& HomeOf(int node) { return homes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] std::string DaemonOn(int node) const {
    return "corosync on " + plan_.nodes.at(static_cast<size_t>(node)).name;
  }
  [[nodiscard]] std::string LastWords(int node) {
    std::string text = DaemonOn(node) + " said:\n";
    for (const std::string& line : HomeOf(node).daemon.last_lines) text += "  " + line + "\n";
    return text;
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = plan_.steps.at(static_cast<size_t>(event.number(0)));
    if (step.verb == Verb::kReload || step.changes_nodelist()) reloads_ = true;
    if (step.verb == Verb::kCall && CallsEndDaemon(step.text)) has_commands_ = true;
    if (step.verb == Verb::kRun) {
      has_commands_ = true;
      // What corosync says to a command's own reload is for the step to expect.
      if (HasAnyOf(step.text, {"corosync.conf", "/etc/corosync", "authkey"})) edited_ = true;
      if (HasAnyOf(step.text, {"cfgtool", "reload"})) reloads_ = false;
    }
    bool has_daemon = false;
    for (int i = 0; i < plan_.size(); ++i) {
      DaemonHome& home = HomeOf(i);
      home.unproven = home.unproven || step.changes_nodelist();
      if (step.verb == Verb::kReload || step.changes_nodelist()) home.daemon.was_asked = true;
      if (!step.is_on(i)) continue;
      has_daemon = has_daemon || home.daemon.runs;
      if (step.verb == Verb::kDown) home.down = home.daemon.was_down = true;
      if (step.verb == Verb::kHeal) home.down = false;
      if (step.verb == Verb::kReload) {
        home.file += step.text;
        home.unproven = true;
      }
      if (step.verb == Verb::kStart && (!home.daemon.runs || home.daemon.stops)) {
        home.next_sections = step.text;
        home.unproven = home.unproven || !step.text.empty() || step.build >= 0;
      }
    }
    if (step.verb == Verb::kReload && !has_daemon) {
      verdicts_.Remark(event, "no corosync runs there to reload; only the file changes");
    }
  }

  void OnLog(const ClusterEvent& event, DaemonHome& home) {
    constexpr size_t kMostLines = 6;
    DaemonLife& daemon = home.daemon;
    const std::string& line = event.text;
    daemon.last_lines.push_back(line);
    if (daemon.last_lines.size() > kMostLines) daemon.last_lines.pop_front();
    Report(daemon.sanitizer.Take(event), daemon, event.at);
    if (HasAnyOf(line, {": Assertion `"})) daemon.assertion = line;
    if (TellsReasonToEnd(line)) daemon.has_reason = true;
    if (TellsMissingLink(line) && !daemon.was_down) {
      verdicts_.GiveUp({DaemonOn(event.node) + " could not create a link: " + Unmarked(line),
                        LastWords(event.node)});
    }
    if (reloads_ && TellsIgnoredSetting(line)) verdicts_.Remark(event, Unmarked(line));
    // Only the daemon that was asked answers, but each one reads its own file.
    if (reloads_ && TellsRefusedReload(line)) {
      verdicts_.Find(
          event, "command.expected/reload",
          PlaceOfComplaint(case_, home.file, line) +
              "corosync refuses the reload with CS_ERR_INVALID_PARAM: " + Unmarked(line));
    }
  }

  // Without "error   [TOTEM ] ".
  static std::string Unmarked(const std::string& line) {
    constexpr size_t kLongestMark = 32;
    const size_t end = line.find("] ");
    return end < kLongestMark ? line.substr(end + 2) : line;
  }

  void Report(const std::optional<SanitizerFinding>& report, DaemonLife& daemon, Nanos now) {
    if (!report) return;
    daemon.reported = now;
    verdicts_.Find(report->begin, "daemon.sanitizer/" + report->kind, report->summary, 0,
                   report->lines);
  }

  void JudgeRefusals(Nanos until) {
    for (; !refusals_.empty() && refusals_.front().at <= until; refusals_.pop_front()) {
      const ClusterEvent& event = refusals_.front();
      const DaemonLife& daemon = HomeOf(event.node).daemon;
      if (!daemon.runs || daemon.stops || daemon.has_reason || !daemon.served) continue;
      if (static_cast<Source>(event.number(0)) == Source::kStep) {
        if (!daemon.was_asked) continue;  // the request was for the daemon before this one
        verdicts_.Find(event, "command.expected/reload",
                       "corosync refuses the reload with " + event.text);
        continue;
      }
      const auto index = static_cast<size_t>(event.number(1));
      const std::string text =
          "refuses the initial key " + Quoted(plan_.keys.at(index).key) + " with " + event.text;
      if (event.text != "CS_ERR_ACCESS") {
        verdicts_.Find(event, "command.expected/key", "corosync " + text);
        continue;
      }
      const PlanSource& source = case_.source;
      verdicts_.GiveUp({(index < source.keys.size() ? source.Place(source.keys[index]) : "") +
                        DaemonOn(event.node) + " " + text +
                        "; expected a key that is not read-only, or a setting in `corosync`"});
    }
  }

  void OnEnd(const ClusterEvent& event, DaemonHome& home) {
    const DaemonLife& daemon = home.daemon;
    const auto status = static_cast<int>(event.number(0));
    const bool refuses = !daemon.served && IsRefusal(status);
    if (WIFSIGNALED(status) && IsSignalOfDefect(WTERMSIG(status))) {
      JudgeCrash(event, daemon, SignalName(WTERMSIG(status)));
    } else if (IsExplained(event, daemon, status) || (refuses && edited_)) {
    } else if (refuses && home.unproven) {
      return GiveUpOnStart(event, home);
    } else if (daemon.joined || formed_) {
      const std::string how = WIFSIGNALED(status) ? SignalName(WTERMSIG(status))
                                                  : fmt::format("status {}", WEXITSTATUS(status));
      verdicts_.FindIn(
          kDaemonProgram, event, "daemon.exit/" + WordForId(how) + (daemon.stops ? "-at-stop" : ""),
          "corosync ends with " + how + ", for no reason in the plan", /*names_function=*/false,
          {daemon.last_lines.begin(), daemon.last_lines.end()});
    }
    if (!formed_) GiveUpOnStart(event, home);
  }

  static bool IsRefusal(int status) {
    return WIFEXITED(status) && std::ranges::count(kRefusalsToStart, WEXITSTATUS(status)) != 0;
  }

  [[nodiscard]] bool IsExplained(const ClusterEvent& event, const DaemonLife& daemon,
                                 int status) const {
    if (daemon.has_reason || (daemon.reported && event.at - *daemon.reported < kSecond))
      return true;
    // With udpu, corosync refuses to start without its address.
    if (daemon.was_down && !daemon.served) return true;
    if (WIFSIGNALED(status)) {
      constexpr int kOfUsers[] = {SIGTERM, SIGKILL, SIGINT, SIGQUIT, SIGHUP, SIGUSR1, SIGUSR2};
      return (has_commands_ && std::ranges::count(kOfUsers, WTERMSIG(status)) != 0) ||
             (daemon.stops && WTERMSIG(status) == SIGTERM);
    }
    if (WEXITSTATUS(status) == 0) return has_commands_ || daemon.stops;
    return has_commands_ && WEXITSTATUS(status) == kAlreadyRunning;
  }

  void JudgeCrash(const ClusterEvent& event, const DaemonLife& daemon, const std::string& signal) {
    if (daemon.assertion.empty()) {
      return verdicts_.FindIn(kDaemonProgram, event,
                              "daemon.crash/" + signal + (daemon.stops ? "-at-stop" : ""),
                              "corosync crashes with " + signal, /*names_function=*/true);
    }
    // "corosync: FILE:LINE: FUNCTION: Assertion `...' failed." Builds differ in the line.
    const std::string before = daemon.assertion.substr(0, daemon.assertion.find(": Assertion `"));
    verdicts_.FindIn(kDaemonProgram, event, "daemon.crash/" + before.substr(before.rfind(' ') + 1),
                     daemon.assertion);
  }

  void GiveUpOnStart(const ClusterEvent& event, const DaemonHome& home) {
    std::string complaint;
    for (const std::string& line : home.daemon.last_lines) {
      if (!line.empty() && !TellsShutdown(line)) complaint = Unmarked(line);
    }
    const bool refuses = IsRefusal(static_cast<int>(event.number(0)));
    const std::string place = refuses ? PlaceOfComplaint(case_, home.file, complaint) : "";
    verdicts_.GiveUp({place + DaemonOn(event.node) +
                          (formed_ ? " did not start" : " ended before the cluster formed") +
                          (refuses && !complaint.empty() ? ": " + complaint : ""),
                      LastWords(event.node)});
  }

  const ClusterCase& case_;
  const ClusterPlan& plan_;
  Verdicts& verdicts_;
  std::vector<DaemonHome> homes_ = std::vector<DaemonHome>(plan_.nodes.size());
  std::deque<ClusterEvent> refusals_;
  bool formed_ = false;
  bool has_commands_ = false;  // one has run, and may have told a daemon to end
  bool edited_ = false;        // a command may have changed the configuration
  bool reloads_ = false;       // the last reload was a step's
};

}  // namespace

std::unique_ptr<EventJudge> MakeDaemonJudge(const ClusterCase& judged, Verdicts& verdicts) {
  return std::make_unique<DaemonJudge>(judged, verdicts);
}

}  // namespace cluster
}  // namespace cmapsim
