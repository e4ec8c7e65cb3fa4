// The datagrams that are under way, in the order in which they arrive. It makes no system call, so
// tests need no process.
//
//   DatagramQueue arrivals(TheNetwork().datagrams, TheNetwork().under_way, TheNetwork().order);
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// A priority queue of datagrams by arrival time, in memory that belongs to the caller. Of those
// that are due at the same instant, the one that was sent first arrives first.
class DatagramQueue {
 public:
  DatagramQueue(std::span<Datagram> scratch, int& count, uint64_t& sent)
      : storage_(scratch), count_(count), sent_(sent) {}

  [[nodiscard]] bool is_full() const { return all().size() == storage_.size(); }
  // kNever: nothing is under way.
  [[nodiscard]] Nanos next_due() const { return count_ == 0 ? kNever : storage_.front().due; }

  void Add(Datagram datagram) {
    datagram.order = ++sent_;
    ++count_;
    all().back() = datagram;
    std::ranges::push_heap(all(), &ArrivesLater);
  }
  [[nodiscard]] Datagram Take() {
    std::ranges::pop_heap(all(), &ArrivesLater);
    return storage_[static_cast<size_t>(--count_)];
  }
  // Removes the datagrams that are bound for the node, and calls `lose` with each.
  void RemoveTo(int node, const auto& lose) {
    size_t kept = 0;
    for (Datagram& datagram : all()) {
      datagram.node == node ? lose(datagram) : void(storage_[kept++] = datagram);
    }
    count_ = static_cast<int>(kept);
    std::ranges::make_heap(all(), &ArrivesLater);
  }

 private:
  static bool ArrivesLater(const Datagram& one, const Datagram& other) {
    return one.due != other.due ? one.due > other.due : one.order > other.order;
  }
  [[nodiscard]] std::span<Datagram> all() const {
    return storage_.first(static_cast<size_t>(count_));
  }

  std::span<Datagram> storage_;
  int& count_;
  uint64_t& sent_;
};

}  // namespace kernel
}  // namespace cmapsim
