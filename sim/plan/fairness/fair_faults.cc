#include "sim/plan/fairness/fair_faults.h"

#include <algorithm>
#include <cerrno>

namespace cmapsim {
inline namespace fairness {
namespace {

// A sweep sees whose code a fault has hit, and knows the defects of libcmap and libqb. A unit test
// does neither, so some faults would fail it whatever the client does.
enum class Use { kAnywhere, kOnlySweeps };

struct FairRow {
  std::vector<LibcCall> calls;
  std::vector<int> numbers;  // errnos or signals
  Use use = Use::kAnywhere;
  FaultKind kind = FaultKind::kHostErrno;
};

// The faults of calls; those of the service are in their rows of sim/plan/fault_table.inc.
// Calls that have no errno in this table fail only by a mistake of the caller. Stored inputs of
// fuzzers select faults by position, so read testing/fuzz/inputs/input_faults.h before a change.
const std::vector<FairRow>& FairRows() {
  using C = LibcCall;
  static const auto* const rows = new std::vector<FairRow>{
      // Only for sweeps, because libqb and the test's own code crash without memory.
      {{C::malloc, C::calloc, C::realloc, C::posix_memalign}, {ENOMEM}, Use::kOnlySweeps},
      {{C::mmap}, {ENOMEM}},
      {{C::socket, C::socketpair, C::open}, {EMFILE, ENFILE, ENOMEM}},
      {{C::pipe, C::pipe2, C::dup, C::dup3}, {EMFILE}},
      {{C::eventfd, C::timerfd_create, C::signalfd, C::epoll_create, C::epoll_create1},
       {EMFILE, ENOMEM}},
      {{C::epoll_ctl}, {ENOMEM, ENOSPC}},
      {{C::posix_fallocate}, {ENOSPC}},
      // EAGAIN: the queue of the listening socket is full. ECONNREFUSED: nobody listens.
      {{C::connect}, {EAGAIN, ECONNREFUSED}},
      // Only for sweeps, because after a failed send libqb may match replies to the wrong requests.
      {{C::send, C::sendto, C::sendmsg, C::writev}, {EAGAIN, ENOBUFS}, Use::kOnlySweeps},
      // Only for sweeps, because the fault would also hit the threads that a test starts itself.
      {{C::pthread_create}, {EAGAIN}, Use::kOnlySweeps},
      // These calls fail with EINTR after SIGCONT, even without a handler.
      {{C::epoll_wait, C::epoll_pwait, C::epoll_pwait2, C::sigtimedwait}, {EINTR}},
      // Any call may be late or get a signal, but list only those in which a client talks or waits.
      {{C::poll, C::send, C::recv, C::writev, C::connect, C::pthread_mutex_lock},
       {0},
       Use::kAnywhere,
       FaultKind::kHostDelay},
      {{C::poll, C::sem_timedwait, C::recv, C::ppoll, C::select, C::epoll_wait, C::nanosleep},
       {kInterruptingSignal, kRestartingSignal},
       Use::kAnywhere,
       FaultKind::kHostSignal},
  };
  return *rows;
}

}  // namespace

bool IsFair(const Fault& fault) {
  if (fault.kind == FaultKind::kHostErrno) {
    return std::ranges::any_of(FairRows(), [&](const FairRow& row) {
      return row.kind == fault.kind && std::ranges::count(row.calls, fault.call) > 0 &&
             std::ranges::count(row.numbers, fault.number) > 0;
    });
  }
  const FaultRow& row = RowOf(fault.kind);
  if (!row.may_be_fair || row.Lies() || row.OfLibcmap()) return false;
  const bool has_value = row.Takes(FaultField::kErrno) || row.Takes(FaultField::kError);
  return !has_value || std::ranges::count(row.fair, fault.number) > 0;
}

FaultGroup GroupOf(const FaultRow& row) {
  if (row.kind == FaultKind::kHostSignal) return FaultGroup::kSignals;
  const bool delays = row.meaning == FaultMeaning::kDelays ||
                      row.meaning == FaultMeaning::kDelaysEvents ||
                      row.meaning == FaultMeaning::kPauses;
  return delays ? FaultGroup::kDelays : FaultGroup::kErrors;
}

std::vector<Fault> FaultsOfTests(FaultKind kind) {
  if (kind == FaultKind::kHostClockJump) return {{.kind = kind, .delay_ns = kHour}};
  std::vector<Fault> faults;
  for (const int number : RowOf(kind).fair) faults.push_back({.kind = kind, .number = number});
  for (const FairRow& row : FairRows()) {
    if (row.kind != kind || row.use == Use::kOnlySweeps) continue;
    for (const LibcCall call : row.calls) {
      for (const int number : row.numbers)
        faults.push_back({.kind = kind, .call = call, .number = number});
    }
  }
  if (faults.empty() && IsFair({.kind = kind})) faults.push_back({.kind = kind});
  return faults;
}

}  // namespace fairness
}  // namespace cmapsim
