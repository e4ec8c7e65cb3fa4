// Puts the faults of sim/plan/fairness into three lists, from which an input selects by position.
//
// Users store inputs, so these lists never change: another length or order would give each stored
// input another meaning, and Input.StoredOnesKeepTheirMeaning fails. Leave a later fault out here,
// unless a field of the target switches it on.
#pragma once

#include <vector>

#include "sim/plan/fairness/fair_faults.h"

namespace cmapsim {
inline namespace fuzz {

struct InputFaults {
  static const InputFaults& Get() {
    static const auto* const lists = new InputFaults;
    return *lists;
  }

  std::vector<Fault> of_service;
  std::vector<Fault> errnos;
  std::vector<Fault> at_calls;

 private:
  InputFaults() {
    using enum FaultKind;
    using C = LibcCall;
    for (const FaultKind kind : {kServiceReplyError, kServiceReplyDelay, kServiceEventDelay,
                                 kServiceAcceptDelay, kServiceAcceptRefuse, kServiceConnectionClose,
                                 kServiceProcessRestart, kServiceProcessPause})
      Append(kind, of_service);
    // CS_ERR_TRY_AGAIN and a late reply are selected twice as often.
    of_service.insert(of_service.end(), {of_service.front(), {.kind = kServiceReplyDelay}});

    const std::vector<Fault> all = FaultsOfTests(kHostErrno);
    for (const C call : {C::connect, C::mmap, C::socket, C::open, C::posix_fallocate, C::pipe,
                         C::pipe2, C::eventfd, C::timerfd_create, C::signalfd, C::epoll_create,
                         C::epoll_create1, C::epoll_ctl, C::epoll_wait, C::epoll_pwait}) {
      for (const Fault& fault : all) {
        if (fault.call == call) errnos.push_back(fault);
      }
    }

    Append(kHostDelay, at_calls);
    // Properties do not delay these calls.
    for (const C call : {C::epoll_wait, C::select, C::write})
      at_calls.push_back({.kind = kHostDelay, .call = call});
    Append(kHostSignal, at_calls);
    Append(kHostClockJump, at_calls);
  }

  static void Append(FaultKind kind, std::vector<Fault>& list) {
    for (const Fault& fault : FaultsOfTests(kind)) list.push_back(fault);
  }
};

}  // namespace fuzz
}  // namespace cmapsim
