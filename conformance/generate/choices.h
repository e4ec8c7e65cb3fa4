// The numbers that decide a case. A property generates them one by one while it writes its plan.
//
//   Choices generated(rc::Random(seed), size);
//   generated.Repeat(1, 20, [&] { Use(generated.Below(5), "x"); });   // 1 to 20 numbers below 5
//   for (const Numbers& smaller : generated.Shrinks()) {
//     Choices again(smaller, size);                            // the same code reads these now
//   }
//
// Shrinking makes numbers smaller, so 0 must mean the simplest choice.
//
// Never choose in two arguments of one call, or on both sides of an operator such as +. Compilers
// evaluate them in different orders, and a seed must give the same plan with each compiler.
#pragma once

#include <rapidcheck.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <vector>

namespace cmapsim {
inline namespace generate {

using Numbers = std::vector<uint32_t>;

// The source of a case's choices: it generates or replays numbers, and records them for shrinking.
class Choices {
 public:
  // Generates random numbers. `size` is RapidCheck's size: lists grow with it.
  Choices(const rc::Random& random, int size) : random_(random), size_(size) {}
  // Reads these numbers. One that is missing or beyond its bound counts as 0.
  explicit Choices(Numbers given = {}, int size = 0) : given_(std::move(given)), size_(size) {}

  // Each number below the bound is as likely as the others.
  uint32_t Below(size_t bound);
  // The simplest choice is false.
  bool OneIn(uint32_t chance) { return Below(chance) == chance - 1; }
  int32_t Between(int32_t least, int32_t most) {
    return least + static_cast<int32_t>(Below(most - least + 1));
  }
  // Generates `most` itself. Only shrinking makes it smaller.
  uint32_t AtMost(uint32_t most) { return random_ ? numbers_.emplace_back(most) : Below(most + 1); }
  uint32_t Any32() { return Below(UINT32_MAX); }
  uint64_t Any64();

  // The simplest choice is the first.
  template <typename Range>
  const auto& Pick(const Range& from) {
    return from[Below(std::size(from))];
  }
  template <typename T>
  T Pick(std::initializer_list<T> from) {
    return from.begin()[Below(from.size())];
  }

  // Generates a list: calls `item` several times, and returns how often. That is `least` with size
  // 0, up to `most` with RapidCheck's nominal size, and more with larger sizes.
  size_t Repeat(size_t least, size_t most, const std::function<void()>& item);

  // The numbers that were chosen so far.
  [[nodiscard]] const Numbers& numbers() const { return numbers_; }
  // Returns simpler numbers. First each list loses all items that it can, then halves, quarters and
  // so on down to single items. Then one number moves towards 0. The sum of the numbers is always
  // smaller, so shrinking ends.
  [[nodiscard]] rc::Seq<Numbers> Shrinks() const;

 private:
  // Places in `numbers_`.
  struct List {
    size_t extra;               // of the number that says how many items it has beyond the least
    std::vector<size_t> edges;  // where each item begins, and where the last one ends
  };

  std::optional<rc::Random> random_;
  Numbers given_;
  int size_;
  Numbers numbers_;
  std::vector<List> lists_;
};

}  // namespace generate
}  // namespace cmapsim
