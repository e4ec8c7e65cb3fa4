// Which threads wait, until when, and on which node. With it a switch or a wake looks at a few
// threads of a large world, and not at all of them.
//
//   index.Add(7, deadline);
//   index.FindNotWaiting(0, top, can_run);   // does not ask about 7
//
// It only says whom to leave out: the caller still asks each Thread that it is given. So only the
// scheduler keeps it, and all zeros leave out nobody.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

// Bit sets of the waiting threads, with their deadlines. Callbacks get threads in the order of
// their indices. `top`: threads from there on were never used.
class WaitIndex {
 public:
  // The thread cannot run before the deadline, unless it is removed.
  void Add(int thread, Nanos deadline) {
    Group& group = GroupOf(thread);
    group.waiting |= BitOf(thread);
    group.deadlines[static_cast<size_t>(thread % kInGroup)] = deadline;
    group.earliest = std::min(group.earliest, deadline);
  }
  void Remove(int thread) { GroupOf(thread).waiting &= ~BitOf(thread); }
  // The thread waits for data or space on this node.
  void NoteNode(int thread, int node) {
    GroupOf(thread).of_node[static_cast<size_t>(node)] |= BitOf(thread);
  }
  void NoteFutex(int thread, bool waits) {
    uint32_t& at_futex = GroupOf(thread).at_futex;
    at_futex = waits ? at_futex | BitOf(thread) : at_futex & ~BitOf(thread);
  }

  // The first thread from `begin` on that does not wait and for which `holds` is true, or -1.
  template <typename Predicate>
  [[nodiscard]] int FindNotWaiting(int begin, int top, Predicate holds) const {
    for (int first = begin - begin % kInGroup; first < top; first += kInGroup) {
      const uint32_t from_begin = first < begin ? ~(BitOf(begin) - 1) : ~0U;
      uint32_t bits = ~GroupOf(first).waiting & from_begin & UsedIn(first, top);
      for (; bits != 0; bits &= bits - 1) {
        if (const int thread = first + std::countr_zero(bits); holds(thread)) return thread;
      }
    }
    return -1;
  }
  template <typename Visit>
  void ForEachOnNode(int node, int top, Visit visit) const {
    for (int first = 0; first < top; first += kInGroup) {
      const Group& group = GroupOf(first);
      VisitBits(first, group.waiting & group.of_node[static_cast<size_t>(node)], visit);
    }
  }
  template <typename Visit>
  void ForEachAtFutex(int top, Visit visit) const {
    for (int first = 0; first < top; first += kInGroup) {
      VisitBits(first, GroupOf(first).at_futex, visit);
    }
  }
  // Visits the threads that may run before `instant`. `visit` may lower `instant` meanwhile.
  template <typename Visit>
  void ForEachDueBefore(const Nanos& instant, int top, Visit visit) {
    for (int first = 0; first < top; first += kInGroup) {
      Group& group = GroupOf(first);
      uint32_t bits = ~group.waiting & UsedIn(first, top);
      if (group.earliest < instant) bits |= WaitingBefore(instant, group);
      VisitBits(first, bits, [&](int thread) {
        const bool waits = (group.waiting & BitOf(thread)) != 0;
        const Nanos deadline = group.deadlines[static_cast<size_t>(thread % kInGroup)];
        if (!waits || deadline < instant) visit(thread);
      });
    }
  }

 private:
  static constexpr int kInGroup = 32;
  // Each uint32_t is a set, with one bit for each thread of the group.
  struct Group {
    uint32_t waiting;
    uint32_t at_futex;
    Nanos earliest;  // no deadline of those that wait is before it
    std::array<Nanos, kInGroup> deadlines;
    std::array<uint32_t, kMostNodes + 1> of_node;  // threads that have ever waited on that node
  };

  [[nodiscard]] static uint32_t BitOf(int thread) { return 1U << thread % kInGroup; }
  [[nodiscard]] static uint32_t UsedIn(int first, int top) {
    return top - first >= kInGroup ? ~0U : BitOf(top) - 1;
  }
  template <typename Visit>
  static void VisitBits(int first, uint32_t bits, Visit visit) {
    for (; bits != 0; bits &= bits - 1) visit(first + std::countr_zero(bits));
  }
  // The waiting threads with a deadline before `instant`. Also recomputes `earliest`.
  static uint32_t WaitingBefore(Nanos instant, Group& group) {
    uint32_t bits = 0;
    group.earliest = INT64_MAX;
    VisitBits(0, group.waiting, [&](int thread) {
      const Nanos deadline = group.deadlines[static_cast<size_t>(thread)];
      group.earliest = std::min(group.earliest, deadline);
      if (deadline < instant) bits |= BitOf(thread);
    });
    return bits;
  }
  [[nodiscard]] Group& GroupOf(int thread) {
    return groups_[static_cast<size_t>(thread / kInGroup)];
  }
  [[nodiscard]] const Group& GroupOf(int thread) const {
    return groups_[static_cast<size_t>(thread / kInGroup)];
  }

  std::array<Group, kMostThreads / kInGroup> groups_;
};

}  // namespace kernel
}  // namespace cmapsim
