// CMAPSIM_FAULT(enumerator, name, meaning, counts, fields, sentence, ...): one row for each fault.
// After the sentence, a row sets the other members of FaultRow that it needs. See fault.h.
//
// The sentence names the operation whose occurrences are counted, and has every field in backticks.
// Errors and late replies have a high weight, because each request can get them. The service's
// death has a low one, because it leaves little to test.
#define CMAPSIM_F(field) Bit(FaultField::field)

// The client's host. "*" is the name of a call (host_calls.h).
CMAPSIM_FAULT(kHostErrno, "host.*.errno", kFails, kCalls, CMAPSIM_F(kErrno),
    "The nth of these calls does nothing and fails with `errno`.",
    .weight = 1200)
CMAPSIM_FAULT(kHostDelay, "host.*.delay", kDelays, kCalls, CMAPSIM_F(kDelay),
    "The nth of these calls begins `delay` later.")
CMAPSIM_FAULT(kHostShort, "host.*.short", kFails, kCalls, CMAPSIM_F(kSize),
    "The nth of these calls moves at most `size` bytes.",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostEnd, "host.*.end", kFails, kCalls, 0,
    "The nth of these calls finds the end of the file: it returns 0.",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostReady, "host.*.ready", kFails, kCalls, CMAPSIM_F(kRevents),
    "The nth of these calls returns at once and reports `revents` for every descriptor it was given.",
    .may_be_fair = false)
CMAPSIM_FAULT(kHostSignal, "host.signal", kFails, kCalls, CMAPSIM_F(kSignal) | CMAPSIM_F(kCall),
    "`signal` comes at the nth interposed call, or the nth of `call`: while it waits, or when it is done.",
    .weight = 2000)
CMAPSIM_FAULT(kHostClockJump, "host.clock.jump", kDelays, kReadings, CMAPSIM_F(kJump),
    "Before the nth reading of a clock the real-time clock jumps forward by `jump`, or back.",
    .weight = 100)

// The service, and the connection to it.
CMAPSIM_FAULT(kServiceReplyDelay, "service.reply.delay", kDelays, kRequests, CMAPSIM_F(kDelay),
    "The service sends the reply to the nth request `delay` later; the request takes effect at once.",
    .weight = 1200)
CMAPSIM_FAULT(kServiceReplyError, "service.reply.error", kAnswers, kRequests, CMAPSIM_F(kError),
    "The service does not carry out the nth request and answers with `error`.",
    .fair = {kErrorTryAgain, kErrorNoMemory}, .weight = 2000)
CMAPSIM_FAULT(kServiceReplyId, "service.reply.id", kLies, kRequests, CMAPSIM_F(kNumber),
    "The reply to the nth request says that it is of the kind `number`.")
CMAPSIM_FAULT(kServiceReplySize, "service.reply.size", kLies, kRequests, CMAPSIM_F(kSize),
    "The reply to the nth request says that it is `size` bytes long, which it is not.")
CMAPSIM_FAULT(kServiceReplyLength, "service.reply.length", kLies, kRequests, CMAPSIM_F(kSize),
    "The reply to the nth request, if to a get or an iter_next, says that the value in it is `size` bytes long.")
CMAPSIM_FAULT(kServiceReplyTruncate, "service.reply.truncate", kLies, kRequests, CMAPSIM_F(kSize),
    "The service sends only the first `size` bytes of the reply to the nth request.")
CMAPSIM_FAULT(kServiceReplyOversize, "service.reply.oversize", kLies, kRequests, CMAPSIM_F(kSize),
    "The service pads the reply to the nth request with zeros to `size` bytes. A reply too long for its ring or for a datagram is lost.")
CMAPSIM_FAULT(kServiceReplyGarbage, "service.reply.garbage", kLies, kRequests, 0,
    "The service sends garbage, generated from the plan's seed, in place of the reply to the nth request.")
CMAPSIM_FAULT(kServiceReplyDrop, "service.reply.drop", kLies, kRequests, 0,
    "The service carries out the nth request and never answers it.")
CMAPSIM_FAULT(kServiceReplyDuplicate, "service.reply.duplicate", kLies, kRequests, 0,
    "The service sends the reply to the nth request twice.")
CMAPSIM_FAULT(kServiceReplyReorder, "service.reply.reorder", kLies, kRequests, 0,
    "The service sends the reply to the nth request before the notifications that the request caused.")
CMAPSIM_FAULT(kServiceEventDelay, "service.event.delay", kDelaysEvents, kEvents, CMAPSIM_F(kDelay),
    "The nth notification, and all after it on its connection, arrive `delay` later.")
CMAPSIM_FAULT(kServiceEventId, "service.event.id", kLies, kEvents, CMAPSIM_F(kNumber),
    "The nth notification says that it is of the kind `number`.")
CMAPSIM_FAULT(kServiceEventSize, "service.event.size", kLies, kEvents, CMAPSIM_F(kSize),
    "The nth notification says that it is `size` bytes long, which it is not.")
CMAPSIM_FAULT(kServiceEventLength, "service.event.length", kLies, kEvents, CMAPSIM_F(kSize),
    "The nth notification says that the new value in it is `size` bytes long.")
CMAPSIM_FAULT(kServiceEventTruncate, "service.event.truncate", kLies, kEvents, CMAPSIM_F(kSize),
    "The service sends only the first `size` bytes of the nth notification.")
CMAPSIM_FAULT(kServiceEventOversize, "service.event.oversize", kLies, kEvents, CMAPSIM_F(kSize),
    "The service pads the nth notification with zeros to `size` bytes. One too long for its ring holds up all later ones; one too long for a datagram is lost.")
CMAPSIM_FAULT(kServiceEventGarbage, "service.event.garbage", kLies, kEvents, 0,
    "The service sends garbage, generated from the plan's seed, in place of the nth notification.")
CMAPSIM_FAULT(kServiceEventDrop, "service.event.drop", kLies, kEvents, 0,
    "The service never sends the nth notification.")
CMAPSIM_FAULT(kServiceEventDuplicate, "service.event.duplicate", kLies, kEvents, 0,
    "The service sends the nth notification twice.")
CMAPSIM_FAULT(kServiceEventReorder, "service.event.reorder", kLies, kEvents, 0,
    "The service sends the nth notification after the next one on its connection, and never if none follows.")
CMAPSIM_FAULT(kServiceRingGarbage, "service.ring.garbage", kLies, kChunks, 0,
    "The nth chunk that the service writes into a ring lacks the mark of a chunk. Sockets have no such mark.")
CMAPSIM_FAULT(kServiceAcceptDelay, "service.accept.delay", kDelays, kConnections, CMAPSIM_F(kDelay),
    "The service answers the nth request for a connection `delay` later.")
CMAPSIM_FAULT(kServiceAcceptRefuse, "service.accept.refuse", kAnswers, kConnections, CMAPSIM_F(kErrno) | CMAPSIM_F(kFor),
    "The service refuses the nth connection: it answers the set-up with `errno` and closes the stream. With `for` it goes on refusing for that long, up to 1,000 times.",
    .swept = {EACCES, EAGAIN, EBADMSG, EINVAL, EMFILE, ENOBUFS, ENOMEM, EPERM, ETIMEDOUT},  // all of libqb's
    .checked = {EACCES, EAGAIN, ENOMEM, EMFILE}, .fair = {EAGAIN, ENOMEM}, .reported = {EACCES, EAGAIN, ENOMEM})
CMAPSIM_FAULT(kServiceConnectionClose, "service.connection.close", kCuts, kRequests, 0,
    "The service closes the connection of the nth request, does not carry the request out, and forgets the connection's trackers and iterators.")
CMAPSIM_FAULT(kServiceProcessKill, "service.process.kill", kKills, kRequests, 0,
    "The service dies (SIGKILL) when the nth request reaches it, before it carries the request out.",
    .weight = 100)
CMAPSIM_FAULT(kServiceProcessRestart, "service.process.restart", kRestarts, kRequests, CMAPSIM_F(kDelay),
    "The service dies when the nth request reaches it, and comes back `delay` later with its initial keys.")
CMAPSIM_FAULT(kServiceProcessStop, "service.process.stop", kStops, kRequests, 0,
    "The service stops (SIGSTOP) when the nth request reaches it, before it carries the request out.",
    .may_be_fair = false /* a client can only wait */)
CMAPSIM_FAULT(kServiceProcessPause, "service.process.pause", kPauses, kRequests, CMAPSIM_F(kDelay),
    "The service stops when the nth request reaches it, and goes on `delay` later.")
CMAPSIM_FAULT(kServiceMulticastRefuse, "service.multicast.refuse", kAnswers, kMulticasts, 0,
    "The nth cpg_mcast_joined of a program returns CS_ERR_TRY_AGAIN, as while the real corosync synchronises.",
    .weight = 100)

// A program's calls of libcmap. These rows stay last, because generators pick from those above.
CMAPSIM_FAULT(kLibcmapError, "libcmap.call.error", kFails, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kError),
    "The nth call of `function` whose key matches `key` returns `error`. It has no effect, and leaves its output arguments untouched.")
CMAPSIM_FAULT(kLibcmapDelay, "libcmap.call.delay", kDelays, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kDelay),
    "The nth call of `function` whose key matches `key` begins `delay` later.")
CMAPSIM_FAULT(kLibcmapSignal, "libcmap.call.signal", kFails, kLibcmapCalls, CMAPSIM_F(kFunction) | CMAPSIM_F(kKey) | CMAPSIM_F(kSignal),
    "The thread that makes the nth call of `function` whose key matches `key` gets `signal` while the call waits, or else as it returns.")

#undef CMAPSIM_F
