// A generic shrinker for plans, trials of programs, and plans of clusters. It tries changes of a
// value, and keeps each one after which the finding still shows.
//
//   Shrinker<Plan> shrinker(plan, &Crashes, &IsLate);
//   shrinker.Remove([](Plan& p) { return &p.steps; });
//   shrinker.SetFirst([](Plan& p) { return &p.seed; }, {0, 1});
//   shrinker.best();
//
// The caller chooses the changes and their order, because a run of a cluster takes a thousand times
// as long as one of a plan.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <type_traits>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace search {

template <typename T>
class Shrinker {
 public:
  // `shows` runs a value; it must hold for `first`. Nothing runs once `is_spent` holds. `tidy` gets
  // each changed value before it runs, and returns false if it is not worth a run.
  Shrinker(T first, std::function<bool(const T&)> shows, std::function<bool()> is_spent,
           std::function<bool(T&)> tidy = {})
      : best_(std::move(first)),
        tidy_(std::move(tidy)),
        shows_(std::move(shows)),
        is_spent_(std::move(is_spent)) {}

  // Returns whether the change is kept.
  bool Try(const std::function<void(T&)>& change) {
    if (IsSpent()) return false;
    T changed = best_;
    change(changed);
    if ((tidy_ && !tidy_(changed)) || changed == best_ || IsSpent()) return false;
    ++tried_;
    if (!shows_(changed)) return false;
    ++accepted_;
    best_ = std::move(changed);
    return true;
  }

  // Removes elements of a list: all, then halves, quarters, and so on down to single ones, but
  // never more than `most` at once. `list_of` points into a value; null: it has no such list.
  template <typename ListOf>
  void Remove(const ListOf& list_of, size_t most = SIZE_MAX) {
    const auto size = [&] {
      const auto* list = list_of(best_);
      return list == nullptr ? 0 : list->size();
    };
    for (size_t chunk = std::min(size(), most); chunk > 0; chunk /= 2) {
      for (size_t begin = 0; begin < size() && !IsSpent();) {
        const auto end = static_cast<ptrdiff_t>(std::min(begin + chunk, size()));
        const bool gone = Try([&](T& value) {
          auto& list = *list_of(value);
          list.erase(list.begin() + static_cast<ptrdiff_t>(begin), list.begin() + end);
        });
        if (!gone) begin += chunk;
      }
    }
  }

  // Sets a field to the first of these values with which the finding still shows.
  template <typename FieldOf>
  void SetFirst(
      const FieldOf& field_of,
      const std::vector<std::remove_pointer_t<std::invoke_result_t<FieldOf, T&>>>& values) {
    for (const auto& simpler : values) {
      if (Try([&](T& value) { *field_of(value) = simpler; })) return;
    }
  }

  // Repeats the changes until none of them helps. Returns false if it had to stop before that.
  bool Repeat(const std::function<void()>& changes) {
    for (int64_t before = -1; before != accepted_ && !was_spent_;) {
      before = accepted_;
      changes();
    }
    return !was_spent_;
  }

  [[nodiscard]] bool IsSpent() {
    if (!was_spent_) was_spent_ = is_spent_();
    return was_spent_;
  }
  [[nodiscard]] const T& best() const { return best_; }
  [[nodiscard]] int64_t tried() const { return tried_; }
  [[nodiscard]] int64_t accepted() const { return accepted_; }

 protected:
  T best_;
  std::function<bool(T&)> tidy_;

 private:
  std::function<bool(const T&)> shows_;
  std::function<bool()> is_spent_;
  int64_t tried_ = 0;
  int64_t accepted_ = 0;
  bool was_spent_ = false;
};

}  // namespace search
}  // namespace cmapsim
