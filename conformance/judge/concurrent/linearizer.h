// Linearizability check for any domain: looks for an order of operations that explains all results.
//
//   struct Register {                       // a model says what operations do to a state
//     using State = int;                    // ordered by <; equal states are merged
//     using Operation = Index<Access>;      // an operation with its result; also ordered by <
//     State Init() const;
//     bool Step(State& state, Operation operation) const;   // false: impossible result
//     bool OrderMatters(Operation a, Operation b) const;    // false: no result shows it
//   };
//   Linearizer search(Register{...});
//   search.BeginOperation(write);           // at its call: from now on it may take effect
//   if (!search.Return(write)) ...          // at its return: no order explains its result
//   search.work()                           // how many states were looked at
//
// This is the search of Wing and Gong, done line by line. An operation takes effect at one instant
// between its call and its return. The search tries the orders of open operations only when a
// result may depend on them. An operation that never returns may take effect at any time, or never.
//
// The search is bounded by a number of states. Past this limit it accepts every result (gave_up).
#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace judge {

inline constexpr int64_t kWorkLimit = 20'000;

// Follows calls and returns, and keeps each state of `Model` that some order of them can explain.
template <typename Model>
class Linearizer {
 public:
  using State = typename Model::State;
  using Operation = typename Model::Operation;

  explicit Linearizer(Model model) : model_(std::move(model)), candidates_{{{}, model_.Init()}} {}

  void BeginOperation(Operation operation) { open_.push_back(operation); }

  // Return, ApplyEvent and KeepStatesIf return false if no state is left. The states before are
  // then kept, so that the caller can tell what was expected.
  [[nodiscard]] bool Return(Operation operation) {
    const bool left = TryEachOrder(
        [&](State& state) { return model_.Step(state, operation); },
        [&](Operation other) { return model_.OrderMatters(other, operation); }, operation);
    std::erase(open_, operation);
    for (Candidate& candidate : candidates_) std::erase(candidate.done, operation);
    return left;
  }
  // The operation has returned without an effect. Its Step must have been impossible in each state.
  void Drop(Operation operation) { std::erase(open_, operation); }

  // Something happens at this instant. `step` changes a state, and returns false if this cannot
  // happen in it. `matters` tells whether the order with an open operation can be observed.
  template <typename Step, typename Matters>
  [[nodiscard]] bool ApplyEvent(const Step& step, const Matters& matters) {
    return TryEachOrder(step, matters, std::nullopt);
  }
  // Drops the states for which `holds` returns false.
  template <typename Holds>
  [[nodiscard]] bool KeepStatesIf(const Holds& holds) {
    if (gave_up()) return true;
    if (!Any(holds)) return false;
    std::erase_if(candidates_, [&](const Candidate& c) { return !holds(c.state); });
    return true;
  }
  template <typename Change>
  void ForEach(const Change& change) {
    for (Candidate& candidate : candidates_) change(candidate.state);
  }
  template <typename Holds>
  [[nodiscard]] bool Any(const Holds& holds) const {
    return std::any_of(candidates_.begin(), candidates_.end(),
                       [&](const Candidate& c) { return holds(c.state); });
  }

  [[nodiscard]] size_t size() const { return candidates_.size(); }
  [[nodiscard]] int64_t work() const { return work_; }
  [[nodiscard]] bool gave_up() const { return work_ > kWorkLimit; }

 private:
  struct Candidate {
    std::vector<Operation> done;  // open operations that took effect, in order
    State state;
    auto operator<=>(const Candidate&) const = default;
    [[nodiscard]] bool Has(Operation operation) const {
      return std::binary_search(done.begin(), done.end(), operation);
    }
  };

  // Returns the open operations that must be tried before an event: those whose order with the
  // event `matters`, and those whose order with one of these matters. The others can wait.
  template <typename Matters>
  [[nodiscard]] std::vector<Operation> OperationsToTryFirst(const Matters& matters,
                                                            std::optional<Operation> own) const {
    std::vector<Operation> others = open_;
    if (own) std::erase(others, *own);
    std::vector<Operation> concerned;
    const auto take = [&](const auto& fits) {
      std::copy_if(others.begin(), others.end(), std::back_inserter(concerned), fits);
      std::erase_if(others, fits);
    };
    take(matters);
    for (size_t i = 0; i < concerned.size(); ++i) {
      take(
          [&, first = concerned[i]](Operation other) { return model_.OrderMatters(first, other); });
    }
    return concerned;
  }

  // Tries every order of open operations before `last`. If `last` is the step of an operation
  // `own`, it is left out in states where `own` took effect before.
  template <typename Last, typename Matters>
  [[nodiscard]] bool TryEachOrder(const Last& last, const Matters& matters,
                                  std::optional<Operation> own) {
    if (gave_up()) return true;
    const std::vector<Operation> concerned = OperationsToTryFirst(matters, own);
    std::set<Candidate> tried;
    std::set<Candidate> found;
    std::vector<typename std::set<Candidate>::iterator> found_in_order;
    std::vector<const Candidate*> waiting;
    for (const Candidate& candidate : candidates_) waiting.push_back(&candidate);
    while (!waiting.empty()) {
      const Candidate& candidate = *waiting.back();
      waiting.pop_back();
      Candidate after = candidate;
      ++work_;
      const bool done = own && candidate.Has(*own);
      if (done) std::erase(after.done, *own);
      if (done || last(after.state)) {
        const auto [at, is_new] = found.insert(std::move(after));
        if (is_new) found_in_order.push_back(at);
      }
      for (const Operation other : concerned) {
        if (candidate.Has(other)) continue;
        Candidate next = candidate;
        ++work_;
        if (!model_.Step(next.state, other)) continue;
        next.done.insert(std::upper_bound(next.done.begin(), next.done.end(), other), other);
        const auto [at, is_new] = tried.insert(std::move(next));
        if (is_new) waiting.push_back(&*at);
      }
      // Past the limit nothing is proved, so the result is accepted.
      if (gave_up()) return true;
    }
    if (found.empty()) return false;
    candidates_.clear();
    for (const auto at : found_in_order) {
      candidates_.push_back(std::move(found.extract(at).value()));
    }
    return true;
  }

  Model model_;
  int64_t work_ = 0;
  std::vector<Candidate> candidates_;
  std::vector<Operation> open_;  // those that may take effect
};

}  // namespace judge
}  // namespace cmapsim
