// Finds the ending of a case in a world. There it is known what each thread waits for, and time is
// only spent where nobody can run.
#include <algorithm>
#include <string>

#include "conformance/targets/live/live_case.h"
#include "sim/world/lasting/lasting_world.h"

namespace cmapsim::inline targets {
namespace {

// After the last line the daemon gets so much time of its own, in which it may send what it owes.
// It is longer than the interval of its statistics, and than a slice of libqb's waits.
constexpr Nanos kRound = 2 * kSecond + 100 * kMillisecond;
// A call that wakes now and then in so many rounds, and does not return, is a stall.
constexpr int64_t kRoundsOfAStall = 5;
// So is a client that goes on for so long while the plan has nothing to come: the daemon's own
// changes can call it back for ever.
constexpr Nanos kLongestAlone = 600 * kSecond;
// What remains of a wait when the rest is skipped. The shim sets its timers anew in this time.
constexpr Nanos kLead = 2 * ServiceOrders::kLongestTimer;

}  // namespace

Nanos LiveCase::QuietSince() const {
  return std::max(quiet_since_ns_, state_->begin_ns + shared_->now_ns.load());
}

Nanos LiveCase::TimeUntilRoundEnds() const { return QuietSince() + kRound - MonotonicNow(); }

std::string LiveCase::EndingInWorld() {
  if (std::exchange(seen_trace_size_, shared_->trace_size) != shared_->trace_size) rounds_ = 0;
  if (OthersPending() || state_->wakes_ns != 0) pending_at_ns_ = MonotonicNow();
  if (MonotonicNow() - pending_at_ns_ > kLongestAlone) return "stall";
  if (TimeUntilRoundEnds() > 0) return {};
  if (state_->activity == LiveActivity::kLivelock) return "livelock calls";
  const GroupLook client = LookAtGroup(client_pid_);
  if (client.stopped) return "hang";
  const Nanos wakes_ns = state_->wakes_ns;
  const bool pending = OthersPending() || wakes_ns != 0;
  const bool only_wakes = ++rounds_ >= kRoundsOfAStall;
  if (!pending && client_pid_ > 0 && client.left_ns < 0) return "deadlock";
  if (only_wakes && client.busy) return "hang";
  if (only_wakes && !pending) return "stall";
  // A client that waits in slices until others act sleeps through most of them.
  Nanos left_ns = TimeUntilOthers();
  if (wakes_ns != 0) left_ns = std::min(left_ns, wakes_ns - MonotonicNow());
  if (!only_wakes && client.left_ns >= 0) left_ns = std::min(left_ns, client.left_ns);
  if (left_ns > kLead && left_ns != kNoTime) {
    const Nanos skipped_ns = (left_ns - kLead) / kMillisecond * kMillisecond;
    SkipTime(skipped_ns, daemon_.proc_id());
    stopped_at_ns_ += skipped_ns;
    pending_at_ns_ += skipped_ns;
  }
  quiet_since_ns_ = MonotonicNow();
  return {};
}

}  // namespace cmapsim::targets
