#include "conformance/programs/findings/causes.h"

#include <algorithm>
#include <utility>

#include "conformance/programs/findings/call_site.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/programs/trials/trouble.h"

namespace cmapsim::inline programs {
namespace {

// All errors of a call are one kind of trouble, because the caller has to handle them alike.
std::string TroubleKind(const Trial& trial) {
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

}  // namespace

bool ProgramCause::AddRun(size_t index, const Trial& with) {
  ++faults[TroubleText(with)];
  return AddRuns(1, index);
}

void ProgramCause::SetExample(ProgramFinding found, ProgramOutcome in, Trial with) {
  detail = found.detail;
  finding = std::move(found);
  site = StrikeSite(in);
  run = std::move(in);
  trial = std::move(with);
}

std::string CauseKey(const ProgramFinding& finding, const ProgramOutcome& run, const Trial& trial) {
  const CallSite struck = StrikeSite(run);
  std::string key(FindingKindName(finding.kind));
  if (!finding.place.empty() && finding.library.empty()) return key + "|" + finding.place;
  if (finding.kind == FindingKind::kCrash) {
    const CallSite crashed = SiteOf(run.where);
    key += "|" + crashed.innermost + "|" + (crashed.in_library ? "" : crashed.program);
    return finding.library.empty() ? key : key + "|" + finding.library;
  }
  // A signal handler that waits for ever does so wherever the signal strikes.
  const CallSite ended = SiteOf(run.where);
  if (TroubleKind(trial) == "signal" && ended.from_library && finding.library.empty()) {
    return key + "|signal|" + ended.program;
  }
  // A defect of the libraries is one cause, wherever the program called them.
  if (!finding.library.empty()) return key + "|" + finding.library;
  // A script only sees that its command has failed, and not where.
  if (!trial.faults.empty() && trial.faults.front().process[0] != '\0') {
    return key + "|" + TroubleKind(trial) + "||";
  }
  return key + "|" + TroubleKind(trial) + "|" + struck.function + "|" + struck.program;
}

bool CauseTable::Add(size_t index, const ProgramFinding& finding, const ProgramOutcome& run,
                     const Trial& trial) {
  ProgramCause& cause = causes_[CauseKey(finding, run, trial)];
  if (cause.AddRun(index, trial)) cause.SetExample(finding, run, trial);
  return cause.runs == 1;
}

std::vector<ProgramCause> CauseTable::Take() {
  std::vector<ProgramCause> causes;
  for (auto& [key, cause] : std::exchange(causes_, {})) causes.push_back(std::move(cause));
  std::ranges::stable_sort(causes, {}, &Finding::rank);
  SortByKind(causes);
  return causes;
}

void SortByKind(std::vector<ProgramCause>& causes) {
  std::ranges::stable_sort(causes, {}, [](const ProgramCause& one) { return one.finding.kind; });
}

}  // namespace cmapsim::programs
