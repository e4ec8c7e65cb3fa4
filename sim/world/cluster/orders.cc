#include "sim/world/cluster/orders.h"

#include <cstdint>
#include <type_traits>
#include <utility>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace world {
namespace {

// Writes fields as words, or reads them: one list of fields serves both.
class Words {
 public:
  Words() = default;
  explicit Words(std::span<const std::string> words) : reads_(true), left_(words) {}

  template <typename... Field>
  void operator()(Field&... fields) {
    (Visit(fields), ...);
  }
  std::vector<std::string> Take() { return std::move(written_); }

 private:
  void Visit(std::string& text) {
    if (!reads_) return written_.push_back(text);
    text = left_.front();
    left_ = left_.subspan(1);
  }
  template <typename Number>
  requires std::is_scalar_v<Number>
  void Visit(Number& number) {
    std::string text = std::to_string(static_cast<int64_t>(number));
    Visit(text);
    number = static_cast<Number>(ParseNumber<int64_t>(text).value_or(0));
  }
  template <typename Element>
  void Visit(std::vector<Element>& list) {
    size_t size = list.size();
    Visit(size);
    list.resize(size);
    for (Element& element : list) Visit(element);
  }
  void Visit(PlannedKey& key) { (*this)(key.key, key.value); }
  void Visit(PlannedNode& node) { (*this)(node.programs, node.later, node.build, node.member); }
  void Visit(ClusterStep& step) {
    (*this)(step.verb, step.after, step.when, step.at, step.nth, step.wait, step.nodes, step.others,
            step.parts, step.one_way, step.ring, step.value, step.size, step.build, step.text,
            step.prints, step.status);
  }
  void Visit(Orders& orders) {
    ClusterPlan& plan = orders.plan;
    (*this)(plan.nodes, plan.rings, plan.latency, plan.jitter, plan.loss, plan.turns, plan.talk,
            plan.keys, plan.programs, plan.oracles, plan.once, plan.steps, plan.until);
    (*this)(orders.timing.token, orders.timing.detect, orders.timing.patience,
            orders.simulates_users);
    (*this)(orders.daemons[0], orders.daemons[1], orders.libraries[0], orders.libraries[1]);
  }

  bool reads_ = false;
  std::span<const std::string> left_;
  std::vector<std::string> written_;
};

}  // namespace

std::vector<std::string> EncodeOrders(Orders orders) {
  Words words;
  words(orders);
  return words.Take();
}

Orders DecodeOrders(std::span<const std::string> words) {
  Orders orders;
  Words reader(words);
  reader(orders);
  return orders;
}

}  // namespace world
}  // namespace cmapsim
