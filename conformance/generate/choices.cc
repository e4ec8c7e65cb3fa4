#include "conformance/generate/choices.h"

#include <utility>

namespace cmapsim {
inline namespace generate {
namespace {

// Makes the number at `at` smaller by `less`, and removes the later ones from `begin` to `end`.
struct Simplification {
  size_t at;
  uint32_t less;
  size_t begin = 0;
  size_t end = 0;
};

}  // namespace

uint32_t Choices::Below(size_t bound) {
  if (random_) return numbers_.emplace_back(random_->next() % bound);
  const size_t at = numbers_.size();
  return numbers_.emplace_back(at < given_.size() && given_[at] < bound ? given_[at] : 0);
}

uint64_t Choices::Any64() {
  const uint64_t high = Any32();
  return high << 32 | Any32();
}

size_t Choices::Repeat(size_t least, size_t most, const std::function<void()>& item) {
  const size_t list = lists_.size();
  lists_.push_back({numbers_.size(), {}});
  const size_t count = least + Below((most - least) * size_ / rc::kNominalSize + 1);
  lists_[list].edges.reserve(count + 1);
  for (size_t i = 0; i <= count; ++i) {
    lists_[list].edges.push_back(numbers_.size());
    if (i < count) item();
  }
  return count;
}

rc::Seq<Numbers> Choices::Shrinks() const {
  std::vector<Simplification> ways;
  std::vector<bool> is_length(numbers_.size());
  for (const List& list : lists_) {
    is_length[list.extra] = true;
    for (uint32_t items = numbers_[list.extra]; items > 0; items /= 2) {
      for (size_t first = 0; first + items < list.edges.size(); first += items) {
        ways.push_back({list.extra, items, list.edges[first], list.edges[first + items]});
      }
    }
  }
  for (size_t at = 0; at < numbers_.size(); ++at) {
    if (is_length[at]) continue;
    for (uint32_t less = numbers_[at]; less > 0; less /= 2) ways.push_back({at, less});
  }
  const auto simplify = [numbers = numbers_](const Simplification& way) {
    Numbers simpler = numbers;
    simpler[way.at] -= way.less;
    simpler.erase(simpler.begin() + static_cast<ptrdiff_t>(way.begin),
                  simpler.begin() + static_cast<ptrdiff_t>(way.end));
    return simpler;
  };
  return rc::seq::map(rc::seq::fromContainer(std::move(ways)), simplify);
}

}  // namespace generate
}  // namespace cmapsim
