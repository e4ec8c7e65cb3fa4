// Handles as libqb's qb_hdb makes them: the slot in the lower 32 bits, a check number in the upper
// ones.
//
//   HandleTable<TrackerId> handles;
//   uint64_t handle = handles.Create(tracker, checks);
//   if (TrackerId* tracker = handles.Get(handle)) { ...; handles.Destroy(handle); }
//
// As in libqb 2.0.6, a new handle takes the lowest empty slot, and a handle whose upper half is
// 0xffffffff matches any value in its slot. libqb generates each check number at random; here it
// comes from a fixed sequence.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "sim/core/invariant.h"

namespace cmapsim::cmap {

// Generates the check numbers of handles: 31 bits, never 0, repeating only after 2^31 - 1 numbers.
class CheckSequence {
 public:
  [[nodiscard]] uint32_t Next() {
    count_ = count_ % 0x7fffffff + 1;
    return count_ * 0x1E3779B1U & 0x7fffffff;
  }

 private:
  uint32_t count_ = 0;
};

template <typename T>
class HandleTable {
 public:
  // Removes all handles and keeps the memory.
  void Clear() {
    slots_.clear();
    empty_.clear();
  }

  [[nodiscard]] uint64_t Create(T value, CheckSequence& checks) {
    size_t index = slots_.size();
    if (empty_.empty()) {
      slots_.emplace_back();
    } else {
      std::pop_heap(empty_.begin(), empty_.end(), std::greater<>());
      index = empty_.back();
      empty_.pop_back();
    }
    slots_[index] = Slot{State::kActive, 1, checks.Next(), value};
    return uint64_t{slots_[index].check} << 32 | index;
  }

  // The value of the handle, or null for a bad handle.
  [[nodiscard]] T* Get(uint64_t handle) {
    Slot* const slot = Find(handle);
    return slot != nullptr ? &slot->value : nullptr;
  }

  // Requires a handle for which Get returns a value.
  void Destroy(uint64_t handle) {
    CheckInvariant(Find(handle) != nullptr, "the service released an unknown handle");
    Slot& slot = *Find(handle);
    CheckInvariant(slot.references > 0, "the service released a handle too many times");
    --slot.references;
    if (slot.references == 0) {
      slot = Slot{};
      empty_.push_back(static_cast<uint32_t>(handle));
      std::push_heap(empty_.begin(), empty_.end(), std::greater<>());
    } else {
      slot.state = State::kLeaked;
    }
  }

  // Calls `f` with the value of every handle, in the order of slots.
  template <typename F>
  void ForEach(F f) const {
    for (const Slot& slot : slots_) {
      if (slot.state == State::kActive) f(slot.value);
    }
  }

  // Whether there is any handle. To find out, corosync 3.1.7 takes a reference to each handle and
  // never gives it back. So the slots of these handles are never used again.
  [[nodiscard]] bool AnyAndLeak() {
    bool any = false;
    for (Slot& slot : slots_) {
      if (slot.state != State::kActive) continue;
      ++slot.references;
      any = true;
    }
    return any;
  }

 private:
  enum class State : uint8_t { kEmpty, kActive, kLeaked };
  struct Slot {
    State state = State::kEmpty;
    int32_t references = 0;
    uint32_t check = 0;
    T value{};
  };

  [[nodiscard]] Slot* Find(uint64_t handle) {
    const auto index = static_cast<uint32_t>(handle);
    const auto check = static_cast<uint32_t>(handle >> 32);
    if (index >= slots_.size()) return nullptr;
    Slot& slot = slots_[index];
    if (slot.state != State::kActive) return nullptr;
    return check == 0xffffffff || check == slot.check ? &slot : nullptr;
  }

  std::vector<Slot> slots_;
  std::vector<uint32_t> empty_;  // a heap of the empty slots, with the lowest on top
};

}  // namespace cmapsim::cmap
