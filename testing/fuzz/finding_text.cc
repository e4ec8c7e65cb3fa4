#include "testing/fuzz/finding_text.h"

#include <algorithm>
#include <vector>

#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// Returns the last lines of the trace. Lines of the host level are kept only among the very last
// ones, so that they do not crowd out the calls of the API.
std::string EndOfTrace(std::string_view trace) {
  constexpr int kLines = 20;
  constexpr int kLinesOfAnyLevel = 6;
  constexpr std::string_view kSummary[] = {"counts", "reached", "struck-at", "left"};
  std::string end;
  for (int taken = 0; taken < kLines && !trace.empty();) {
    const TraceLine line = TakeLastLine(trace);
    const bool is_summary = std::ranges::count(kSummary, line.Word(0)) > 0;
    if (line.mark == '|' && (taken >= kLinesOfAnyLevel || is_summary)) continue;
    end.insert(0, "  " + std::string(line.text) + "\n");
    ++taken;
  }
  return end;
}

}  // namespace

std::string EndingText(EndingKind ending, std::string_view given) {
  const std::string detail(given);
  switch (ending) {
    case EndingKind::kLivelock:
      return "spin: the client is in a busy loop, and keeps making calls without waiting";
    case EndingKind::kExit:
      return "exit: the client exited with status " + detail + "; `run` must return instead";
    case EndingKind::kCrash:
      return "crash: " + detail + " terminated the client";
    case EndingKind::kDeadlock:
      return "deadlock: the client is blocked forever (" + detail + ")";
    case EndingKind::kStall:
      return "stall: the client was still waiting after one virtual hour (" + detail + ")";
    default:
      return std::string(EndingName(ending)) + ": " + detail;
  }
}

std::string FindingText(std::string_view finding, std::string_view trace, const Plan& plan,
                        const std::vector<std::string>& beyond_plan) {
  std::string comments;
  for (const std::string& fact : beyond_plan) comments += "# Not in the plan: " + fact + ".\n";
  const bool hangs_up = plan.transport == Transport::kSocket && !plan.steps.empty() &&
                        plan.steps.back().op == Op::kService &&
                        plan.steps.back().action == ServiceAction::kKill;
  return "\ncmapsim: " + std::string(finding) + "\nThe end of the trace:\n" + EndOfTrace(trace) +
         "The plan, for `cmapsim run --plan=FILE -- PROGRAM`:\n---\n" + FormatGeneratedPlan(plan) +
         comments +
         (hangs_up ? "# With `cmapsim run`, the program detects the final `kill` step only if you "
                     "set `transport: shm`.\n"
                   : "") +
         "...\n\n";
}

std::string ListOpenDescriptors(const Descriptors& descriptors, DescriptorReader& earlier,
                                std::string_view trace) {
  std::vector<std::string> names;
  for (const int fd : descriptors.OpenReal())
    names.push_back("descriptor " + std::to_string(fd) + " (a file)");
  if (descriptors.open_count() > 0) {
    earlier.Read(trace);
    const auto traced = earlier.Open();
    for (int i = 0; i < std::ssize(descriptors.all()); ++i) {
      const int fd = Descriptors::kFirst + i;
      const OpenDescriptor open = traced.contains(fd) ? traced.at(fd) : OpenDescriptor{"pipe"};
      if (descriptors.all()[static_cast<size_t>(i)] == nullptr || open.concerns_library) continue;
      const std::string name = open.handle.empty()
                                   ? "descriptor " + std::to_string(fd) + " (" + open.call + ")"
                                   : "connection " + open.handle;
      if (std::ranges::count(names, name) == 0) names.push_back(name);
    }
  }
  constexpr size_t kMostNamed = 8;
  std::string text;
  for (size_t i = 0; i < std::min(names.size(), kMostNamed); ++i)
    text += (i == 0 ? "" : ", ") + names[i];
  return names.size() > kMostNamed ? text + ", ..." : text;
}

}  // namespace fuzz
}  // namespace cmapsim
