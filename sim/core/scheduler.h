// A priority queue of timed entries, the earliest first. Entries of one instant are due in the
// order in which they were scheduled, so a run has only one possible order.
//
//   Scheduler scheduler;
//   scheduler.At(5 * kSecond, kReplyDue, connection);
//   while (auto due = scheduler.PopDue(now_ns)) Carry(*due);        // due->kind, due->a
//   if (auto next_ns = scheduler.NextTime()) now_ns = *next_ns;     // nothing happens before
//
// The caller defines the meaning of kind and a. Entries are plain data in one vector, which
// keeps its memory after Clear(). So a reused scheduler soon allocates no more.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <type_traits>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace core {

class Scheduler {
 public:
  struct Entry {
    Nanos at_ns = 0;
    uint64_t sequence = 0;  // number of the call of At, from 1
    uint32_t kind = 0;
    int64_t a = 0;
  };
  static_assert(std::is_trivially_copyable_v<Entry>);

  void At(Nanos at_ns, uint32_t kind, int64_t a = 0) {
    heap_.push_back({at_ns, ++last_sequence_, kind, a});
    std::push_heap(heap_.begin(), heap_.end(), Later);
  }

  // The instant of the first entry, or nothing if no entry is pending.
  [[nodiscard]] std::optional<Nanos> NextTime() const {
    if (heap_.empty()) return std::nullopt;
    return heap_.front().at_ns;
  }

  // Takes the first entry out if it is due at or before `now_ns`.
  [[nodiscard]] std::optional<Entry> PopDue(Nanos now_ns) {
    if (heap_.empty() || heap_.front().at_ns > now_ns) return std::nullopt;
    std::pop_heap(heap_.begin(), heap_.end(), Later);
    const Entry entry = heap_.back();
    heap_.pop_back();
    return entry;
  }

  [[nodiscard]] bool empty() const { return heap_.empty(); }

  // Returns to the state of a new scheduler, but keeps the memory.
  void Clear() {
    heap_.clear();
    last_sequence_ = 0;
  }

 private:
  // The standard heap functions keep the greatest entry in front. The earliest one must be there,
  // so the order is reversed.
  static bool Later(const Entry& left, const Entry& right) {
    if (left.at_ns != right.at_ns) return left.at_ns > right.at_ns;
    return left.sequence > right.sequence;
  }

  std::vector<Entry> heap_;
  uint64_t last_sequence_ = 0;
};

}  // namespace core
}  // namespace cmapsim
