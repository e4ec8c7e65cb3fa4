#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// The call that a program has left out, so that it does not react to a change any more.
struct Omission {
  std::string place = {};  // ProgramFinding::place
  std::string text = {};   // empty: it is not known
  bool connected_again = false;
};

bool IsConnectingCall(const Call& call) { return MakesConnection(call.op); }
bool IsOkOrNotExist(const Call& call) { return call.IsOk() || call.result == "CS_ERR_NOT_EXIST"; }

class ResponseJudge {
 public:
  ResponseJudge(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run, bool told)
      : baseline_(baseline),
        trial_(trial),
        run_(run),
        told_(told),
        meaning_(MeaningOf(trial)),
        over_ns_(DisturbanceEnd(baseline, trial, run)),
        done_(baseline.LinesDoneIn(run)) {}

  MaybeFinding Find() {
    if (meaning_.service_gone || meaning_.service_waits) return {};
    // After a change that the baseline lacks, another response is correct. That also holds for an
    // earlier change, since a fault can make the program read the map late.
    if (meaning_.surprises) return {};
    for (const Response& response : baseline_.responses) {
      if (SignalCameFirst(response)) continue;
      auto finding = JudgeMissingResponse(response);
      if (!finding) finding = JudgeRepeatedResponse(response);
      if (finding) return finding;
    }
    return {};
  }

 private:
  [[nodiscard]] bool SignalCameFirst(const Response& response) const {
    return std::ranges::any_of(trial_.steps, [&response](const Step& step) {
      return IsSignal(step) && TimeOf(step) <= response.at_ns;
    });
  }

  MaybeFinding JudgeMissingResponse(const Response& response) {
    const std::vector<std::string> lacking = MissingLines(response.lines, done_);
    if (lacking.empty()) return {};
    const bool ended = run_.end_ns < response.at_ns || ExitsEarly(baseline_, trial_, run_);
    // Whatever it prints, a long-running program must reconnect to a lost service, or fail.
    if (told_ && (!meaning_.service_goes || !response.last())) return {};
    for (const LineCounts& other : {response.late, response.alone}) {
      if (!other.empty() && MissingLines(other, done_).empty()) return {};
    }
    if (std::ranges::count(run_.history().failed_steps, response.at_ns) > 0) return {};
    if (WasUndoneDuringDisturbance(response) || OverwroteChange(response)) return {};
    if (!MustHaveResponded(response)) return {};
    if (ended && told_) return FindingOfStatusZero(baseline_, run_, "stops reacting to changes");
    if (ended)
      return ProgramFinding{FindingKind::kStopped,
                            "the program exits with status " +
                                std::to_string(run_.ending.status.value_or(0)) +
                                " and reports no error"};
    const Omission omission = OmittedCallFor(response);
    const bool away = meaning_.service_goes || omission.connected_again;
    const auto kind = away ? FindingKind::kNoRecovery : FindingKind::kStopped;
    std::string detail =
        "keeps running, but " + TextOfOmission(baseline_, lacking) + " after a change";
    if (!response.key.empty()) detail += " to " + response.key;
    if (omission.text.empty()) return ProgramFinding{kind, "the program " + detail};
    return ProgramFinding{kind, omission.text + ". It " + detail, omission.place};
  }

  // Finds the omitted call that explains a missing response. Gives up on a program with several
  // connections, because it may use each for another purpose.
  [[nodiscard]] Omission OmittedCallFor(const Response& response) const {
    const std::string& key = response.key;
    const std::vector<Call>& quiet = baseline_.run.history().calls;
    const std::vector<Call>& calls = run_.history().calls;
    if (key.empty() || std::ranges::count_if(quiet, IsConnectingCall) != 1) return {};
    const auto found = std::find_if(calls.rbegin(), calls.rend(), [](const Call& call) {
      return IsConnectingCall(call) && IsOkOrNotExist(call);
    });
    const auto last = found == calls.rend() ? calls.end() : found.base() - 1;
    const auto tracked = std::find_if(last, calls.end(), [&](const Call& call) {
      return call.Tracks(key) && IsOkOrNotExist(call);
    });
    const auto read = std::find_if(last, calls.end(), [&](const Call& call) {
      return (call.Reads() || call.op == Op::kIterInit) && call.Covers(key);
    });
    const Nanos disturbed_ns = DisturbanceBegin(trial_, run_);
    if (last != calls.end() && last->begin_ns >= disturbed_ns &&
        std::any_of(calls.begin(), last, IsConnectingCall)) {
      if (!baseline_.run.history().Tracks(key)) return {};
      if (tracked == calls.end()) {
        return {"never tracks", "the program reconnects, but does not call cmap_track_add again",
                true};
      }
      if (read != calls.end() || tracked->end_ns < response.at_ns) return {};
      return {kNeverReads,
              "the program reconnects, but does not read " + key +
                  " again, so it misses changes made during the outage",
              true};
    }
    const auto tries = [&](const Call& call) {
      return IsConnectingCall(call) && call.begin_ns > disturbed_ns;
    };
    if (meaning_.service_goes && std::ranges::none_of(calls, tries)) {
      return {"never connects",
              "the program does not call cmap_initialize again after losing its connection"};
    }
    if (tracked != calls.end() && read < tracked && read->begin_ns <= response.at_ns &&
        response.at_ns <= tracked->end_ns) {
      return {kReadsBeforeTracks,
              "the program reads " + key +
                  " before it calls cmap_track_add, so it misses a change between the two calls"};
    }
    return {};
  }

  // Tells whether a key was set and deleted again during the disturbance. A program that looks at
  // the map afterwards finds nothing new.
  [[nodiscard]] bool WasUndoneDuringDisturbance(const Response& response) const {
    if (!response.late.empty() || over_ns_ < response.at_ns) return false;
    return std::ranges::any_of(baseline_.responses, [&](const Response& before) {
      // `before` may also have the lines of `response`, which needs the earlier change.
      const auto is_own = [&](const std::string& line) { return !response.lines.contains(line); };
      const std::vector<std::string> lacking = MissingLines(before.lines, done_);
      return before.key == response.key && before.until_ns == response.at_ns && !lacking.empty() &&
             (std::ranges::any_of(lacking, is_own) ||
              MissingLines(before.lines, response.lines).empty() || meaning_.service_goes ||
              meaning_.takes_time);
    });
  }

  // Tells whether a late change of the program has replaced that of the other client. CMAP cannot
  // set a key only if it is as it was read, so no program can avoid that.
  [[nodiscard]] bool OverwroteChange(const Response& response) const {
    if (!meaning_.takes_time || over_ns_ < response.at_ns) return false;
    return std::ranges::any_of(run_.history().calls, [&](const Call& call) {
      return call.Changes() && call.IsOk() && call.key == response.key &&
             call.end_ns >= response.at_ns && call.begin_ns - over_ns_ < kSecond;
    });
  }

  // Tells whether the program must have responded by the end of the run.
  [[nodiscard]] bool MustHaveResponded(const Response& response) const {
    if (run_.end_ns < response.at_ns) return baseline_.signal_ns >= 0;
    const bool settled = over_ns_ < response.at_ns;
    if (meaning_.loses_state && !settled) return false;
    if (run_.history().CountCallbacks(response.key, response.at_ns, response.until_ns) > 0) {
      return settled || (response.last() && run_.end_ns - over_ns_ >= kSettle);
    }
    const Nanos until_ns = std::min(response.until_ns, run_.end_ns);
    if (until_ns - std::max(over_ns_, response.at_ns) < kSettle) return false;
    if (!response.late.empty() || response.at_ns - over_ns_ >= kSettle) return true;
    // This program only prints events and does not read the map again. It loses events while it is
    // disconnected, but not those that wait on its connection.
    const auto tracks = [&response](const Call& call) {
      return call.op == Op::kTrackAdd && call.IsOk() && call.end_ns < response.at_ns &&
             call.name != kTraceNull && call.Covers(response.key);
    };
    return !meaning_.service_goes && response.heard > 0 &&
           std::ranges::any_of(run_.history().calls, tracks);
  }

  // Finds a program that got two callbacks for one change, and took them for two changes.
  MaybeFinding JudgeRepeatedResponse(const Response& response) {
    // Skip trials with a delay, after which the callbacks of several changes can come together.
    if (meaning_.takes_time || response.key.empty()) return {};
    if (run_.history().CountCallbacks(response.key, response.at_ns, response.until_ns) <=
        response.heard) {
      return {};
    }
    const LineCounts before = baseline_.LinesDoneIn(baseline_.run);
    for (const auto& [line, count] : response.lines) {
      const int64_t expected = before.at(line);
      if (done_[line] <= expected) continue;
      return WrongAnswer("the program reacts more than once to a single change to " + response.key +
                             ": " + QuotedLine(line) + " occurs " + std::to_string(done_[line]) +
                             " times instead of " + std::to_string(expected),
                         "repeated", line);
    }
    return {};
  }

  const Baseline& baseline_;
  const Trial& trial_;
  const ProgramOutcome& run_;
  const bool told_;
  const DisturbanceMeaning meaning_;
  const Nanos over_ns_;
  LineCounts done_;
};

}  // namespace

MaybeFinding JudgeResponses(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run,
                            bool told) {
  if (baseline.responses.empty()) return {};
  return ResponseJudge(baseline, trial, run, told).Find();
}

}  // namespace programs
}  // namespace cmapsim
