#include "testing/fuzz/findings/child_waits.h"

#include <algorithm>
#include <string_view>

#include "sim/host/idle/process_calls.h"
#include "testing/fuzz/findings/deadlocks.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A program that checks for its child in a loop does not sleep longer than this.
constexpr Nanos kLongestSleep = 5 * kSecond;

bool HasUnreadEvent(VirtualHost& host) {
  bool has = false;
  host.descriptors().ForEach([&has](int /*fd*/, VirtualFile& file) {
    if (file.As<ServiceStream>() != nullptr || file.As<ServiceDatagrams>() != nullptr)
      has = has || file.BytesToRead() > 0;
  });
  return has;
}

bool MayGetEvents() {
  return !HandlesOfInput().StillOpen(HandleKind::kTracker).empty() ||
         !std::ranges::all_of(ServiceConnections(), &ServiceConnection::is_finalized);
}

}  // namespace

bool SeemsToAwaitChild(VirtualHost& host) {
  if (MayAwaitPostOfChild(host)) return true;
  const TaskWait* const wait = WaitAfterFork(host);
  if (wait == nullptr) return false;
  const bool is_alone =
      std::ranges::count_if(host.tasks().all(), [](auto& task) { return !task->finished; }) == 1;
  const bool has_own_pipe = CanChildWrite(host, /*only_child=*/true);
  // It reads a pipe, a socket pair or an eventfd. Another thread may write to that too.
  if (wait->ended_by == EndedBy::kProgramOrFork) return has_own_pipe || is_alone;
  const bool is_timed = wait->deadline_ns != kForever;
  const bool has_stopped = HasNoCallSinceFork();
  if (const std::string_view call = wait->what; call == "poll" || call == "epoll_wait") {
    // A main loop leaves no event of a service unread.
    if (MayGetEvents()) return HasUnreadEvent(host) && (has_stopped || (has_own_pipe && !is_timed));
    if (has_own_pipe) return has_stopped || !is_timed;
    return is_alone && has_stopped && CanChildWrite(host, /*only_child=*/false);
  }
  return is_alone && has_stopped && (!is_timed || wait->deadline_ns <= host.Now() + kLongestSleep);
}

}  // namespace fuzz
}  // namespace cmapsim
