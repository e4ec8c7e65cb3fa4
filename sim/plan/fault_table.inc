// CMAPSIM_FAULT(enumerator, name, meaning, counts, fields, sentence, ...): one row for each fault.
// After the sentence, a row sets the other members of FaultRow that it needs. See fault.h.
//
// The sentence names the operation whose occurrences are counted, and has every field in backticks.
// Errors and late replies have a high weight, because each request can get them. The service's
// death has a low one, because it leaves little to test.
#define CMAPSIM_F(field) Bit(FaultField::field)

// The client's host. "*" is the name of a call (host_calls.h).
CMAPSIM_FAULT(kHostErrno, "host.*.errno", kFails, kCalls, CMAPSIM_F(kErrno),
    "The nth call fails with `errno`, and has no effect.",
    .weight = 1200)
CMAPSIM_FAULT(kHostDelay, "host.*.delay", kDelays, kCalls, CMAPSIM_F(kDelay),
    "The nth call is delayed by `delay`.")
CMAPSIM_FAULT(kHostShort, "host.*.short", kFails, kCalls, CMAPSIM_F(kSize),
    "The nth call transfers at most `size` bytes.",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostEnd, "host.*.end", kFails, kCalls, 0,
    "The nth call returns 0 (end of file).",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostReady, "host.*.ready", kFails, kCalls, CMAPSIM_F(kRevents),
    "The nth call returns immediately, and reports `revents` for every descriptor that it polls.",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostSignal, "host.signal", kFails, kCalls, CMAPSIM_F(kSignal) | CMAPSIM_F(kCall),
    "`signal` is delivered during the nth interposed call, or just as that call returns. If `call` is given, only calls to that function are counted.",
    .weight = 2000)
CMAPSIM_FAULT(kHostClockJump, "host.clock.jump", kDelays, kReadings, CMAPSIM_F(kJump),
    "The wall clock jumps forward or back by `jump` before the nth clock reading.",
    .weight = 100)

// The service, and the connection to it.
CMAPSIM_FAULT(kServiceReplyDelay, "service.reply.delay", kDelays, kRequests, CMAPSIM_F(kDelay),
    "The nth request takes effect immediately, but its reply is delayed by `delay`.",
    .weight = 1200)
CMAPSIM_FAULT(kServiceReplyError, "service.reply.error", kAnswers, kRequests, CMAPSIM_F(kError),
    "The service rejects the nth request with `error`.",
    .fair = {kErrorTryAgain, kErrorNoMemory}, .weight = 2000)
CMAPSIM_FAULT(kServiceReplyId, "service.reply.id", kLies, kRequests, CMAPSIM_F(kNumber),
    "The message id in the reply to the nth request is replaced by `number`.")
CMAPSIM_FAULT(kServiceReplySize, "service.reply.size", kLies, kRequests, CMAPSIM_F(kSize),
    "The size field in the reply to the nth request is replaced by `size`.")
CMAPSIM_FAULT(kServiceReplyLength, "service.reply.length", kLies, kRequests, CMAPSIM_F(kSize),
    "If the nth request is cmap_get or cmap_iter_next, the value length in its reply is replaced by `size`.")
CMAPSIM_FAULT(kServiceReplyTruncate, "service.reply.truncate", kLies, kRequests, CMAPSIM_F(kSize),
    "The reply to the nth request is truncated to `size` bytes.")
CMAPSIM_FAULT(kServiceReplyOversize, "service.reply.oversize", kLies, kRequests, CMAPSIM_F(kSize),
    "The reply to the nth request is padded with zeros to `size` bytes. If the padded reply does not fit in the ring buffer or in a datagram, it is lost.")
CMAPSIM_FAULT(kServiceReplyGarbage, "service.reply.garbage", kLies, kRequests, 0,
    "The reply to the nth request is replaced by random bytes.")
CMAPSIM_FAULT(kServiceReplyDrop, "service.reply.drop", kLies, kRequests, 0,
    "The service executes the nth request, but never replies.")
CMAPSIM_FAULT(kServiceReplyDuplicate, "service.reply.duplicate", kLies, kRequests, 0,
    "The reply to the nth request is sent twice.")
CMAPSIM_FAULT(kServiceReplyReorder, "service.reply.reorder", kLies, kRequests, 0,
    "The reply to the nth request is sent before the events that the request caused.")
CMAPSIM_FAULT(kServiceEventDelay, "service.event.delay", kDelaysEvents, kEvents, CMAPSIM_F(kDelay),
    "The nth event is delayed by `delay`, which also holds up later events on the same connection.")
CMAPSIM_FAULT(kServiceEventId, "service.event.id", kLies, kEvents, CMAPSIM_F(kNumber),
    "The message id in the nth event is replaced by `number`.")
CMAPSIM_FAULT(kServiceEventSize, "service.event.size", kLies, kEvents, CMAPSIM_F(kSize),
    "The size field in the nth event is replaced by `size`.")
CMAPSIM_FAULT(kServiceEventLength, "service.event.length", kLies, kEvents, CMAPSIM_F(kSize),
    "The length of the new value in the nth event is replaced by `size`.")
CMAPSIM_FAULT(kServiceEventTruncate, "service.event.truncate", kLies, kEvents, CMAPSIM_F(kSize),
    "The nth event is truncated to `size` bytes.")
CMAPSIM_FAULT(kServiceEventOversize, "service.event.oversize", kLies, kEvents, CMAPSIM_F(kSize),
    "The nth event is padded with zeros to `size` bytes. An event that is too large to send blocks all later events over shared memory, and is lost over sockets.")
CMAPSIM_FAULT(kServiceEventGarbage, "service.event.garbage", kLies, kEvents, 0,
    "The nth event is replaced by random bytes.")
CMAPSIM_FAULT(kServiceEventDrop, "service.event.drop", kLies, kEvents, 0,
    "The nth event is never sent.")
CMAPSIM_FAULT(kServiceEventDuplicate, "service.event.duplicate", kLies, kEvents, 0,
    "The nth event is sent twice.")
CMAPSIM_FAULT(kServiceEventReorder, "service.event.reorder", kLies, kEvents, 0,
    "The nth event is held back until the next event on its connection has been sent.")
CMAPSIM_FAULT(kServiceRingGarbage, "service.ring.garbage", kLies, kChunks, 0,
    "The nth chunk that the service writes to a ring buffer has an invalid magic number. Sockets are not affected.")
CMAPSIM_FAULT(kServiceAcceptDelay, "service.accept.delay", kDelays, kConnections, CMAPSIM_F(kDelay),
    "The answer to the nth connection request is delayed by `delay`.")
CMAPSIM_FAULT(kServiceAcceptRefuse, "service.accept.refuse", kAnswers, kConnections, CMAPSIM_F(kErrno) | CMAPSIM_F(kFor),
    "The service refuses the nth connection with `errno`. If `for` is given, the service keeps refusing connections for that duration, up to 1,000 in total.",
    .swept = {EACCES, EAGAIN, EBADMSG, EINVAL, EMFILE, ENOBUFS, ENOMEM, EPERM, ETIMEDOUT},  // all of libqb's
    .checked = {EACCES, EAGAIN, ENOMEM, EMFILE}, .fair = {EAGAIN, ENOMEM}, .reported = {EACCES, EAGAIN, ENOMEM})
CMAPSIM_FAULT(kServiceConnectionClose, "service.connection.close", kCuts, kRequests, 0,
    "Instead of executing the nth request, the service closes the client's connection and discards its trackers and iterators.")
CMAPSIM_FAULT(kServiceProcessKill, "service.process.kill", kKills, kRequests, 0,
    "The service is killed (SIGKILL) before it executes the nth request.",
    .weight = 100)
CMAPSIM_FAULT(kServiceProcessRestart, "service.process.restart", kRestarts, kRequests, CMAPSIM_F(kDelay),
    "The service is killed at the nth request, and restarts with its initial keys after `delay`.")
CMAPSIM_FAULT(kServiceProcessStop, "service.process.stop", kStops, kRequests, 0,
    "The service is stopped (SIGSTOP) before it executes the nth request.",
    .may_be_fair = false /* a client can only wait */)
CMAPSIM_FAULT(kServiceProcessPause, "service.process.pause", kPauses, kRequests, CMAPSIM_F(kDelay),
    "The service is stopped at the nth request, and resumes after `delay`.")
CMAPSIM_FAULT(kServiceMulticastRefuse, "service.multicast.refuse", kAnswers, kMulticasts, 0,
    "The program's nth call to cpg_mcast_joined returns CS_ERR_TRY_AGAIN, as it does while corosync is synchronising.",
    .weight = 100)

// A program's calls of libcmap. These rows stay last, because generators pick from those above.
CMAPSIM_FAULT(kLibcmapError, "libcmap.call.error", kFails, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kError),
    "The nth call to `function` whose key matches `key` returns `error`. The call has no effect, and leaves its output arguments untouched.")
CMAPSIM_FAULT(kLibcmapDelay, "libcmap.call.delay", kDelays, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kDelay),
    "The nth call to `function` whose key matches `key` is delayed by `delay`.")
CMAPSIM_FAULT(kLibcmapSignal, "libcmap.call.signal", kFails, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kSignal),
    "`signal` is delivered to the calling thread during the nth call to `function` whose key matches `key`, or just as that call returns.")

#undef CMAPSIM_F
