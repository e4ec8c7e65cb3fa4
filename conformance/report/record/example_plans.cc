#include "conformance/report/record/example_plans.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>

#include "conformance/fixed_cases/written_plans.h"
#include "conformance/search/findings/c_program.h"
#include "conformance/targets/replay_command.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kMostLines = 200;

class ExampleChooser {
 public:
  ExampleChooser(const TargetReport& report, const ReadTextFn& read)
      : report_(report), read_(read) {}

  std::vector<ExamplePlan> Run() {
    std::vector<ExamplePlan> shown;
    for (const ClauseResults& clause : ClausesOf(report_)) {
      const auto cause = std::ranges::find(report_.causes, clause.sum.clause, &CheckCause::clause);
      const bool has_example = cause != report_.causes.end() && !cause->plan.empty();
      const std::string plan = has_example ? cause->plan : ShortestPlanOf(clause);
      if (plan.empty()) continue;
      auto at = std::ranges::find(shown, plan, &ExamplePlan::plan);
      if (at == shown.end()) at = shown.insert(at, ReadExample(plan));
      at->clauses.push_back(clause.sum.clause);
    }
    return shown;
  }

 private:
  // Returns the length of a plan without its comments.
  static size_t LengthOf(std::string_view text) {
    size_t length = 0;
    while (!text.empty()) {
      const size_t line = std::min(text.find('\n'), text.size() - 1) + 1;
      if (text.front() != '#') length += line;
      text.remove_prefix(line);
    }
    return length;
  }

  const std::string& TextOf(const std::string& path) {
    const auto [at, is_new] = texts_.try_emplace(path);
    if (!is_new) return at->second;
    if (const WrittenPlan* plan = FindWrittenPlan(path)) {
      at->second = plan->text;
    } else if (read_) {
      at->second = read_(path);
    }
    return at->second;
  }

  // The shortest plan that shows the clause's worst verdict.
  std::string ShortestPlanOf(const ClauseResults& clause) {
    std::string shortest;
    size_t least = SIZE_MAX;
    for (const Result& result : clause.all) {
      if (result.plan.empty() || WorstOf(result) != WorstOf(clause.sum)) continue;
      const std::string& text = TextOf(result.plan);
      const size_t length = text.empty() ? SIZE_MAX - 1 : LengthOf(text);
      if (length >= least) continue;
      least = length;
      shortest = result.plan;
    }
    return shortest;
  }

  ExamplePlan ReadExample(const std::string& path) {
    ExamplePlan plan;
    plan.plan = path;
    const bool is_written = FindWrittenPlan(path) != nullptr;
    // Do not make a written plan's path absolute: it is relative to the root of the sources.
    plan.replay = is_written ? OwnCommand() + " replay " + OptionOf(report_.target) +
                                   OptionOfExpectations() + " " + path
                             : ReplayCommand(report_.target, path);
    const std::string& text = TextOf(path);
    if (text.empty() || text.size() > kMostExampleBytes) return plan;
    plan.text = text;
    if (!is_written) plan.trace = ReadTraceOfPlan(path);
    if (const auto parsed = ParsePlan(text, path)) {
      const auto program = FormatCProgram(*parsed, path);
      if (program && program->size() <= kMostExampleBytes) plan.c_program = *program;
    }
    return plan;
  }

  [[nodiscard]] std::vector<std::string> ReadTraceOfPlan(const std::string& path) const {
    std::vector<std::string> lines;
    if (!read_) return lines;
    const std::string trace = read_(std::filesystem::path(path).replace_extension(".trace"));
    size_t bytes = 0;
    for (std::string_view rest = trace; !rest.empty() && lines.size() < kMostLines;) {
      const TraceLine line = TakeLine(rest);
      if (line.mark == 0 || line.mark == '|') continue;
      bytes += line.text.size();
      if (bytes > kMostExampleBytes) break;
      lines.emplace_back(line.text);
    }
    return lines;
  }

  const TargetReport& report_;
  const ReadTextFn& read_;
  std::map<std::string, std::string> texts_;
};

}  // namespace

std::vector<ExamplePlan> ExamplePlans(const TargetReport& report, const ReadTextFn& read) {
  return ExampleChooser(report, read).Run();
}

}  // namespace report
}  // namespace cmapsim
