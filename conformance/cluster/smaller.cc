#include <algorithm>
#include <bit>
#include <string>
#include <utility>

#include "conformance/cluster/variations.h"
#include "sim/core/text.h"

namespace cmapsim::inline cluster {
namespace {

// The steps behind them keep their times, as far as these are known.
ClusterPlan WithoutSteps(ClusterPlan plan, size_t first, size_t count) {
  const auto begin = plan.steps.begin() + static_cast<ptrdiff_t>(first);
  const auto end = begin + static_cast<ptrdiff_t>(count);
  if (end != plan.steps.end() && end->when == Phase::kNone && end->after == 0) {
    Nanos wait = 0;
    for (auto step = begin; step != end; ++step) {
      if (step->after != 0) wait = 0;
      end->after = std::max(end->after, step->after);
      wait += step->wait;
    }
    end->wait += wait;
  }
  plan.steps.erase(begin, end);
  return plan;
}

// The plan itself, if it cannot do without its last node.
ClusterPlan WithoutLastNode(const ClusterPlan& plan) {
  if (plan.size() < 3 || !plan.configuration.empty()) return plan;
  ClusterPlan fewer = plan;
  fewer.nodes.pop_back();
  for (ClusterStep& step : fewer.steps) {
    for (NodeSet* const set : {&step.nodes, &step.others, &step.at}) {
      if (*set != 0 && (*set &= fewer.all()) == 0) return plan;
    }
    if (step.verb <= Verb::kRate && step.nodes == fewer.all()) return plan;
  }
  return fewer;
}

// Without the nth line that sets something, and without a section that is empty then. `found`
// tells whether there is such a line.
ClusterPlan WithoutSetting(ClusterPlan plan, size_t nth, bool& found) {
  std::vector<std::string_view> lines;
  found = false;
  size_t seen = 0;
  for (std::string_view rest = plan.corosync; !rest.empty();) {
    const std::string_view line = TakeTo(rest, "\n");
    if (line.find(':') != line.npos && seen++ == nth) {
      found = true;
    } else if (line.ends_with('}') && !lines.empty() && lines.back().ends_with('{')) {
      lines.pop_back();
    } else {
      lines.push_back(line);
    }
  }
  std::string text;
  for (const std::string_view line : lines) text.append(line).append("\n");
  plan.corosync = std::move(text);
  return plan;
}

class Shrinker {
 public:
  Shrinker(ClusterPlan plan, int runs, const std::function<bool(const ClusterPlan&)>& shows)
      : plan_(std::move(plan)), runs_(runs), shows_(shows) {}

  ClusterPlan Run() {
    for (ClusterPlan before; before != plan_ && runs_ > 0;) {
      before = plan_;
      DropSteps();
      while (Try(WithoutLastNode(plan_))) {
      }
      Change([](ClusterPlan& plan) { plan.turns = 0; });
      Change([](ClusterPlan& plan) { plan.talk = std::min(plan.talk, Talk::kLittle); });
      DropSettings();
      Change([](ClusterPlan& plan) { plan.jitter = 0; });
      for (size_t i = 0; i < plan_.steps.size(); ++i) Simplify(i);
    }
    return std::move(plan_);
  }

 private:
  bool Try(ClusterPlan smaller) {
    if (smaller == plan_ || runs_ <= 0) return false;
    --runs_;
    if (!shows_(smaller)) return false;
    plan_ = std::move(smaller);
    return true;
  }
  bool Change(const std::function<void(ClusterPlan&)>& change) {
    ClusterPlan smaller = plan_;
    change(smaller);
    return Try(std::move(smaller));
  }

  // From the end: that leaves all before it as it was.
  void DropSteps() {
    for (size_t count = std::max<size_t>(plan_.steps.size() / 3, 1); count > 0; count /= 2) {
      for (size_t end = plan_.steps.size(); end >= count; end -= count) {
        Try(WithoutSteps(plan_, end - count, count));
      }
    }
  }

  // The transport stays: with the other one, all happens at other times.
  void DropSettings() {
    bool found = true;
    for (size_t nth = 0; found;) {
      ClusterPlan smaller = WithoutSetting(plan_, nth, found);
      const auto has_transport = [](const ClusterPlan& plan) {
        return plan.corosync.find("transport:") != std::string::npos;
      };
      if (found && (has_transport(smaller) != has_transport(plan_) || !Try(std::move(smaller))))
        ++nth;
    }
  }

  void Simplify(size_t index) {
    const auto change = [&](const std::function<void(ClusterStep&)>& of_step) {
      return Change([&](ClusterPlan& plan) { of_step(plan.steps[index]); });
    };
    for (int node = 0; node < plan_.size() && plan_.steps[index].verb > Verb::kRate; ++node) {
      if (std::popcount(plan_.steps[index].nodes) < 2) break;
      change([&](ClusterStep& step) { step.nodes &= ~Only(node); });
    }
    change([](ClusterStep& step) {
      const auto whole = [](Nanos time) { return (time + kSecond / 2) / kSecond * kSecond; };
      if (step.wait > kSecond / 2) step.wait = whole(step.wait);
      const bool holds = step.verb == Verb::kFreeze || step.verb == Verb::kPause;
      if (holds && step.value > kSecond) step.value = whole(step.value);
    });
  }

  ClusterPlan plan_;
  int runs_;
  const std::function<bool(const ClusterPlan&)>& shows_;
};

}  // namespace

ClusterPlan ShrinkClusterPlan(ClusterPlan plan, int runs,
                              const std::function<bool(const ClusterPlan&)>& shows) {
  return Shrinker(std::move(plan), runs, shows).Run();
}

}  // namespace cmapsim::inline cluster
