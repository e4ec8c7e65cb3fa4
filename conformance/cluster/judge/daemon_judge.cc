#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <bit>
#include <cctype>
#include <deque>
#include <optional>
#include <set>
#include <utility>

#include "conformance/cluster/judge/sanitizer_lines.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "sim/cluster/trace/corosync_log.h"
#include "sim/cluster/trace/pacemaker_log.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Exit statuses of corosync (exec/util.h), and of the process that cannot become it.
constexpr int kAlreadyRunning = 18;
constexpr int kRefusalsToStart[] = {7, 8, 16, 20, kCannotStart, kNotFound};

std::set<std::string> LowerWordsIn(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    const auto byte = static_cast<unsigned char>(c);
    c = std::isalnum(byte) != 0 ? static_cast<char>(std::tolower(byte)) : ' ';
  }
  const std::vector<std::string> words = SplitWords(lower);
  return {words.begin(), words.end()};
}

// How well "The token timeout parameter (10 ms) may not be ..." fits `token: 10`. 0: not at all.
size_t SimilarityToLog(const Setting& setting, const std::set<std::string>& said) {
  const auto is_said = [&](const std::string& word) { return said.contains(word); };
  const auto name = LowerWordsIn(NameOfSetting(setting.key));
  const auto count = static_cast<size_t>(std::ranges::count_if(name, is_said));
  if (count == 0) return 0;
  return count + (count == name.size() ? 1 : 0) +
         (std::ranges::all_of(LowerWordsIn(setting.value), is_said) ? 2 : 0);
}

// Finds the line that a complaint of corosync about its configuration is about: "a.yaml:7: ", or
// empty if no line is known. `file`: the corosync.conf that the daemon has read.
std::string PlaceOfConfigurationError(const ClusterCase& judged, std::string_view file,
                                      std::string_view complaint) {
  const int line = LineInParserError(complaint);
  const std::vector<Setting> read = ConfigurationFile(file).settings();
  const std::set<std::string> said = LowerWordsIn(complaint);
  std::string place;
  size_t best = 1;
  for (const Setting& planned : judged.source.settings) {
    const auto is_read = [&](const Setting& one) {
      return one.key == planned.key && one.value == planned.value &&
             (line == 0 || one.line == line);
    };
    const size_t likeness = line != 0 ? 1 : SimilarityToLog(planned, said);
    if (likeness < best || std::ranges::none_of(read, is_read)) continue;
    best = likeness;
    place = judged.source.Place(planned.line);
  }
  // The daemon's file begins with the user's own file, so the line numbers of that part agree.
  if (place.empty() && line != 0 && line <= judged.own_lines) {
    return NameOfClusterFile(judged.plan.configuration, ClusterFileKind::kConfiguration) + ":" +
           std::to_string(line) + ": ";
  }
  return place;
}

// One corosync, from its start to its end.
struct DaemonLife {
  bool joined = false;           // it has had a membership, if only with itself
  bool served = false;           // its services have been ready
  bool stops = false;            // a step has stopped or killed it
  bool has_reason = false;       // it has logged a reason why it must end
  bool was_asked = false;        // a step has asked for a reload during its life
  bool was_down = false;         // its interface has been down during its life
  bool was_told_to_end = false;  // a command has asked it to end
  std::set<int> signals = {};    // signals that commands or steps have sent it
  std::optional<ev::Says> assertion = {};
  SanitizerLines sanitizer = {};
  std::optional<Nanos> reported = {};  // when a sanitizer's last report ended
  std::deque<std::string> last_lines = {};
};

struct DaemonHome {
  DaemonLife daemon;
  bool down = false;
  // A command has changed /etc/corosync, and no daemon has started with that change yet.
  bool has_edited_files = false;
  bool has_other_daemon = false;  // a command has started a corosync of its own
  bool unproven = true;           // no daemon has started with this file and build
};

class DaemonJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void BeforeEvent(const ClusterEvent& event) override { JudgeRefusals(event.at - kLogDelay); }

  void TakeEvent(const ClusterEvent& event) override {
    // With a CIB, kFormed comes only after pacemaker's first work. Its first line in the log
    // already shows that corosync has formed the cluster.
    if (event.kind == EventKind::kFormed ||
        (event.kind == EventKind::kSystemLog && IsLineOfPacemaker(event.As<ev::SystemLog>().line)))
      formed_ = true;
    if (event.kind == EventKind::kStep) OnStep(event);
    if (event.node == kNoNode) return;
    DaemonHome& home = HomeOf(event.node);
    switch (event.kind) {
      case EventKind::kStart:
        home.daemon = {.was_down = home.down};
        return;
      case EventKind::kStop:
        home.daemon.stops = true;
        return;
      case EventKind::kPhase:
        if (event.As<ev::Phase>().phase == Phase::kMembership) home.daemon.joined = true;
        if (event.As<ev::Phase>().phase != Phase::kReady) return;
        if (!std::exchange(home.daemon.served, true)) home.unproven = home.has_edited_files = false;
        return;
      case EventKind::kLog:
        return OnLog(event, event.As<ev::Log>().line, home.daemon);
      case EventKind::kSays:
        return OnRecognisedLogLine(event, event.As<ev::Says>(), home);
      case EventKind::kEffect:
        return OnEffect(event.As<ev::Effect>(), home);
      case EventKind::kRefused:
        return refusals_.push_back(event);
      case EventKind::kEnd:
      case EventKind::kKill:
        ReportSanitizer(home.daemon.sanitizer.Finish(), home.daemon, event.at);
        if (event.kind == EventKind::kEnd) OnEnd(event, home);
        verdicts_.DropStack(event.node, kDaemonProgram);
        return;
      default:
        return;
    }
  }

  void Finish(Nanos now, bool /*whole*/) override {
    JudgeRefusals(now);
    for (DaemonHome& home : homes_)
      ReportSanitizer(home.daemon.sanitizer.Finish(), home.daemon, now);
  }

 private:
  DaemonHome& HomeOf(int node) { return homes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] std::string DaemonOn(int node) const { return "corosync on " + plan_.NameOf(node); }
  [[nodiscard]] std::string LastLogLines(int node) {
    const std::deque<std::string>& lines = HomeOf(node).daemon.last_lines;
    std::string text = DaemonOn(node) + (lines.empty() ? " logged nothing\n" : " logged:\n");
    for (const std::string& line : lines) text += "  " + line + "\n";
    return text;
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = StepOf(event);
    if (step.reloads()) reloading_step_ = static_cast<int>(event.As<ev::Step>().index);
    if (step.reloads() && !AsksForPossibleLinks(step)) are_links_possible_ = false;
    bool has_daemon = false;
    for (int i = 0; i < plan_.size(); ++i) {
      DaemonHome& home = HomeOf(i);
      home.unproven = home.unproven || step.changes_nodelist();
      if (step.reloads()) home.daemon.was_asked = true;
      if (!step.is_on(i)) continue;
      has_daemon = has_daemon || cluster_[i].runs;
      if (step.row().target == StepRow::kInterface) home.down = home.daemon.was_down = true;
      if (step.has(StepRow::kKillsDaemon)) {
        home.daemon.signals.insert(SIGKILL);
        home.daemon.stops = true;
      }
      if (step.has(StepRow::kRestoresLinks)) home.down = false;
      if (step.has(StepRow::kReloadsSections)) home.unproven = true;
      if (step.has(StepRow::kStartsDaemon) && (!cluster_[i].runs || home.daemon.stops)) {
        if (!step.sections.empty()) home.has_edited_files = false;
        home.unproven = home.unproven || !step.sections.empty() || step.build >= 0;
      }
    }
    if (step.has(StepRow::kReloadsSections) && !has_daemon) {
      verdicts_.Remark(event,
                       "corosync is not running on this node, so the reload only changes the file");
    }
  }

  void OnEffect(const ev::Effect& done, DaemonHome& home) {
    using enum CommandEffect;
    // A command's own reload is not judged here: its step can say which result it expects.
    if (done.effect == kReloads) reloading_step_.reset();
    if (done.effect == kWritesFile) home.has_edited_files = true;
    if (done.effect == kStartsDaemon) home.has_other_daemon = true;
    if (done.effect == kSignalsDaemon) home.daemon.signals.insert(done.signal);
    // If a command changes the logging, assume a request to end, because the log may not show it.
    if (AsksDaemonToEnd(done) || AffectsLog(done)) home.daemon.was_told_to_end = true;
  }

  void OnLog(TimeAndNode at, const std::string& line, DaemonLife& daemon) {
    constexpr size_t kMostLines = 6;
    daemon.last_lines.push_back(line);
    if (daemon.last_lines.size() > kMostLines) daemon.last_lines.pop_front();
    ReportSanitizer(daemon.sanitizer.TakeLine(at, line), daemon, at.at);
  }

  void OnRecognisedLogLine(TimeAndNode at, const ev::Says& says, DaemonHome& home) {
    using enum LogMeaning;
    const std::string message = MessageInLog(says.line);
    if (says.meaning == kAssertionFails) home.daemon.assertion = says;
    if (says.meaning == kMustEnd) home.daemon.has_reason = true;
    if (says.meaning == kLacksLink && !home.daemon.was_down) OnMissingLink(at, message, home);
    if (reloading_step_ && says.meaning == kIgnoresSetting)
      verdicts_.AddOnce({at, ev::NoEffect{*reloading_step_, true, message}});
    // Report a refusal from the log, because the step gets an answer from only one daemon.
    if (reloading_step_ && says.meaning == kRefusesReload) {
      verdicts_.Find(at, "command.expected/reload",
                     PlaceOfConfigurationError(case_, cluster_.FileOf(at.node), says.line) +
                         "corosync refuses the reload with CS_ERR_INVALID_PARAM: " + message);
    }
  }

  // A link that cannot be created at a start is no finding, because the machine may lack something.
  // After a reload it is one, unless a reload has asked for a link that may be impossible here, or
  // a command has edited the files.
  void OnMissingLink(TimeAndNode at, const std::string& message, const DaemonHome& home) {
    if (home.daemon.served && home.daemon.was_asked && !home.has_edited_files &&
        are_links_possible_)
      return verdicts_.Find(at, "links.status/after-reload",
                            "cannot create a link after a reload: " + message);
    verdicts_.GiveUp(
        {DaemonOn(at.node) + " could not create a link: " + message, LastLogLines(at.node)});
  }

  // Whether the links that this reload asks for can surely be created. A world has no SCTP, and a
  // program of the plan may hold the port.
  [[nodiscard]] bool AsksForPossibleLinks(const ClusterStep& step) const {
    const auto is_doubtful = [&](const Setting& setting) {
      const std::string_view name = NameOfSetting(setting.key);
      return (name == "knet_transport" && setting.value != "udp") ||
             (name == "mcastport" && plan_.has_commands());
    };
    const ConfigurationFile file(
        cluster_.FileOf(step.nodes == 0 ? 0 : std::countr_zero(step.nodes)));
    return HasOnlyOwnAddresses(plan_, step.sections) &&
           std::ranges::none_of(file.settings(), is_doubtful);
  }

  void ReportSanitizer(const std::optional<SanitizerFinding>& report, DaemonLife& daemon,
                       Nanos now) {
    if (!report) return;
    daemon.reported = now;
    verdicts_.Find(report->begin, "daemon.sanitizer/" + report->kind, report->summary, 0,
                   report->lines);
  }

  void JudgeRefusals(Nanos until) {
    for (; !refusals_.empty() && refusals_.front().at <= until; refusals_.pop_front()) {
      const ClusterEvent& event = refusals_.front();
      const DaemonLife& daemon = HomeOf(event.node).daemon;
      if (!cluster_[event.node].runs || daemon.stops || daemon.has_reason || !daemon.served)
        continue;
      const auto& refused = event.As<ev::Refused>();
      if (refused.source == Source::kStep) {
        if (!daemon.was_asked) continue;  // the request was for an earlier daemon on this node
        verdicts_.Find(event, "command.expected/reload",
                       "corosync refuses the reload with " + refused.error);
        continue;
      }
      const auto index = static_cast<size_t>(refused.index);
      const std::string text =
          "refuses the initial key " + Quoted(plan_.keys.at(index).key) + " with " + refused.error;
      if (refused.error != "CS_ERR_ACCESS") {
        verdicts_.Find(event, "command.expected/key", "corosync " + text);
        continue;
      }
      const PlanSource& source = case_.source;
      verdicts_.GiveUp({(index < source.keys.size() ? source.Place(source.keys[index]) : "") +
                        DaemonOn(event.node) + " " + text +
                        "; use a writable key, or set this one in the `corosync` field"});
    }
  }

  void OnEnd(const ClusterEvent& event, DaemonHome& home) {
    const DaemonLife& daemon = home.daemon;
    const auto status = event.As<ev::End>().status;
    const bool refuses = !daemon.served && IsRefusal(status);
    if (WIFSIGNALED(status) && IsSignalOfDefect(WTERMSIG(status))) {
      JudgeCrash(event, daemon, SignalName(WTERMSIG(status)));
    } else if (IsEndExplained(event, home, status) || (refuses && home.has_edited_files)) {
      // A daemon may exit if a command terminates it, or refuse files that a command has written.
    } else if (refuses && home.unproven) {
      return GiveUpOnStart(event, home);
    } else if (daemon.joined || formed_) {
      const std::string how = WIFSIGNALED(status) ? SignalName(WTERMSIG(status))
                                                  : fmt::format("status {}", WEXITSTATUS(status));
      // Quote the last message, because corosync logs the cause of a fatal error before it exits.
      const std::string last = WIFEXITED(status) && status != 0 ? LastMessageOf(daemon) : "";
      verdicts_.FindIn(
          kDaemonProgram, event, "daemon.exit/" + WordForId(how) + (daemon.stops ? "-at-stop" : ""),
          "corosync terminates with " + how + ", although nothing in the plan stops it" +
              (last.empty() ? "" : "; its last message is \"" + last + "\""),
          /*names_function=*/false, {daemon.last_lines.begin(), daemon.last_lines.end()});
    }
    if (!formed_) GiveUpOnStart(event, home);
  }

  static bool IsRefusal(int status) {
    return WIFEXITED(status) && std::ranges::count(kRefusalsToStart, WEXITSTATUS(status)) != 0;
  }

  static bool IsEndExplained(const ClusterEvent& event, const DaemonHome& home, int status) {
    const DaemonLife& daemon = home.daemon;
    if (daemon.has_reason || (daemon.reported && event.at - *daemon.reported < kSecond))
      return true;
    // With udpu, corosync refuses to start without its address.
    if (daemon.was_down && !daemon.served) return true;
    if (WIFSIGNALED(status))
      return daemon.signals.contains(WTERMSIG(status)) ||
             (daemon.stops && WTERMSIG(status) == SIGTERM);
    if (WEXITSTATUS(status) == 0) return daemon.was_told_to_end || daemon.stops;
    return home.has_other_daemon && WEXITSTATUS(status) == kAlreadyRunning;
  }

  void JudgeCrash(const ClusterEvent& event, const DaemonLife& daemon, const std::string& signal) {
    if (!daemon.assertion) {
      return verdicts_.FindIn(kDaemonProgram, event,
                              "daemon.crash/" + signal + (daemon.stops ? "-at-stop" : ""),
                              "corosync crashes with " + signal, /*names_function=*/true);
    }
    // The id names the assertion's function and not its line, which differs between builds.
    verdicts_.FindIn(kDaemonProgram, event, "daemon.crash/" + daemon.assertion->name,
                     daemon.assertion->line);
  }

  // The daemon's last message before those of its exit. Empty: it has logged none.
  static std::string LastMessageOf(const DaemonLife& daemon) {
    std::string message;
    for (const std::string& line : daemon.last_lines) {
      const std::optional<ev::Says> says = MeaningOfLog(line);
      if (!line.empty() && !(says && ClosesConnections(*says))) message = MessageInLog(line);
    }
    return message;
  }

  void GiveUpOnStart(const ClusterEvent& event, const DaemonHome& home) {
    const std::string complaint = LastMessageOf(home.daemon);
    const bool refuses = IsRefusal(event.As<ev::End>().status);
    const std::string place =
        refuses ? PlaceOfConfigurationError(case_, cluster_.FileOf(event.node), complaint) : "";
    verdicts_.GiveUp({place + DaemonOn(event.node) +
                          (formed_ ? " did not start" : " exited before the cluster formed") +
                          (refuses && !complaint.empty() ? ": " + complaint : ""),
                      LastLogLines(event.node)});
  }

  std::vector<DaemonHome> homes_ = std::vector<DaemonHome>(plan_.nodes.size());
  std::deque<ClusterEvent> refusals_;
  bool formed_ = false;
  bool are_links_possible_ = true;     // all those that reloads have asked for
  std::optional<int> reloading_step_;  // nothing: the last reload came from a command
};

}  // namespace

std::unique_ptr<EventJudge> MakeDaemonJudge(ClusterJudgeState& all) {
  return std::make_unique<DaemonJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
