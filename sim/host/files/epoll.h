// epoll(7) on the virtual host. It reports ready files in the kernel's order.
//
//   auto epoll = std::make_unique<Epoll>(descriptors, tasks);
//   epoll->Add(fd, {EPOLLIN | EPOLLET, {.fd = fd}});
//   if (epoll->Ready(task)) count = epoll->Take(task, events, max);
//
// An epoll watches a descriptor's number together with the file behind it (epoll(7), Q1). It
// forgets the pair when the file's last number is closed. Items queue in the order in which they
// became ready. When a level-triggered item is reported, it goes to the end of the queue. An edge
// is whatever the kernel would wake a waiter for (Descriptors::Wake). Real descriptors are in a
// real epoll of the kernel, so that their edges are right too. The virtual host checks that epoll
// and never waits for it.
#pragma once

#include <poll.h>
#include <sys/epoll.h>

#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "sim/host/files/virtual_file.h"

namespace cmapsim::inline host {

class Descriptors;
class Tasks;

class Epoll final : public VirtualFile, public FileWatcher {
 public:
  Epoll(Descriptors& descriptors, Tasks& tasks);
  ~Epoll() override;

  // 0, or -errno of epoll_ctl(2).
  int Control(int operation, int fd, const struct epoll_event* event);
  // Reports up to `most` events. Returns their number.
  int Take(const ClientThread& asker, struct epoll_event* out, int most);
  // For a fault: reports all watched files as ready for `events`.
  int Pretend(struct epoll_event* out, int most, uint32_t events) const;
  [[nodiscard]] bool Ready(const ClientThread& asker);
  // Call this when watched files have become the kernel's, under the same numbers.
  void FollowToKernel();
  // Appends what the kernel watches, for ProgramOutside: its own epoll, and the descriptors in it.
  void AppendReal(std::vector<struct pollfd>& watched, std::vector<int>& behind) const;

  short Readiness(const ClientThread& asker) override;
  int BytesToRead() override { return -EINVAL; }
  void FileEnds(const Descriptor& d) override;

 private:
  struct Item {
    int fd;
    Descriptor* file;  // null: a real descriptor, which the kernel watches
    uint32_t events;
    epoll_data_t data;
    bool queued = false;
    bool disabled = false;     // EPOLLONESHOT, reported
    uint64_t seen_wake = 0;    // the file's last wake when it was queued or reported last
    uint32_t real_events = 0;  // events that the kernel has reported
  };

  [[nodiscard]] Item* Find(int fd, const Descriptor* file);
  int ControlReal(int operation, int fd, const struct epoll_event* event);
  [[nodiscard]] uint32_t ReadyEvents(const Item& item, const ClientThread& asker) const;
  void Collect(const ClientThread& asker);
  void CollectReal();
  void Forget(Item& item);
  // Whether this epoll watches `other`, directly or through other epolls. Also true if they nest
  // deeper than the kernel allows.
  [[nodiscard]] bool Reaches(const Epoll& other, int depth) const;

  Descriptors& client_;  // what client code has open
  Tasks& tasks_;
  std::vector<std::unique_ptr<Item>> items_;
  std::deque<Item*> queue_;
  int real_ = -1;  // the kernel's epoll, made when it is needed
};

}  // namespace cmapsim::host
