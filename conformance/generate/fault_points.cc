#include "conformance/generate/fault_points.h"

#include <algorithm>
#include <cerrno>
#include <span>

#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

using C = LibcCall;
constexpr C kWaits[] = {C::poll,       C::ppoll,       C::select,      C::pselect,
                        C::epoll_wait, C::epoll_pwait, C::epoll_pwait2};
constexpr C kReceives[] = {C::recv, C::recvfrom, C::recvmsg};
constexpr C kSends[] = {C::send, C::sendto, C::sendmsg, C::writev};
constexpr C kSemaphores[] = {C::sem_wait, C::sem_timedwait};
constexpr C kSleeps[] = {C::nanosleep, C::clock_nanosleep, C::usleep};
constexpr C kAllocations[] = {C::malloc, C::calloc, C::realloc, C::posix_memalign};
constexpr C kOpenings[] = {
    C::socket,    C::connect, C::open, C::mmap,  C::epoll_create,    C::epoll_create1,
    C::epoll_ctl, C::eventfd, C::pipe, C::pipe2, C::posix_fallocate, C::pthread_create};
// A real daemon may stop serving if one of these fails between a request and its byte.
constexpr C kOthers[] = {C::bind, C::setsockopt, C::getsockopt, C::fcntl,      C::stat,
                         C::read, C::write,      C::sem_post,   C::sem_trywait};
constexpr int kAnyTime[] = {EINTR,  ENOMEM, EAGAIN, EACCES,     ENOBUFS,     EMFILE,
                            ENFILE, ENOSPC, EPIPE,  ECONNRESET, ECONNREFUSED};

class Chooser {
 public:
  Chooser(Script& script, const Plan& plan, const Aim& aim, const StepPoints& points)
      : s_(script), plan_(plan), aim_(aim), step_(plan.steps[aim.step]), points_(points) {}

  Struck Choose() {
    if (aim_.fault) {
      Place(*aim_.fault);
    } else if (aim_.kind == DispatchRow::kSignal) {
      Signal();
    } else if (aim_.kind == DispatchRow::kDelay) {
      Delay();
    } else if (aim_.kind == DispatchRow::kError || !Loss()) {
      Error();
    }
    return std::move(struck_);
  }

 private:
  [[nodiscard]] std::pair<int64_t, int64_t> RangeOf(const Fault& fault) const {
    const auto of = [&](const Rehearsal& ran) {
      return RowOf(fault.kind).OfHost() ? ran.counts.calls[static_cast<size_t>(fault.call)]
                                        : ran.counts.kinds[static_cast<size_t>(fault.kind)];
    };
    return {of(points_.before), of(points_.after) - of(points_.before)};
  }
  [[nodiscard]] bool Happens(const Fault& fault) const { return RangeOf(fault).second > 0; }
  [[nodiscard]] bool MayAdd(FaultKind of_service) const {
    return s_.options().service_faults && Happens({.kind = of_service});
  }

  [[nodiscard]] std::vector<C> CallsMadeAmong(
      std::initializer_list<std::span<const C>> groups) const {
    std::vector<C> made;
    for (const std::span<const C> calls : groups) {
      std::ranges::copy_if(calls, std::back_inserter(made), [this](C call) {
        return Happens({.kind = FaultKind::kHostErrno, .call = call});
      });
    }
    return made;
  }

  void Add(Fault fault) {
    const auto [before, count] = RangeOf(fault);
    if (count <= 0) return;
    // The last occurrence is where the step waits, or has just waited.
    const int64_t any = s_.OneIn(4) ? count - 1 : s_.Below(static_cast<size_t>(count));
    fault.nth = before + 1 + (aim_.at_first ? 0 : any);
    // A second fault at the same point is one at the retry.
    const auto is_there = [&](const Fault& other) {
      return other.kind == fault.kind && other.call == fault.call && other.nth == fault.nth;
    };
    while (std::ranges::any_of(plan_.faults, is_there)) ++fault.nth;
    struck_.faults.push_back(fault);
  }

  void Place(Fault fault) {
    if (fault.kind == FaultKind::kHostErrno && fault.number == 0) {
      if (const auto any = AnyErrno()) Add(*any);
      return;
    }
    if (fault.kind == FaultKind::kHostErrno && fault.call == C::kCount) {
      // A wait is repeated after EINTR, so only a receive shows that errno.
      std::vector<C> calls = fault.number == EINTR ? CallsMadeAmong({kReceives, kWaits})
                                                   : CallsMadeAmong({kWaits, kReceives});
      if (calls.empty()) return;
      fault.call = aim_.at_first ? calls.front() : s_.Pick(calls);
    } else if (Allocates(fault.call)) {
      const std::vector<C> calls = CallsMadeAmong({kAllocations});
      if (calls.empty()) return;
      fault.call = s_.Pick(calls);
    }
    Add(fault);
  }

  void Signal() {
    const Nanos waited_ns = points_.after.end_ns - points_.before.end_ns;
    const bool is_endless = !points_.after.finished;
    if ((waited_ns > 1 || is_endless) && !s_.OneIn(4)) {
      const Nanos part_ns = waited_ns > 1 ? waited_ns : s_.AnyDelay(kHour);
      struck_.signal_after_ns = std::max<Nanos>(part_ns / 16 * s_.Between(1, 15), 1);
      return;
    }
    // A request waits only for a slow service.
    if (SendsRequest(step_.op) && MayAdd(FaultKind::kServiceReplyDelay) && s_.OneIn(2)) {
      Add({.kind = FaultKind::kServiceReplyDelay, .delay_ns = 10 * kMillisecond});
      struck_.signal_after_ns = 5 * kMillisecond;
      return;
    }
    std::vector<C> calls =
        CallsMadeAmong({kWaits, kSemaphores, kReceives, kSends, kSleeps, kOpenings});
    if (calls.empty()) return;
    const C call = s_.OneIn(2) ? s_.Pick(calls) : calls.front();
    Add({.kind = FaultKind::kHostSignal, .call = call, .number = kEmptySignal});
  }

  // The judge follows one outage at a time.
  [[nodiscard]] bool HasOutage() const {
    const auto is_outage = [](const Fault& fault) {
      const FaultMeaning meaning = MeaningOf(fault.kind);
      return meaning >= FaultMeaning::kKills && meaning <= FaultMeaning::kPauses;
    };
    return std::ranges::any_of(plan_.faults, is_outage) ||
           std::ranges::any_of(StepsById(plan_),
                               [](const Step* one) { return one->op == Op::kService; });
  }

  void Delay() {
    std::vector<Fault> faults;
    for (const FaultKind kind : {FaultKind::kServiceReplyDelay, FaultKind::kServiceEventDelay,
                                 FaultKind::kServiceAcceptDelay, FaultKind::kServiceProcessPause}) {
      if (MayAdd(kind) && (kind != FaultKind::kServiceProcessPause || !HasOutage()))
        faults.push_back({.kind = kind});
    }
    if (const std::vector<C> calls = CallsMadeAmong({kWaits, kReceives, kSends}); !calls.empty()) {
      faults.push_back({.kind = FaultKind::kHostDelay, .call = s_.Pick(calls)});
    }
    if (faults.empty()) return;
    Fault fault = s_.Pick(faults);
    const bool of_host = fault.kind == FaultKind::kHostDelay;
    // A real daemon does nothing else while it accepts late, and a live client's own delay looks
    // like a wait for ever.
    const bool is_short = s_.live() && (of_host || fault.kind == FaultKind::kServiceAcceptDelay);
    const bool is_long = !is_short && !of_host && s_.OneIn(16);
    fault.delay_ns = s_.AnyDelay(is_short ? 10 * kMillisecond : is_long ? kHour : 90 * kSecond);
    Add(fault);
  }

  // Corosync's library writes requests into the ring of a lost connection until that is full, and
  // then returns CS_ERR_TRY_AGAIN (docs/corosync/findings.md).
  [[nodiscard]] bool MayFillRing() const {
    constexpr size_t kRequestBytes = 512;
    size_t bytes = 0;
    for (const Step* one : StepsById(plan_))
      bytes += kRequestBytes + (one->value ? one->value->bytes.size() : 0);
    return bytes > size_t{1} << 19;
  }

  // Returns false if the step makes no request, or the plan too many.
  bool Loss() {
    if (!MayAdd(FaultKind::kServiceConnectionClose) || MayFillRing()) return false;
    // A real daemon costs its start, and comes back without the first keys of the plan.
    const bool may_die = !HasOutage() && (!s_.live() || (!plan_.keys && s_.OneIn(4)));
    const uint32_t way = may_die ? s_.Below(3) : 0;
    if (way == 0) Add({.kind = FaultKind::kServiceConnectionClose});
    if (way == 1) Add({.kind = FaultKind::kServiceProcessKill});
    if (way == 2)
      Add({.kind = FaultKind::kServiceProcessRestart, .delay_ns = s_.AnyDelay(90 * kSecond)});
    return true;
  }

  void Error() {
    std::vector<Fault> faults;
    if (MayAdd(FaultKind::kServiceReplyError)) {
      const int32_t code =
          AllAnswers()[s_.Below(s_.OneIn(2) ? AllAnswers().size() : kDispatchErrorCodes.size())];
      faults.insert(faults.end(), 3, {.kind = FaultKind::kServiceReplyError, .number = code});
    }
    if (MayAdd(FaultKind::kServiceAcceptRefuse)) {
      faults.push_back({.kind = FaultKind::kServiceAcceptRefuse,
                        .number = s_.Pick({EACCES, EAGAIN, ENOMEM, EMFILE})});
    }
    if (const std::vector<C> calls = CallsMadeAmong({kAllocations}); !calls.empty()) {
      faults.push_back({.kind = FaultKind::kHostErrno, .call = s_.Pick(calls), .number = ENOMEM});
    }
    if (const auto any = AnyErrno()) faults.push_back(*any);
    if (!faults.empty()) Add(s_.Pick(faults));
  }

  std::optional<Fault> AnyErrno() {
    const std::vector<C> calls = CallsMadeAmong({kWaits, kReceives, kSends, kSemaphores, kOpenings,
                                                 s_.live() ? std::span<const C>() : kOthers});
    if (calls.empty() || step_.op == Op::kFinalize) return std::nullopt;
    const C call = s_.Pick(calls);
    return Fault{.kind = FaultKind::kHostErrno, .call = call, .number = ErrnoOf(call)};
  }

  int ErrnoOf(C call) {
    // Over shared memory, a real daemon stops serving anybody if a request's byte is missing.
    const bool sends = std::ranges::count(kSends, call) > 0;
    if (sends && s_.live() && plan_.transport == Transport::kShm) return EAGAIN;
    std::vector<int> errnos;
    std::ranges::copy_if(kAnyTime, std::back_inserter(errnos), [=](int number) {
      // EAGAIN is how sem_trywait tells its count, and nobody can recover from a wrong count.
      if (call == C::sem_trywait && number == EAGAIN) return false;
      // The page of writev has errnos of files too.
      return std::ranges::count(DocumentedErrnos(call), number) > 0 && !(sends && number == ENOSPC);
    });
    return errnos.empty() ? DocumentedErrnos(call).front() : s_.Pick(errnos);
  }

  Script& s_;
  const Plan& plan_;
  const Aim& aim_;
  const Step& step_;
  const StepPoints& points_;
  Struck struck_;
};

}  // namespace

std::optional<Rehearsal> RehearseSteps(const Plan& plan, size_t steps,
                                       const GenerateOptions& options) {
  Plan part = plan;
  part.steps.resize(steps);
  part.faults.push_back(NoFault());
  options.waits.Shorten(part);
  NumberSteps(part);
  return options.rehearse(part);
}

Struck ChooseFault(Script& script, const Plan& plan, const Aim& aim, const StepPoints& points) {
  return Chooser(script, plan, aim, points).Choose();
}

const std::vector<int32_t>& AllAnswers() {
  static const std::vector<int32_t> answers = [] {
    constexpr int32_t kGreatest = 100;
    std::vector<int32_t> all;
    all.reserve(kGreatest);
    for (const std::string_view code : kDispatchErrorCodes) all.push_back(*ParseCsError(code));
    for (int32_t code = 2; code <= kGreatest; ++code) {
      if (CsErrorName(code).starts_with("CS_") && std::ranges::count(all, code) == 0)
        all.push_back(code);
    }
    return all;
  }();
  return answers;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
