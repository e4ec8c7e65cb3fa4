#include "sim/injection/injector.h"

#include <algorithm>
#include <numeric>

#include "sim/injection/own_calls.h"
#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/occurrences.h"

namespace cmapsim {
inline namespace injection {
namespace {

// Readings of a clock: what host.clock.jump counts.
bool ReadsClock(LibcCall call) {
  return call == LibcCall::clock_gettime || call == LibcCall::gettimeofday ||
         call == LibcCall::time;
}

// Whether a fault can hit a call at all.
bool CanHit(const Fault& fault, LibcCall call) {
  switch (fault.kind) {
    case FaultKind::kHostSignal:
      return fault.call == LibcCall::kCount || fault.call == call;
    case FaultKind::kHostClockJump:
      return ReadsClock(call);
    default:
      return RowOf(fault.kind).OfCall() && fault.call == call;
  }
}

}  // namespace

int InjectedFaults::ReportAllAsReady(std::span<pollfd> fds) const {
  for (pollfd& each : fds) each.revents = each.fd < 0 ? short{0} : revents;
  return static_cast<int>(std::ranges::count_if(fds, std::identity(), &pollfd::revents));
}

void Injector::BeginRun(const Plan& plan, const ProgramName& process) {
  plan_ = &plan;
  process_ = process;
  calls_ = 0;
  recovered_ns_ = 0;
  counts_.fill(0);
  if (plan.faults.empty() && names_.empty()) return;  // the run before had no faults either
  counts_at_injection_.fill(0);
  reached_.fill(0);
  reached_at_injection_.fill(0);
  ReplaceFaults();
}

void Injector::ReplaceFaults() {
  armed_.fill(false);
  names_.clear();
  chances_.clear();
  injections_.clear();
  libcmap_faults_.clear();
  BeginAddedFaults();
}

void Injector::BeginAddedFaults() {
  injections_.resize(plan_->faults.size(), 0);
  due_.reserve(plan_->faults.size());
  for (size_t i = names_.size(); i < plan_->faults.size(); ++i) {
    const Fault& fault = plan_->faults[i];
    names_.push_back(FaultName(fault));
    // Give each fault its own random sequence, so that other faults do not change its numbers.
    chances_.emplace_back(plan_->seed ^ Random(i + 1).Next());
    if (RowOf(fault.kind).OfLibcmap() && (fault.process[0] == '\0' || fault.process == process_))
      libcmap_faults_.push_back({i, Glob::Checked(fault.key[0] == '\0' ? "*" : fault.key.data())});
    if (!RowOf(fault.kind).OfHost() || fault.process != process_) continue;
    for (size_t call = 0; call < kLibcCallCount; ++call) {
      if (CanHit(fault, static_cast<LibcCall>(call))) armed_[call] = true;
    }
  }
}

void Injector::SetCounts(std::span<const int64_t> counts) {
  std::copy_n(counts.begin(), counts_.size(), counts_.begin());
  calls_ = std::accumulate(counts_.begin(), counts_.end(), int64_t{0});
}

int64_t Injector::Occurred(const Fault& fault) const {
  if (!RowOf(fault.kind).OfHost()) return reached(fault.kind);
  // A clock jump counts all three clock functions. A fault that names no call counts every call.
  if (fault.kind == FaultKind::kHostClockJump) {
    return count(LibcCall::clock_gettime) + count(LibcCall::gettimeofday) + count(LibcCall::time);
  }
  return fault.call == LibcCall::kCount ? calls_ : count(fault.call);
}

bool Injector::IsDue(size_t index, int64_t occurrence) {
  const Fault& fault = plan_->faults[index];
  if (fault.one_in > 0) {
    return chances_[index].Below(static_cast<uint64_t>(fault.one_in)) == 0;
  }
  return InjectsAt(fault, occurrence);
}

void Injector::RecordInjection(size_t index, int64_t occurrence, Nanos now_ns) {
  ++injections_[index];
  if (const Nanos held_ns = TimeToRecover(plan_->faults[index]); held_ns > 0)
    recovered_ns_ = std::max(recovered_ns_, now_ns + held_ns);
  counts_at_injection_ = counts_;
  reached_at_injection_ = reached_;
  const FaultRow& row = RowOf(plan_->faults[index].kind);
  const bool is_own = row.OfCall() && row.meaning != FaultMeaning::kDelays && IsOwnCallOfLibcmap();
  TraceWriter& line = trace_.BeginLine(now_ns, '*');
  line.Int(static_cast<int64_t>(index)).Word(names_[index]).Field("nth", occurrence);
  if (row.OfLibcmap()) line.Field("function", NameOf(plan_->faults[index].function));
  if (is_own) line.Field("caller", "libcmap");
  line.End();
  if (on_injection_ != nullptr) on_injection_();
}

// Whether another fault of the same call leaves this one without effect. Of several errnos the
// first counts, and of other faults of one kind the last. Delays and jumps add up.
bool Injector::IsOverridden(size_t index) const {
  const FaultKind kind = plan_->faults[index].kind;
  if (MeaningOf(kind) == FaultMeaning::kDelays) return plan_->faults[index].delay_ns == 0;
  return std::ranges::any_of(due_, [&](size_t other) {
    const FaultKind its = plan_->faults[other].kind;
    if (its == kind) return kind == FaultKind::kHostErrno ? other < index : other > index;
    if (its == FaultKind::kHostErrno) return kind != FaultKind::kHostSignal;
    return its == FaultKind::kHostEnd && kind == FaultKind::kHostShort;
  });
}

InjectedFaults Injector::Take(LibcCall call, Nanos now_ns,
                              const std::function<bool(int signal)>& ignores) {
  due_.clear();
  for (size_t i = 0; i < plan_->faults.size(); ++i) {
    const Fault& fault = plan_->faults[i];
    if (!RowOf(fault.kind).OfHost() || fault.process != process_ || !CanHit(fault, call)) {
      continue;
    }
    if (!IsDue(i, Occurred(fault))) continue;
    if (fault.kind == FaultKind::kHostErrno && withholds_ != nullptr && withholds_(i, fault))
      continue;
    if (fault.kind != FaultKind::kHostSignal || !ignores || !ignores(fault.number))
      due_.push_back(i);
  }
  InjectedFaults injected;
  for (const size_t i : due_) {
    if (IsOverridden(i)) continue;
    const Fault& fault = plan_->faults[i];
    if (fault.kind != FaultKind::kHostShort) RecordInjection(i, Occurred(fault), now_ns);
    switch (fault.kind) {
      case FaultKind::kHostErrno:
        injected.error = fault.number;
        break;
      case FaultKind::kHostDelay:
        injected.delay_ns += fault.delay_ns;
        break;
      case FaultKind::kHostShort:
        injected.most = fault.size;
        injected.short_of = this;
        injected.short_index = i;
        injected.short_occurrence = Occurred(fault);
        break;
      case FaultKind::kHostEnd:
        injected.end = true;
        break;
      case FaultKind::kHostReady:
        injected.ready = true;
        injected.revents = static_cast<short>(fault.number);
        break;
      case FaultKind::kHostSignal:
        injected.signal = fault.number;
        break;
      case FaultKind::kHostClockJump:
        injected.jump_ns += fault.delay_ns;
        break;
      default:
        break;
    }
  }
  return injected;
}

InjectedFaults Injector::TakeLibcmapCall(LibraryFunction function, const char* key, Nanos now_ns) {
  InjectedFaults injected;
  for (auto one = libcmap_faults_.rbegin(); one != libcmap_faults_.rend(); ++one) {
    const Fault& fault = plan_->faults[one->index];
    if (fault.function != function || !one->key.Matches(key == nullptr ? "" : key)) continue;
    const int64_t occurrence =
        ++(one->index < shared_counts_.size() ? shared_counts_[one->index] : one->calls);
    if (!IsDue(one->index, occurrence)) continue;
    if (fault.kind == FaultKind::kLibcmapDelay) {
      injected.delay_ns += fault.delay_ns;
    } else {
      int& effect = fault.kind == FaultKind::kLibcmapError ? injected.error : injected.signal;
      if (effect != 0) continue;
      effect = fault.number;
    }
    RecordInjection(one->index, occurrence, now_ns);
  }
  return injected;
}

const Fault* Injector::Inject(FaultKind kind, int64_t occurrence, Nanos now_ns,
                              const std::function<bool(const Fault&)>& changes) {
  reached_[static_cast<size_t>(kind)] = occurrence;
  for (size_t i = 0; i < plan_->faults.size(); ++i) {
    if (plan_->faults[i].kind != kind || !IsDue(i, occurrence)) continue;
    if (changes && !changes(plan_->faults[i])) continue;
    RecordInjection(i, occurrence, now_ns);
    return &plan_->faults[i];
  }
  return nullptr;
}

}  // namespace injection
}  // namespace cmapsim
