#include "sim/host/files/epoll.h"

#include <algorithm>
#include <cerrno>

namespace cmapsim {
inline namespace host {
namespace {

constexpr uint32_t kAlways = EPOLLERR | EPOLLHUP;
constexpr uint32_t kConditions = EPOLLIN | EPOLLPRI | EPOLLOUT | EPOLLRDNORM | EPOLLRDBAND |
                                 EPOLLWRNORM | EPOLLWRBAND | EPOLLMSG | EPOLLRDHUP | kAlways;

}  // namespace

uint32_t Epoll::Item::ReadyEvents() const {
  const auto ready = static_cast<uint16_t>(disabled ? 0 : file->AllReadiness());
  return ready & ((asked.events & kConditions) | kAlways);
}

// The latest wake of the file for the events that were asked for. The 1 is added so that a file
// that was never woken still differs from the initial seen_wake of 0.
uint64_t Epoll::Item::LastWake() const {
  const bool in = (asked.events & (EPOLLIN | EPOLLRDNORM | EPOLLRDHUP)) != 0;
  const bool out = (asked.events & (EPOLLOUT | EPOLLWRNORM)) != 0;
  return std::max(in ? file->woke_in : 0, out ? file->woke_out : 0) + 1;
}

int Epoll::Control(int operation, VirtualFile& file, const epoll_event* event) {
  if (operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return -EINVAL;
  if (operation != EPOLL_CTL_DEL && event == nullptr) return -EFAULT;
  if (auto* const inner = file.As<Epoll>()) {
    if (inner == this) return -EINVAL;
    const int depth = operation == EPOLL_CTL_ADD ? inner->DepthUnlessContains(*this) : 0;
    if (depth < 0 || depth >= kMostNested) return -ELOOP;
  }
  QueueReadyItems();  // files that are already ready are queued before this one
  const auto item = std::ranges::find(items_, &file, &Item::file);
  if (operation == EPOLL_CTL_ADD && item != items_.end()) return -EEXIST;
  if (operation != EPOLL_CTL_ADD && item == items_.end()) return -ENOENT;
  file.watched = true;
  if (operation == EPOLL_CTL_ADD) items_.push_back({&file, *event});
  // A modified item starts afresh, so a file that is ready counts as a new edge.
  if (operation == EPOLL_CTL_MOD) *item = {&file, *event, item->queued};
  if (operation == EPOLL_CTL_DEL) OnCloseOf(file);
  QueueReadyItems();
  return 0;
}

int Epoll::DepthUnlessContains(const Epoll& outer) const {
  if (this == &outer) return -1;
  int depth = 0;
  for (const Item& item : items_) {
    const auto* const inner = item.file->As<Epoll>();
    if (inner == nullptr) continue;
    const int below = inner->DepthUnlessContains(outer);
    if (below < 0) return -1;
    depth = std::max(depth, below + 1);
  }
  return depth;
}

void Epoll::OnCloseOf(const VirtualFile& other) {
  std::erase_if(queue_, [&](const Item* item) { return item->file == &other; });
  std::erase_if(items_, [&](const Item& item) { return item.file == &other; });
}

// Queues the files that have become ready since the last call, in the order in which they did.
void Epoll::QueueReadyItems() {
  const auto before = std::ssize(queue_);
  for (Item& item : items_) {
    // Call ReadyEvents before LastWake, because it updates LastWake of a signalfd or an epoll.
    if (item.ReadyEvents() == 0) continue;
    if (item.LastWake() > last_wake_) {
      last_wake_ = item.LastWake();
      Wake(POLLIN);
    }
    const bool seen = (item.asked.events & EPOLLET) != 0 && item.seen_wake == item.LastWake();
    if (item.queued || seen) continue;
    item.seen_wake = item.LastWake();
    item.queued = true;
    queue_.push_back(&item);
  }
  if (std::ssize(queue_) == before) return;
  std::ranges::stable_sort(queue_.begin() + before, queue_.end(), {}, &Item::seen_wake);
  Wake(POLLIN);
}

short Epoll::Readiness() {
  QueueReadyItems();
  return std::ranges::any_of(queue_, &Item::ReadyEvents) ? POLLIN : short{0};
}

int Epoll::Take(epoll_event* out, int most) {
  QueueReadyItems();
  int count = 0;
  for (size_t left = queue_.size(); left > 0 && count < most; --left) {
    Item& item = *queue_.front();
    queue_.pop_front();
    const uint32_t events = item.ReadyEvents();
    item.queued = events != 0 && (item.asked.events & (EPOLLONESHOT | EPOLLET)) == 0;
    if (events == 0) continue;
    out[count++] = {events, item.asked.data};
    item.seen_wake = item.LastWake();
    item.disabled = (item.asked.events & EPOLLONESHOT) != 0;
    if (item.queued) queue_.push_back(&item);
  }
  return count;
}

int Epoll::ReportAllAsReady(epoll_event* out, int most, uint32_t events) const {
  int count = 0;
  for (const Item& item : items_) {
    if (count < most && (events & kConditions) != 0)
      out[count++] = {events & kConditions, item.asked.data};
  }
  return count;
}

}  // namespace host
}  // namespace cmapsim
