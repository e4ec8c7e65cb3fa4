// epoll(7) on the virtual host. It reports ready files in the kernel's order.
//
//   epoll.Control(EPOLL_CTL_ADD, file, &event);
//   if (epoll.Readiness() != 0) count = epoll.Take(events, most);
//
// Items queue in the order in which they became ready. When a level-triggered item is reported, it
// goes to the end of the queue. An edge is whatever the kernel would wake a waiter for
// (VirtualFile::Wake).
#pragma once

#include <sys/epoll.h>

#include <cstdint>
#include <deque>
#include <list>

#include "sim/host/files/virtual_file.h"

namespace cmapsim {
inline namespace host {

class Epoll final : public VirtualFile {
 public:
  static constexpr Kind kKind = Kind::kEpoll;
  static constexpr int kMostNested = 4;  // sets below one set
  Epoll() : VirtualFile(kKind) {}

  // 0, or -errno of epoll_ctl(2).
  int Control(int operation, VirtualFile& file, const epoll_event* event);
  // Reports up to `most` events. Returns their number.
  int Take(epoll_event* out, int most);
  // For a fault: reports all watched files as ready for `events`.
  int ReportAllAsReady(epoll_event* out, int most, uint32_t events) const;

  short Readiness() override;
  void OnCloseOf(const VirtualFile& other) override;
  // The longest chain of sets below this one, or -1 if it is or contains `outer`.
  [[nodiscard]] int DepthUnlessContains(const Epoll& outer) const;

 private:
  struct Item {
    VirtualFile* file;
    epoll_event asked;
    bool queued = false;
    bool disabled = false;   // EPOLLONESHOT, reported
    uint64_t seen_wake = 0;  // the file's last wake when it was queued or reported last

    [[nodiscard]] uint32_t ReadyEvents() const;
    [[nodiscard]] uint64_t LastWake() const;
  };

  void QueueReadyItems();

  std::list<Item> items_;
  std::deque<Item*> queue_;
  // The latest wake of a ready item. A later one also wakes this epoll, for an epoll that watches
  // it.
  uint64_t last_wake_ = 0;
};

}  // namespace host
}  // namespace cmapsim
