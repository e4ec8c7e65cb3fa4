#include "conformance/generate/faults/injected_calls.h"

#include <algorithm>
#include <cerrno>

#include "conformance/spec/errno_codes.h"

namespace cmapsim {
inline namespace generate {
namespace {

constexpr int kAnyTime[] = {EINTR,  ENOMEM, EAGAIN, EACCES,     ENOBUFS,     EMFILE,
                            ENFILE, ENOSPC, EPIPE,  ECONNRESET, ECONNREFUSED};

// Over shared memory, a real daemon stops serving anybody if a request's byte is missing.
bool MayBlockDaemon(const InjectedCall& row, const GenerateOptions& options) {
  return row.kind == CallKind::kSends && options.live && options.transport == Transport::kShm;
}

}  // namespace

std::span<const InjectedCall> InjectedCalls() {
  static const std::vector<InjectedCall> rows = [] {
    using C = LibcCall;
    std::vector<InjectedCall> all;
    const auto add = [&all](CallKind kind, std::initializer_list<C> calls) {
      for (const C call : calls) all.push_back({call, kind});
    };
    add(CallKind::kWaits,
        {C::poll, C::ppoll, C::select, C::pselect, C::epoll_wait, C::epoll_pwait, C::epoll_pwait2});
    add(CallKind::kReceives, {C::recv, C::recvfrom, C::recvmsg});
    add(CallKind::kSends, {C::send, C::sendto, C::sendmsg, C::writev});
    add(CallKind::kWaitsForSemaphore, {C::sem_wait, C::sem_timedwait});
    add(CallKind::kSleeps, {C::nanosleep, C::clock_nanosleep, C::usleep});
    add(CallKind::kAllocates, {C::malloc, C::calloc, C::realloc, C::posix_memalign});
    add(CallKind::kOpens,
        {C::socket, C::connect, C::open, C::mmap, C::epoll_create, C::epoll_create1, C::epoll_ctl,
         C::eventfd, C::pipe, C::pipe2, C::posix_fallocate, C::pthread_create});
    // sem_post is missing, because it cannot fail for a valid semaphore.
    add(CallKind::kOther, {C::bind, C::setsockopt, C::getsockopt, C::fcntl, C::stat, C::read,
                           C::write, C::sem_trywait});
    return all;
  }();
  return rows;
}

std::vector<int> UsualErrnosOf(const InjectedCall& row, const GenerateOptions& options) {
  if (row.kind == CallKind::kSleeps || (row.kind == CallKind::kOther && options.live)) return {};
  if (MayBlockDaemon(row, options)) return {EAGAIN};
  std::vector<int> errnos;
  std::ranges::copy_if(kAnyTime, std::back_inserter(errnos), [&row](int number) {
    // Skip EAGAIN for sem_trywait: it means a count of 0, and a wrong count is unrecoverable.
    if (row.call == LibcCall::sem_trywait && number == EAGAIN) return false;
    // Skip ENOSPC for sends: the manual page of writev lists it, but for files.
    return IsDocumentedErrno(row.call, number) &&
           !(row.kind == CallKind::kSends && number == ENOSPC);
  });
  if (errnos.empty()) errnos.push_back(DocumentedErrnos(row.call).front());
  return errnos;
}

std::vector<int> EveryErrnoOf(const InjectedCall& row, const GenerateOptions& options) {
  std::vector<int> errnos = UsualErrnosOf(row, options);
  // Add no further errnos for these calls: the C library makes no system call for them, or aborts
  // if the system call is denied.
  const bool is_own = row.kind == CallKind::kAllocates ||
                      row.kind == CallKind::kWaitsForSemaphore || row.call == LibcCall::sem_trywait;
  if (errnos.empty() || is_own || MayBlockDaemon(row, options)) return errnos;
  const bool reads =
      row.kind == CallKind::kWaits || row.kind == CallKind::kReceives || row.call == LibcCall::read;
  const auto add = [&errnos](int number) {
    if (std::ranges::count(errnos, number) == 0) errnos.push_back(number);
  };
  for (const CodeOfErrno& one : kCodesOfErrnos) {
    if (IsDocumentedErrno(row.call, one.number) || IsDenial(one.number)) add(one.number);
  }
  if (reads) std::ranges::for_each(kCausesOfDispatchErrors, add);
  return errnos;
}

}  // namespace generate
}  // namespace cmapsim
