// Injects a fault into a dispatch, so that each mode returns each error code that it can.

#include "conformance/spec/dispatch_errors.h"

#include <cerrno>

#include "conformance/generate/suites/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// An errno that libqb and libcmap translate into the code.
int32_t ErrnoBehind(std::string_view code, Script& s) {
  if (code == "CS_ERR_TRY_AGAIN") return s.Pick({EAGAIN, ETIMEDOUT});
  if (code == "CS_ERR_INVALID_PARAM") return EINVAL;
  if (code == "CS_ERR_ACCESS") return EACCES;
  if (code == "CS_ERR_INTERRUPT") return EINTR;
  if (code == "CS_ERR_NOT_SUPPORTED") return s.Pick({ENOSYS, ENOTSUP});
  if (code == "CS_ERR_MESSAGE_ERROR") return EBADMSG;
  if (code == "CS_ERR_NO_MEMORY") return ENOMEM;
  return s.Pick({ECONNRESET, EIO, EPIPE});
}

bool OverSockets(Script& s) { return s.plan().transport == Transport::kSocket; }

// Fails the nth poll or recv of the dispatches. These counts are libqb's: with a library that makes
// other calls, the fault may land elsewhere in the plan, and is judged there.
void FailInDispatch(Script& s, LibcCall call, int64_t nth, std::string_view code) {
  // cmap_initialize polls once. Over sockets the reply to cmap_track_add takes two recvs.
  const int64_t before = call == LibcCall::poll ? 1 : OverSockets(s) ? 2 : 0;
  s.plan().faults.push_back({.kind = FaultKind::kHostErrno,
                             .call = call,
                             .nth = before + nth,
                             .number = ErrnoBehind(code, s)});
}

// One fault, while any of the events is received.
void FailOnce(Script& s, std::string_view code) {
  size_t events = s.Changes(1, 5, {.by = Actor::kPeer});
  if (s.waits()) events += s.LaterChanges(0, 3);
  s.Dispatch(events);
  // libqb repeats a poll after EINTR, and a recv after EAGAIN.
  const bool in_poll = code == "CS_ERR_TRY_AGAIN" || (code != "CS_ERR_INTERRUPT" && s.OneIn(2));
  const size_t calls = !in_poll && OverSockets(s) ? 2 * events : events;
  FailInDispatch(s, in_poll ? LibcCall::poll : LibcCall::recv, 1 + s.Below(calls), code);
}

// Each dispatch fails with another code. A failed poll leaves the events pending; the last dispatch
// gets as far as recv.
void FailWithEachCode(Script& s) {
  s.Changes(1, 5, {.by = Actor::kPeer});
  const size_t first = s.Below(kDispatchErrorCodes.size());
  int64_t polls = 0;
  for (size_t i = 0; i < kDispatchErrorCodes.size(); ++i) {
    const std::string_view code = kDispatchErrorCodes[(first + i) % kDispatchErrorCodes.size()];
    if (code == "CS_ERR_INTERRUPT" || !WhyImpossible(s.mode(), code).empty()) continue;
    FailInDispatch(s, LibcCall::poll, ++polls, code);
    s.Dispatch(1);
  }
  FailInDispatch(s, LibcCall::recv, 1, "CS_ERR_INTERRUPT");
  s.Dispatch(1);
}

// The plan's seed is the number of the case. The first case has all codes, because a live target
// gets only a few. The next eight have one each, also one that the mode must not return.
void ReceiveFails(Script& s) {
  s.Connect();
  s.TrackAll();
  const size_t turn = s.plan().seed % (1 + kDispatchErrorCodes.size());
  if (turn == 0) return FailWithEachCode(s);
  FailOnce(s, kDispatchErrorCodes[turn - 1]);
}

}  // namespace

void AddErrorSituations(std::vector<Property>& out) {
  const size_t first = out.size();
  AddForEachMode(out, "receive-fails",
                 "a call of the C library fails with the errno that causes an error code", {},
                 &ReceiveFails);
  for (size_t i = first; i < out.size(); ++i) {
    out[i].live = false;
    out[i].in_world = true;
  }
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
