
#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/judges/library_fault.h"
#include "conformance/programs/runs/daemon_life.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/daemon_trials.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

int64_t CountIn(const std::vector<Nanos>& instants, Nanos begin_ns, Nanos end_ns) {
  return std::ranges::lower_bound(instants, end_ns) - std::ranges::lower_bound(instants, begin_ns);
}

int64_t MostInASecond(const std::vector<Nanos>& instants, const Outage& within) {
  int64_t most = 0;
  for (const Nanos at_ns : instants) {
    if (at_ns < within.begin_ns || at_ns >= within.end_ns) continue;
    most = std::max(most, CountIn(instants, at_ns, at_ns + kSecond));
  }
  return most;
}

std::string RoundedToSeconds(Nanos duration_ns) {
  return FormatDuration((duration_ns + kSecond / 2) / kSecond * kSecond);
}

class DaemonJudge {
 public:
  DaemonJudge(const Baseline& baseline, const Trial& trial, Plan plan, const ProgramOutcome& run,
              ProgramRunner& runner)
      : baseline_(baseline),
        usual_(*baseline.daemon),
        trial_(trial),
        plan_(std::move(plan)),
        run_(run),
        runner_(runner),
        meaning_(MeaningOf(trial)),
        signal_ns_(EndSignalOf(plan_)),
        life_(SummariseDaemon(run.trace, signal_ns_)),
        census_(life_.CensusAt(signal_ns_)),
        stays_(usual_.CensusAt(baseline.signal_ns).has_first) {}

  MaybeFinding Find() {
    if (auto finding = JudgeSpin()) return finding;
    // A real machine would have rebooted, so the rest of the run is not judged.
    if (life_.CensusAt(INT64_MAX).reboots) return {};
    if (auto finding = JudgeRetries()) return finding;
    if (meaning_.signals) return {};
    if (auto finding = JudgeGivingUp()) return finding;
    if (auto finding = JudgeChildren()) return finding;
    if (stays_ ? !census_.has_first : census_.alive.empty()) return JudgeEarlyEnd();
    if (auto finding = JudgeRecovery()) return finding;
    if (auto finding = JudgeMulticast()) return finding;
    if (auto finding = JudgeHeartbeatsDuringStop()) return finding;
    return JudgeDescriptors();
  }

 private:
  // Uses processor time: a busy loop that reads a clock lets time pass, and hits no call limit.
  [[nodiscard]] MaybeFinding JudgeSpin() const {
    constexpr Nanos kLong = 3 * kSecond;
    constexpr Nanos kTimesAsLong = 10;  // times the baseline run's processor time
    const Nanos worked_ns = life_.CensusAt(INT64_MAX).worked_ns;
    if (worked_ns < kLong + kTimesAsLong * usual_.CensusAt(INT64_MAX).worked_ns) return {};
    return ProgramFinding{FindingKind::kSpins,
                          "the program runs in a busy loop for " + RoundedToSeconds(worked_ns),
                          "busy"};
  }

  [[nodiscard]] MaybeFinding JudgeRetries() const {
    constexpr int64_t kMany = 30;
    const auto found = [](const std::string& detail, const std::string& place) {
      return ProgramFinding{FindingKind::kMultiplies, detail, place};
    };
    std::vector<Outage> outages = life_.deaths;
    if (const Nanos injected_ns = run_.first_injection();
        outages.empty() && injected_ns < signal_ns_) {
      outages.push_back({injected_ns, signal_ns_});
    }
    const int64_t usual_forks = MostInASecond(usual_.forks, {0, INT64_MAX});
    for (const Outage& outage : outages) {
      if (const int64_t forks = MostInASecond(life_.forks, outage);
          forks > kMany + 2 * usual_forks) {
        return found("the program starts " + std::to_string(forks) + " processes within a second",
                     "forks");
      }
      // Require growth over three periods, so that a program that only begins late is not blamed.
      const Nanos part_ns = (outage.end_ns - outage.begin_ns) / 3;
      std::vector<Outage> parts;
      for (Nanos i = 0; i < 3; ++i) {
        parts.push_back({outage.begin_ns + i * part_ns, outage.begin_ns + (i + 1) * part_ns});
      }
      if (const std::string tries = TextOfGrowingTries(parts, kMany); !tries.empty()) {
        return found("the program retries at an increasing rate: it tries to connect " + tries +
                         " times in three successive periods of " + RoundedToSeconds(part_ns),
                     "tries");
      }
    }
    constexpr int64_t kSome = 9;
    if (const std::string tries = TextOfGrowingTries(outages, kSome); !tries.empty()) {
      return found("the program retries at an increasing rate: it tries to connect " + tries +
                       " times in three successive outages of equal length",
                   "tries");
    }
    return {};
  }

  // Returns "20, 40 and 80" if the tries grow over three equal periods, to `least` or more.
  [[nodiscard]] std::string TextOfGrowingTries(const std::vector<Outage>& times,
                                               int64_t least) const {
    if (times.size() != 3) return {};
    std::vector<int64_t> tries;
    for (const Outage& time : times) {
      const Nanos longer_ns = time.end_ns - time.begin_ns - (times[0].end_ns - times[0].begin_ns);
      if (longer_ns > kSecond) return {};
      tries.push_back(CountIn(life_.connects, time.begin_ns, time.end_ns));
    }
    const bool grows = tries[0] > 0 && 2 * tries[1] >= 3 * tries[0] && 3 * tries[2] >= 4 * tries[1];
    if (!grows || tries[2] < least) return {};
    return std::to_string(tries[0]) + ", " + std::to_string(tries[1]) + " and " +
           std::to_string(tries[2]);
  }

  // Only subscriptions that the baseline run holds count: a request at shutdown needs no retry.
  [[nodiscard]] MaybeFinding JudgeGivingUp() const {
    if (!life_.unasked || !usual_.held.contains(*life_.unasked) || life_.is_away) return {};
    const ServiceUse& use = *life_.unasked;
    return ProgramFinding{
        FindingKind::kGivesUp,
        use.request + " returns CS_ERR_TRY_AGAIN while corosync is synchronising, and " +
            use.program + (census_.alive.contains(use.program) ? " continues" : " exits") +
            " without retrying",
        use.program + " " + use.request};
  }

  // Finds children left running after corosync was lost. A script that is no client is exempt.
  [[nodiscard]] MaybeFinding JudgeChildren() const {
    const ProcessSample end = life_.CensusAt(INT64_MAX);
    if (!stays_ || !usual_.first_is_client || life_.lost_ns < 0 || end.has_first) return {};
    const ProcessSample usual = usual_.CensusAt(INT64_MAX);
    std::string names;
    const auto& alive = census_.has_first ? end.alive : census_.alive;
    for (auto name = alive.begin(); name != alive.end(); name = alive.upper_bound(*name)) {
      if (!usual.alive.contains(*name)) names += (names.empty() ? "" : ", ") + *name;
    }
    if (names.empty()) return {};
    return ProgramFinding{FindingKind::kOrphans,
                          "after losing corosync, the program " + HowItEnds(plan_, run_) +
                              ", but leaves these processes running: " + names,
                          "children"};
  }

  // After a short outage a daemon may have new connections before it notices the loss of the old.
  [[nodiscard]] bool OutageWasLong() const {
    return trial_.faults.empty() &&
           life_.deaths.back().end_ns - life_.deaths.back().begin_ns >= kLastChanges;
  }

  [[nodiscard]] MaybeFinding JudgeEarlyEnd() const {
    if (!stays_ || !usual_.first_is_client) return {};
    const auto of_peer = [](const Step& step) {
      return step.op == Op::kInitialize || step.op == Op::kFinalize;
    };
    if (trial_.faults.empty() && !trial_.steps.empty() &&
        std::ranges::all_of(trial_.steps, of_peer)) {
      return ProgramFinding{
          FindingKind::kStopped,
          "the program " + HowItEnds(plan_, run_) + " when another client connects or disconnects",
          "ends"};
    }
    const auto is_back = [this](const auto& asked) { return asked.second > life_.back_ns; };
    if (!life_.deaths.empty() && life_.lost_ns < life_.back_ns &&
        life_.CensusAt(life_.back_ns - kMillisecond).has_first && OutageWasLong() &&
        DisturbanceEnd(baseline_, trial_, run_) <= life_.back_ns &&
        std::ranges::any_of(life_.asked, is_back)) {
      return ProgramFinding{
          FindingKind::kNoRecovery,
          "the program reconnects when corosync is back, but then " + HowItEnds(plan_, run_),
          "ends later"};
    }
    if (run_.ending.status != 0 || life_.lost_ns < 0) return {};
    return ProgramFinding{FindingKind::kNoRecovery,
                          "the program exits with status 0 after losing corosync, so a supervisor "
                          "would not restart it",
                          "status 0"};
  }

  // Whether the loss of this use is the daemon's doing. A script need not start its child again.
  [[nodiscard]] bool MustRestoreUse(const ServiceUse& use) const {
    return census_.alive.contains(use.program) || (stays_ && usual_.first_is_client);
  }

  static Nanos TimeOfLastRequest(const DaemonSummary& life, const ServiceUse& use) {
    const auto asked = life.asked.find({use.program, use.service, ""});
    return asked == life.asked.end() ? -1 : asked->second;
  }

  // Describes what the daemon keeps doing in the baseline run, but not since `over_ns` in this one.
  // The second string is the finding's `place`.
  [[nodiscard]] std::pair<std::string, std::string> MissingActivity(Nanos over_ns) const {
    const Nanos calm_ns = baseline_.signal_ns / 2;
    // If corosync dies, it loses the plan's changes, so the daemon need not react to them again.
    const bool forgets = !life_.deaths.empty() && std::ranges::any_of(plan_.steps, [&](auto& step) {
      return IsChange(step) && TimeOf(step) < over_ns;
    });
    for (const auto& [use, since_ns] : usual_.held) {
      if (since_ns > calm_ns || life_.held.contains(use) || !MustRestoreUse(use)) continue;
      // Accept a daemon that polls in place of its subscription.
      const bool polls = TimeOfLastRequest(life_, use) > (over_ns + signal_ns_) / 2 &&
                         TimeOfLastRequest(usual_, use) < calm_ns;
      if (polls || (forgets && use.service == "cmap")) continue;
      return {use.program + " has not repeated its " + use.request + " request",
              use.program + " " + use.service};
    }
    const DaemonSummary before_changes =
        SummariseDaemon(baseline_.run.trace, baseline_.signal_ns - kLastChanges);
    for (const ServiceUse& use : before_changes.set) {
      if (life_.deaths.empty() || forgets || life_.set.contains(use) || !MustRestoreUse(use))
        continue;
      return {use.program + " does not " + use.request + " again", use.program + " " + use.request};
    }
    for (const auto& [use, last_ns] : before_changes.asked) {
      if (last_ns < calm_ns || TimeOfLastRequest(life_, use) >= over_ns || !MustRestoreUse(use))
        continue;
      if (!RepeatsRequestInBaseline(use, last_ns)) continue;
      return {use.program + " no longer sends requests to the " + use.service + " service",
              use.program + " " + use.service};
    }
    const bool hears =
        usual_.events.lower_bound(baseline_.signal_ns - kLastChanges) != usual_.events.end();
    if (hears && !forgets &&
        life_.events.lower_bound(signal_ns_ - kLastChanges) == life_.events.end() &&
        std::ranges::all_of(usual_.held,
                            [&](auto& one) { return life_.held.contains(one.first); })) {
      return {"the program misses a change to a key that it tracks", "events"};
    }
    return {};
  }

  // One late request may be the end of a slow start, or the answer to a step of the plan.
  [[nodiscard]] bool RepeatsRequestInBaseline(const ServiceUse& use, Nanos last_ns) const {
    const auto early = [&](const Step& step) { return TimeOf(step) < last_ns; };
    return std::ranges::none_of(baseline_.plan.steps, early) &&
           TimeOfLastRequest(SummariseDaemon(baseline_.run.trace, last_ns - kSecond / 2), use) >
               baseline_.signal_ns / 2;
  }

  [[nodiscard]] bool HadTimeToRecover(Nanos over_ns) const {
    return signal_ns_ - over_ns >= kSettle - kSecond;
  }

  // Judges a run in which the daemon has time to recover from `over_ns` on.
  MaybeFinding JudgeLongerRun(Nanos over_ns) {
    if (is_longer_) return {};
    Plan longer = plan_;
    PostponeDaemonEndTo(longer, (over_ns / kSecond + 1) * kSecond + kSettle);
    const auto run = runner_.Run(longer);
    if (!run) return {};
    DaemonJudge judge(baseline_, trial_, std::move(longer), *run, runner_);
    judge.is_longer_ = true;
    MaybeFinding finding = judge.Find();
    if (finding) finding->later_end_ns = judge.signal_ns_;
    return finding;
  }

  // A message at shutdown needs no retry, and a heartbeat has the next one.
  MaybeFinding JudgeMulticast() {
    const Nanos refused_ns = run_.first_injection();
    MaybeFinding finding = JudgeLostMulticast(baseline_, trial_, run_);
    if (!finding || refused_ns >= signal_ns_) return {};
    return HadTimeToRecover(refused_ns) ? finding : JudgeLongerRun(refused_ns);
  }

  MaybeFinding JudgeRecovery() {
    const bool lost = life_.lost_ns >= 0;
    // Excuse a daemon that reports the error, or that prints nothing and so may log elsewhere.
    if (!lost && (SaysMore() || (run_.output.empty() && run_.errors.empty()))) return {};
    const Nanos over_ns = std::max(DisturbanceEnd(baseline_, trial_, run_), life_.back_ns);
    if (life_.is_away || over_ns >= signal_ns_) return {};
    auto [lack, place] = MissingActivity(over_ns);
    if (lack.empty()) return {};
    if (!HadTimeToRecover(over_ns)) return JudgeLongerRun(over_ns);
    constexpr Nanos kMinute = 60 * kSecond;
    return ProgramFinding{lost ? FindingKind::kNoRecovery : FindingKind::kStopped,
                          RoundedToSeconds((signal_ns_ - over_ns + kSecond) / kMinute * kMinute) +
                              (lost ? " after corosync is back, " : " after the fault, ") + lack,
                          std::move(place)};
  }

  [[nodiscard]] bool SaysMore() const {
    const auto said = [this](const ProgramOutcome& run) {
      return CountLines(AllTextOf(run), baseline_.ignored);
    };
    return !MissingLines(said(run_), said(baseline_.run)).empty();
  }

  // Signals that come all the time, and that stay away while corosync is dead, tell a watchdog that
  // corosync works.
  MaybeFinding JudgeHeartbeatsDuringStop() {
    constexpr Nanos kLeast = 30 * kSecond;
    constexpr Nanos kSlowest = 10 * kSecond;  // the longest gap between two heartbeats
    if (life_.stops.size() != 1 || !trial_.faults.empty() || trial_.steps.size() != 2) return {};
    const Outage stop = life_.stops.front();
    const Nanos stands_ns = stop.end_ns - stop.begin_ns;
    // Processes are sampled just before each step, so search from a millisecond before its time.
    const auto signs = [&stop](const DaemonSummary& life) {
      return life.CensusAt(stop.end_ns - kMillisecond).signs -
             life.CensusAt(stop.begin_ns - kMillisecond).signs;
    };
    const int64_t sent = signs(life_);
    if (stands_ns < kLeast || sent < stands_ns / kSlowest || SaysMore()) return {};
    Trial dead = trial_;
    for (Step& step : dead.steps) {
      step.action =
          step.action == ServiceAction::kStop ? ServiceAction::kKill : ServiceAction::kStart;
    }
    const auto run = runner_.Run(PlanOf(baseline_, dead));
    if (!run || 4 * signs(SummariseDaemon(run->trace, signal_ns_)) > sent) return {};
    return ProgramFinding{
        FindingKind::kVouches,
        "the program sends " + std::to_string(sent) + " heartbeats while corosync is frozen for " +
            RoundedToSeconds(stands_ns) + ", although it stops sending them when corosync is dead",
        "standstill"};
  }

  [[nodiscard]] MaybeFinding JudgeDescriptors() const {
    constexpr int64_t kMany = 10;
    if (life_.connections > kMany + 2 * usual_.connections) {
      return ProgramFinding{FindingKind::kLeftOpen,
                            "the program keeps reconnecting, and ends with " +
                                Count(life_.connections, "connection") + " instead of " +
                                std::to_string(usual_.connections),
                            "connections"};
    }
    const auto open = [](const ProgramOutcome& run) {
      return NumberIn(SummaryIn(run.trace, "left"), "fds");
    };
    const int64_t outages = std::ssize(life_.deaths);
    const auto usual = open(baseline_.run);
    const auto left = open(run_);
    if (outages < 3 || !usual || !left || *left - *usual < outages) return {};
    return ProgramFinding{FindingKind::kLeftOpen,
                          "the program leaks " + std::to_string(*left - *usual) +
                              " descriptors during " + std::to_string(outages) + " outages",
                          "descriptors"};
  }

  const Baseline& baseline_;
  const DaemonSummary& usual_;
  const Trial& trial_;
  const Plan plan_;
  const ProgramOutcome& run_;
  ProgramRunner& runner_;
  const DisturbanceMeaning meaning_;
  const Nanos signal_ns_;
  const DaemonSummary life_;
  const ProcessSample census_;  // taken at the signal that ends the daemon
  const bool stays_;            // the daemon stays in the foreground
  bool is_longer_ = false;
};

}  // namespace

MaybeFinding JudgeDaemon(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                         ProgramRunner& runner) {
  auto finding = DaemonJudge(baseline, trial, PlanOf(baseline, trial), run, runner).Find();
  if (finding) finding->library = LibraryFault(baseline, trial, run, finding->kind);
  return finding;
}

}  // namespace programs
}  // namespace cmapsim
