// The faults that a fuzzer's input can select, by their positions in three lists.
//
// Users store inputs, so these lists never change: another length or order would give each stored
// input another meaning. That is why they are not made from sim/plan/fairness; a test compares them.
// A later fault needs a field of the target that switches it on.
#pragma once

#include <cerrno>
#include <csignal>

#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace fuzz {

// The client has handlers for both, which do nothing. By default both are ignored.
inline constexpr int kInterruptingSignal = SIGURG;
inline constexpr int kRestartingSignal = SIGWINCH;  // with SA_RESTART

namespace listed {

using enum FaultKind;
using C = LibcCall;

// A fault of the service. `number` is its errno or error code, if it takes one.
constexpr Fault Of(FaultKind kind, int number = 0) { return {.kind = kind, .number = number}; }
// A fault that makes `call` fail with this errno.
constexpr Fault Fails(C call, int error) {
  return {.kind = kHostErrno, .call = call, .number = error};
}
// A fault that delays `call`.
constexpr Fault Late(C call) { return {.kind = kHostDelay, .call = call}; }
// A fault that raises a signal during `call`, whose handler has no SA_RESTART.
constexpr Fault Interrupts(C call) {
  return {.kind = kHostSignal, .call = call, .number = kInterruptingSignal};
}
// A fault that raises a signal during `call`, whose handler has SA_RESTART.
constexpr Fault Restarts(C call) {
  return {.kind = kHostSignal, .call = call, .number = kRestartingSignal};
}

inline constexpr int kTryAgain = 6;  // in cs_error_t
inline constexpr int kNoMemory = 8;

// clang-format off
inline constexpr Fault kOfService[] = {
    Of(kServiceReplyError, kTryAgain), Of(kServiceReplyError, kNoMemory), Of(kServiceReplyDelay),
    Of(kServiceEventDelay), Of(kServiceAcceptDelay), Of(kServiceAcceptRefuse, EAGAIN),
    Of(kServiceAcceptRefuse, ENOMEM), Of(kServiceConnectionClose), Of(kServiceProcessRestart),
    Of(kServiceProcessPause), Of(kServiceReplyError, kTryAgain), Of(kServiceReplyDelay),
};

inline constexpr Fault kErrnos[] = {
    Fails(C::connect, EAGAIN), Fails(C::connect, ECONNREFUSED), Fails(C::mmap, ENOMEM),
    Fails(C::socket, EMFILE), Fails(C::socket, ENFILE), Fails(C::socket, ENOMEM),
    Fails(C::open, EMFILE), Fails(C::open, ENFILE), Fails(C::open, ENOMEM),
    Fails(C::posix_fallocate, ENOSPC), Fails(C::pipe, EMFILE), Fails(C::pipe2, EMFILE),
    Fails(C::eventfd, EMFILE), Fails(C::eventfd, ENOMEM),
    Fails(C::timerfd_create, EMFILE), Fails(C::timerfd_create, ENOMEM),
    Fails(C::signalfd, EMFILE), Fails(C::signalfd, ENOMEM),
    Fails(C::epoll_create, EMFILE), Fails(C::epoll_create, ENOMEM),
    Fails(C::epoll_create1, EMFILE), Fails(C::epoll_create1, ENOMEM),
    Fails(C::epoll_ctl, ENOMEM), Fails(C::epoll_ctl, ENOSPC),
    Fails(C::epoll_wait, EINTR), Fails(C::epoll_pwait, EINTR),
};

inline constexpr Fault kAtCalls[] = {
    Late(C::poll), Late(C::send), Late(C::recv), Late(C::writev), Late(C::connect),
    Late(C::pthread_mutex_lock), Late(C::epoll_wait), Late(C::select), Late(C::write),
    Interrupts(C::poll), Restarts(C::poll), Interrupts(C::sem_timedwait),
    Restarts(C::sem_timedwait), Interrupts(C::recv), Restarts(C::recv), Interrupts(C::ppoll),
    Restarts(C::ppoll), Interrupts(C::select), Restarts(C::select), Interrupts(C::epoll_wait),
    Restarts(C::epoll_wait), Interrupts(C::nanosleep), Restarts(C::nanosleep),
    {.kind = kHostClockJump, .delay_ns = kHour},
};
// clang-format on

}  // namespace listed
}  // namespace fuzz
}  // namespace cmapsim
