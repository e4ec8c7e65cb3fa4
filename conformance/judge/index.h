// Typed indices: a Table<Event> accepts only an Index<Event>, not a number or another index.
//
//   Table<Event> events;
//   const Index<Event> first = events.Add({.due_ns = 5});
//   events[first].due_ns == 5
//   Index<Event> last;              // empty until it is assigned
//   if (!last || last < first) ...  // rows keep the order in which they were added
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace judge {

template <typename T>
class Index {
 public:
  constexpr Index() = default;
  constexpr explicit Index(size_t number) : number_(static_cast<int32_t>(number)) {}

  constexpr explicit operator bool() const { return number_ >= 0; }
  [[nodiscard]] constexpr size_t number() const { return static_cast<size_t>(number_); }
  [[nodiscard]] constexpr Index Next() const { return Index(number() + 1); }
  // An empty index is less than all others.
  constexpr auto operator<=>(const Index&) const = default;

 private:
  int32_t number_ = -1;
};

// A vector that only grows, and whose rows are addressed by Index<T>.
template <typename T>
class Table {
 public:
  void Reserve(size_t size) { rows_.reserve(size); }
  Index<T> Add(T row) {
    rows_.push_back(std::move(row));
    return Index<T>(rows_.size() - 1);
  }
  T& operator[](Index<T> index) { return rows_[index.number()]; }
  const T& operator[](Index<T> index) const { return rows_[index.number()]; }

  // Returns the index that the next row will get. It is greater than those of all rows so far.
  [[nodiscard]] Index<T> next() const { return Index<T>(rows_.size()); }
  // Returns the index of a row of this table.
  [[nodiscard]] Index<T> Of(const T& row) const {
    return Index<T>(static_cast<size_t>(&row - rows_.data()));
  }
  // Returns the last row that `fits`, or an empty index.
  template <typename Fits>
  [[nodiscard]] Index<T> Last(Fits fits) const {
    size_t i = rows_.size();
    while (i > 0 && !fits(rows_[i - 1])) --i;
    return i == 0 ? Index<T>() : Index<T>(i - 1);
  }
  // Returns the rows from `first` on. `first` may be next().
  [[nodiscard]] std::span<const T> From(Index<T> first) const {
    return std::span(rows_).subspan(first.number());
  }

  [[nodiscard]] size_t size() const { return rows_.size(); }
  [[nodiscard]] bool empty() const { return rows_.empty(); }
  auto begin() { return rows_.begin(); }
  auto end() { return rows_.end(); }
  [[nodiscard]] auto begin() const { return rows_.begin(); }
  [[nodiscard]] auto end() const { return rows_.end(); }
  T& back() { return rows_.back(); }

 private:
  std::vector<T> rows_;
};

}  // namespace judge
}  // namespace cmapsim
