#include <algorithm>
#include <bit>
#include <optional>
#include <string>
#include <utility>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/search/findings/shrinker.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The later steps keep their times, as far as these are known.
void RemoveSteps(ClusterPlan& plan, size_t first, size_t count) {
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
}

// Leaves the plan as it is, if it cannot do without its last node.
void RemoveLastNode(ClusterPlan& plan) {
  if (plan.size() < 3 || !plan.configuration.empty() || !plan.cib.empty() || plan.qnetd >= 0)
    return;
  ClusterPlan fewer = plan;
  fewer.nodes.pop_back();
  fewer.first &= fewer.all();
  if ((fewer.members() & ~fewer.unlisted()) == 0) return;
  for (const ClusterGlob& glob : fewer.allow) {
    if (!glob.selects_rows && !CheckIdGlob(glob.text, &fewer)) return;
  }
  for (ClusterStep& step : fewer.steps) {
    for (NodeSet* const set : {&step.nodes, &step.others, &step.at}) {
      if (*set != 0 && (*set &= fewer.all()) == 0) return;
    }
    for (NodeSet& part : step.parts) {
      if ((part &= fewer.all()) == 0) return;
    }
    if (step.changes_links() && step.nodes == fewer.all() && step.parts.empty()) return;
  }
  plan = std::move(fewer);
}

// Removes the nth line that sets something, and a section that is empty then. Nothing: there is no
// such line.
std::optional<std::string> WithoutSetting(std::string_view settings, size_t nth) {
  std::vector<std::string_view> lines;
  size_t seen = 0;
  while (!settings.empty()) {
    const std::string_view line = TakeTo(settings, "\n");
    if (line.find(':') != line.npos && seen++ == nth) continue;
    if (line.ends_with('}') && !lines.empty() && lines.back().ends_with('{')) {
      lines.pop_back();
    } else {
      lines.push_back(line);
    }
  }
  if (seen <= nth) return std::nullopt;
  std::string text;
  for (const std::string_view line : lines) text.append(line).append("\n");
  return text;
}

void RoundTimes(ClusterStep& step) {
  const auto whole = [](Nanos time) { return (time + kSecond / 2) / kSecond * kSecond; };
  if (step.wait > kSecond / 2) step.wait = whole(step.wait);
  if (step.has(StepRow::kSuspends) && step.duration > kSecond) step.duration = whole(step.duration);
}

// Drops steps from the end first, because the run before a dropped step stays the same.
void DropSteps(Shrinker<ClusterPlan>& shrinker, size_t kept) {
  const std::vector<ClusterStep>& steps = shrinker.best().steps;
  for (size_t count = std::max<size_t>((steps.size() - kept) / 3, 1); count > 0; count /= 2) {
    for (size_t end = steps.size(); end >= kept + count; end -= count) {
      shrinker.Try([&](ClusterPlan& plan) { RemoveSteps(plan, end - count, count); });
    }
  }
}

// The transport stays: with another transport, everything happens at other times.
void DropSettings(Shrinker<ClusterPlan>& shrinker) {
  const auto has_transport = [](const std::string& text) {
    return text.find("transport:") != std::string::npos;
  };
  for (size_t nth = 0; const auto fewer = WithoutSetting(shrinker.best().corosync, nth);) {
    const bool keeps = has_transport(*fewer) == has_transport(shrinker.best().corosync);
    if (!keeps || !shrinker.Try([&](ClusterPlan& plan) { plan.corosync = *fewer; })) ++nth;
  }
}

void DropNodesAndSettings(Shrinker<ClusterPlan>& shrinker) {
  while (shrinker.Try(&RemoveLastNode)) {
  }
  shrinker.Try([](ClusterPlan& plan) { plan.turns = 0; });
  shrinker.Try([](ClusterPlan& plan) { plan.talk = std::min(plan.talk, ProbeTraffic::kLittle); });
  DropSettings(shrinker);
}

void SimplifySteps(Shrinker<ClusterPlan>& shrinker, size_t kept) {
  const ClusterPlan& best = shrinker.best();
  for (size_t i = kept; i < best.steps.size(); ++i) {
    for (int node = 0; node < best.size() && !best.steps[i].changes_links(); ++node) {
      if (std::popcount(best.steps[i].nodes) < 2) break;
      shrinker.Try([&](ClusterPlan& plan) { plan.steps[i].nodes &= ~Only(node); });
    }
    shrinker.Try([i](ClusterPlan& plan) { RoundTimes(plan.steps[i]); });
  }
}

}  // namespace

ClusterPlan ShrinkClusterPlan(ClusterPlan first, int runs,
                              const std::function<bool(const ClusterPlan&)>& shows,
                              const std::optional<ClusterPlan>& given) {
  Shrinker<ClusterPlan> shrinker(std::move(first), shows, [&] { return shrinker.tried() >= runs; });
  const size_t kept = given ? given->steps.size() : 0;
  shrinker.Repeat([&] {
    DropSteps(shrinker, kept);
    if (!given) DropNodesAndSettings(shrinker);
    shrinker.Try([&](ClusterPlan& plan) {
      plan.jitter = given ? given->jitter : 0;
      if (!plan.HasStep(Verb::kJitter)) plan.ordered = given && given->ordered;
    });
    SimplifySteps(shrinker, kept);
  });
  return shrinker.best();
}

}  // namespace cluster
}  // namespace cmapsim
