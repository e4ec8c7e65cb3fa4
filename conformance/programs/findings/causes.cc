#include "conformance/programs/findings/causes.h"

#include <algorithm>
#include <set>
#include <utility>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// All errors of a call are one kind of disturbance, because the caller has to handle them alike.
std::string DisturbanceKind(const Trial& trial) {
  if (IsSlowCallback(trial)) return "peer";
  if (trial.faults.empty()) {
    const bool outage = !trial.steps.empty() && trial.steps.front().op == Op::kService;
    return outage ? "service" : "peer";
  }
  if (trial.faults.front().kind == FaultKind::kHostSignal) return "signal";
  switch (MeaningOf(trial.faults.front().kind)) {
    case FaultMeaning::kDelays:
    case FaultMeaning::kDelaysEvents:
    case FaultMeaning::kPauses:
      return "late";
    default:
      return "error";
  }
}

// Tells whether the trial has refused a request of CMAP with CS_ERR_TRY_AGAIN. Each such request is
// exempt from flow control and needs no quorum, so corosync 3 refuses none.
bool HasUnsentReply(const Trial& trial, const ProgramOutcome& run) {
  return std::ranges::any_of(trial.faults, [&run](const Fault& fault) {
    if (fault.kind != FaultKind::kServiceReplyError ||
        CsErrorName(fault.number) != "CS_ERR_TRY_AGAIN")
      return false;
    for (std::string_view trace = run.trace; !trace.empty();) {
      const TraceLine line = TakeLine(trace);
      if (line.Word(0) == "service" && InjectsAt(fault, NumberIn(line.rest, "nth").value_or(0)))
        return !BeginsWithOneOf(FieldIn(line.rest, "request"),
                                {"cfg", "cpg", "quorum", "votequorum"});
    }
    return false;
  });
}

// Tells whether the program goes on wrongly after an error of a call.
bool MishandlesError(const ProgramCause& cause) {
  return !cause.site.function.empty() && cause.disturbance_kind == "error" &&
         cause.finding.kind <= FindingKind::kNoRecovery && cause.finding.place.empty();
}

// Tells whether the program misses a change only because of the moment at which it comes. A call
// that begins late, a change between two calls and two quick changes all find such a moment.
bool IsRace(const ProgramCause& cause) {
  const std::string& place = cause.finding.place;
  const Trial& trial = cause.trial;
  if (place == kOtherState) {
    const auto& steps = trial.steps;
    return steps.size() == 2 && steps[0].op == Op::kSet && steps[0].key == steps[1].key;
  }
  if (!place.empty()) return place == kReadsBeforeTracks || place == kLostWakeUp;
  return cause.finding.kind == FindingKind::kStopped && DisturbanceKind(trial) == "late" &&
         RowOf(trial.faults.front().kind).OfHost();
}

// Rates how well a race's text names the mistake. The clearest race stands for the others.
int ClarityOfRace(const ProgramCause& cause) {
  const std::string& place = cause.finding.place;
  return place == kLostWakeUp ? 2 : place.empty() ? 0 : 1;
}

bool IsSameDefect(const ProgramCause& one, const ProgramCause& other) {
  if (one.is_race && other.is_race) return true;
  if (one.finding.kind == other.finding.kind) {
    if (one.detail == other.detail) return true;
    if (!one.finding.place.empty() && one.finding.place == other.finding.place) return true;
    // An outage by steps of the plan breaks a connection just as a fault that kills the service or
    // closes the connection does. It has no call site to compare, so the two count as one defect.
    const auto is_outage = [](const ProgramCause& cause) {
      return cause.finding.place.empty() && cause.disturbance_kind == "service";
    };
    const auto has_loss = [](const ProgramCause& cause) {
      return std::ranges::any_of(cause.faults, [](const auto& fault) {
        return fault.first.starts_with("service.process.") ||
               fault.first == "service.connection.close";
      });
    };
    if (one.finding.kind != FindingKind::kCrash &&
        ((is_outage(one) && has_loss(other)) || (is_outage(other) && has_loss(one)))) {
      return true;
    }
  }
  return MishandlesError(one) && MishandlesError(other) &&
         one.site.function == other.site.function && one.site.program == other.site.program;
}

void JoinCauses(std::vector<ProgramCause>& causes, std::vector<ProgramCause>& of_libraries) {
  // A finding of the libraries is dropped if it also shows a defect of the program. Crashes and
  // leaks stay, because they are the library's whatever else the program does wrong.
  std::erase_if(of_libraries, [&causes](const ProgramCause& cause) {
    return cause.finding.kind != FindingKind::kCrash &&
           cause.finding.kind != FindingKind::kLeftOpen &&
           cause.finding.kind != FindingKind::kLeaks &&
           std::ranges::any_of(causes, [&](const auto& own) { return IsSameDefect(own, cause); });
  });
  // If the program has stopped reacting or answers wrongly, that explains why it shows a value that
  // it has not read. So the latter is no cause of its own.
  const bool is_explained = std::ranges::any_of(causes, [](const ProgramCause& cause) {
    const FindingKind kind = cause.finding.kind;
    return kind == FindingKind::kStopped || kind == FindingKind::kNoRecovery ||
           (kind == FindingKind::kWrongAnswer && cause.finding.place.empty());
  });
  std::erase_if(causes, [is_explained](const ProgramCause& cause) {
    return is_explained && cause.finding.place == kValueNotRead;
  });
  std::vector<ProgramCause> joined;
  for (ProgramCause& cause : causes) {
    cause.keys = {cause.key};
    const auto same =
        std::ranges::find_if(joined, [&](const auto& one) { return IsSameDefect(one, cause); });
    if (same == joined.end()) {
      joined.push_back(std::move(cause));
      continue;
    }
    if (cause.is_race && same->is_race && ClarityOfRace(cause) > ClarityOfRace(*same))
      std::swap(*same, cause);
    if (same->named_after.empty()) same->named_after = same->faults.begin()->first;
    for (const auto& [fault, runs] : cause.faults) same->faults[fault] += runs;
    same->runs += cause.runs;
    same->needs_unsent_reply &= cause.needs_unsent_reply;
    same->keys.insert(same->keys.end(), cause.keys.begin(), cause.keys.end());
  }
  causes = std::move(joined);
}

void PutWorstFirst(std::vector<ProgramCause>& causes) {
  std::ranges::stable_sort(
      causes, {}, [](const ProgramCause& one) { return std::pair(one.finding.kind, one.rank); });
}

}  // namespace

SortedCauses SortOut(std::vector<ProgramCause> confirmed) {
  PutWorstFirst(confirmed);
  SortedCauses sorted;
  std::set<std::string> of_pairs;
  for (ProgramCause& cause : confirmed) {
    if (!cause.shrunk_key.empty() && !of_pairs.insert(cause.shrunk_key).second) {
      sorted.of_one += cause.runs;
    } else if (!cause.finding.library.empty()) {
      sorted.of_libraries.push_back(std::move(cause));
    } else {
      (cause.repeated ? sorted.causes : sorted.not_repeated).push_back(std::move(cause));
    }
  }
  JoinCauses(sorted.causes, sorted.of_libraries);
  return sorted;
}

bool ProgramCause::AddRun(size_t index, const Trial& with, const ProgramOutcome& in) {
  needs_unsent_reply = (faults.empty() || needs_unsent_reply) && HasUnsentReply(with, in);
  const std::string fault = DisturbanceText(with);
  if (++faults[fault] == 1 || index < first_trials[fault].first)
    first_trials[fault] = {index, with};
  return AddRuns(1, index);
}

void ProgramCause::SetExample(ProgramFinding found, ProgramOutcome in, Trial with) {
  kind = FindingKindName(found.kind);
  detail = found.detail;
  finding = std::move(found);
  site = InjectionSite(in);
  const std::string in_stack = std::exchange(site.function, FaultyFunctionIn(in));
  id_lacks_call = site.function != in_stack;
  run = std::move(in);
  trial = std::move(with);
  disturbance_kind = DisturbanceKind(trial);
  is_race = IsRace(*this);
}

std::string CauseKey(const ProgramFinding& finding, const ProgramOutcome& run, const Trial& trial) {
  // The delay of a slow callback is left out of the key. Only the change disturbs the program, and
  // other trials make such changes without a fault.
  const CallSite injected = IsSlowCallback(trial) ? CallSite() : InjectionSite(run);
  std::string key(FindingKindName(finding.kind));
  if (!finding.place.empty() && finding.library.empty()) return key + "|" + finding.place;
  if (finding.kind == FindingKind::kCrash) {
    const CallSite crashed = SiteOf(run.where);
    key += "|" + crashed.innermost + "|" + (crashed.in_library ? "" : crashed.program);
    return finding.library.empty() ? key : key + "|" + finding.library;
  }
  // Leave the injection site out of the key: a signal handler that blocks does so at any site.
  const CallSite ended = SiteOf(run.where);
  if (DisturbanceKind(trial) == "signal" && ended.from_library && finding.library.empty()) {
    return key + "|signal|" + ended.program;
  }
  // A defect of the libraries is one cause, wherever the program called them.
  if (!finding.library.empty()) return key + "|" + finding.library;
  // Leave the site out if the fault hit a script's command: the script sees only that it failed.
  if (!trial.faults.empty() && trial.faults.front().process[0] != '\0') {
    return key + "|" + DisturbanceKind(trial) + "||";
  }
  return key + "|" + DisturbanceKind(trial) + "|" + injected.function + "|" + injected.program;
}

bool CauseTable::Add(size_t index, const ProgramFinding& finding, const ProgramOutcome& run,
                     const Trial& trial) {
  const std::string key = CauseKey(finding, run, trial);
  ProgramCause& cause = causes_[key];
  cause.key = key;
  if (cause.AddRun(index, trial, run)) cause.SetExample(finding, run, trial);
  return cause.runs == 1;
}

std::vector<ProgramCause> CauseTable::Take() {
  std::vector<ProgramCause> causes;
  for (auto& [key, cause] : std::exchange(causes_, {})) causes.push_back(std::move(cause));
  PutWorstFirst(causes);
  return causes;
}

}  // namespace programs
}  // namespace cmapsim
