#include "conformance/judge/contract.h"

#include <algorithm>
#include <cerrno>

#include "conformance/spec/errno_codes.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kLibrary = "CS_ERR_LIBRARY";
constexpr std::string_view kTryAgain = "CS_ERR_TRY_AGAIN";
constexpr std::string_view kNoMemory = "CS_ERR_NO_MEMORY";
constexpr std::string_view kInterrupt = "CS_ERR_INTERRUPT";

// Tells whether a real system can give the call the fault's errno.
bool IsPossibleErrno(const Fault& fault) {
  return FailsCall(fault) &&
         (IsDenial(fault.number) || IsDocumentedErrno(fault.call, fault.number));
}

Excuse ExcuseBy(const Fault& fault, std::string_view result) {
  const auto no_effect_if = [](bool holds) { return holds ? Excuse::kNoEffect : Excuse::kNone; };
  const FaultRow& row = RowOf(fault.kind);
  if (row.AnswersWith(FaultField::kError)) {
    return no_effect_if(result == CsErrorName(fault.number));
  }
  if (row.AnswersWith(FaultField::kErrno)) {
    return no_effect_if(
        StandsFor(result, fault.number) ||
        (result == kLibrary && std::ranges::count(row.reported, fault.number) == 0));
  }
  if (!FailsCall(fault)) return Excuse::kNone;
  if (Allocates(fault.call)) return no_effect_if(result == kNoMemory);
  if (StandsFor(result, fault.number) || result == kLibrary) return Excuse::kOpenEffect;
  // A failed system call never excuses these two codes, because they make a claim about the keys
  // that the library cannot know.
  const bool of_map = result == "CS_ERR_NOT_EXIST" || result == "CS_ERR_NO_SECTIONS";
  return HasCode(fault.number) || IsPossibleErrno(fault) || of_map ? Excuse::kNone
                                                                   : Excuse::kOpenCode;
}

template <typename Fits>
bool AnyFault(const Hits& hits, Fits fits) {
  return std::ranges::any_of(hits.faults, [&](const Hit& hit) { return fits(*hit.fault); });
}

}  // namespace

bool IsInContract(const Fault& fault) {
  if (RowOf(fault.kind).AnswersWith(FaultField::kError))
    return CsErrorName(fault.number) != "CS_OK";
  if (MeaningOf(fault.kind) != FaultMeaning::kFails) return !RowOf(fault.kind).Lies();
  return FailsCall(fault) || fault.kind == FaultKind::kHostSignal;
}

void Hits::Add(const Hit& hit) {
  faults.push_back(hit);
  const Fault& fault = *hit.fault;
  switch (MeaningOf(fault.kind)) {
    case FaultMeaning::kFails:
      if (FailsCall(fault)) Add(DispatchRow::kError);
      return;
    case FaultMeaning::kAnswers:
      return Add(DispatchRow::kError);
    case FaultMeaning::kCuts:
    case FaultMeaning::kKills:
    case FaultMeaning::kRestarts:
      return Add(DispatchRow::kDeath);
    case FaultMeaning::kDelays:
    case FaultMeaning::kStops:
    case FaultMeaning::kPauses:
      slow = true;
      return Add(DispatchRow::kDelay);
    case FaultMeaning::kDelaysEvents:
      return Add(DispatchRow::kDelay);
    case FaultMeaning::kLies:
      return;
  }
}

bool Hits::Has(FaultMeaning meaning) const {
  return AnyFault(*this, [=](const Fault& fault) { return MeaningOf(fault.kind) == meaning; });
}

bool Hits::HasErrno() const { return AnyFault(*this, &IsErrno); }

bool Hits::HidesEvents() const {
  return AnyFault(*this, [](const Fault& fault) {
    return FailsCall(fault) && (fault.number == EAGAIN || fault.number == ETIMEDOUT);
  });
}

bool Hits::Repeats() const {
  return AnyFault(*this, [](const Fault& fault) {
    const bool again = fault.nth == 0 || fault.from > 0 || fault.one_in == 1;
    return again && (FailsCall(fault) || MeaningOf(fault.kind) == FaultMeaning::kAnswers);
  });
}

Nanos Hits::HostDelay() const {
  Nanos sum_ns = 0;
  for (const Hit& hit : faults) {
    if (hit.fault->kind == FaultKind::kHostDelay) sum_ns += hit.fault->delay_ns;
  }
  return sum_ns;
}

DispatchRows Hits::Codes() const {
  DispatchRows rows = 0;
  if (Has(DispatchRow::kSignal)) rows |= RowOfCode(kInterrupt);
  if (Has(DispatchRow::kDeath)) rows |= RowOfCode(kLibrary);
  for (const Hit& hit : faults) {
    const bool is_usual = std::ranges::count(kCausesOfDispatchErrors, hit.fault->number) > 0;
    if (!FailsCall(*hit.fault) || !(is_usual || IsPossibleErrno(*hit.fault))) continue;
    for (const CodeOfErrno& one : kCodesOfErrnos) {
      if (hit.fault->number == one.number) rows |= RowOfCode(one.code);
    }
  }
  return rows;
}

bool Hits::IsForged(std::string_view code) const {
  if (code == kInterrupt) return !Has(DispatchRow::kSignal) || HasErrno();
  if (code == kLibrary && Has(DispatchRow::kDeath)) return false;
  return HasErrno() && !AnyFault(*this, [&](const Fault& fault) {
           return IsPossibleErrno(fault) && ExcuseBy(fault, code) != Excuse::kNone;
         });
}

void NoteWhetherSlow(const Step& step, bool was_slow, Nanos waited_ns, Hits& hits) {
  // libqb stops waiting for a new connection when a signal comes. That counts as a timeout, for
  // which the manual page allows CS_ERR_TRY_AGAIN.
  const bool gave_up = MakesConnection(step.op) && hits.Has(DispatchRow::kSignal);
  hits.slow = gave_up || (was_slow && AsksService(step.op) && waited_ns >= kMillisecond);
}

Excuse ExcuseFor(const Hits& hits, std::string_view result) {
  if (result == "CS_OK" || (hits.kinds == 0 && !hits.slow)) return Excuse::kNone;
  const bool timed_out = hits.slow && (result == "CS_ERR_TIMEOUT" || result == kTryAgain);
  if (timed_out || (hits.Has(DispatchRow::kSignal) && result == kInterrupt)) {
    return Excuse::kOpenEffect;
  }
  Excuse widest = Excuse::kNone;
  for (const Hit& hit : hits.faults) widest = std::max(widest, ExcuseBy(*hit.fault, result));
  return widest;
}

}  // namespace judge
}  // namespace cmapsim
