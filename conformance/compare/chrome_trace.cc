#include "conformance/compare/chrome_trace.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>

#include "sim/core/lists.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace compare {
namespace {

using Json = nlohmann::ordered_json;

// Threads of a process: the client's tasks have their own numbers, from 1.
constexpr int64_t kService = 1001;
constexpr int64_t kPeers = 1002;
constexpr int64_t kFaults = 1003;

constexpr double kNanosAMicrosecond = 1000;

// One plan's trace as the events of one process.
class Process {
 public:
  Process(int64_t pid, const std::string& name, Json& out) : pid_(pid), out_(out) {
    EmitName("process_name", 0, name);
  }

  void Add(const std::vector<std::string>& lines) {
    std::string text;
    for (const std::string& line : lines) text.append(line).append("\n");
    const auto events = ParseTrace(text);
    if (!events) return;
    for (const TraceEvent& event : *events) Add(event);
    // Close the slices that are still open because the run crashed or the trace was truncated.
    for (auto& [thread, depth] : open_) {
      for (; depth > 0; --depth) {
        ++now_;
        Emit("E", thread, {}, {});
      }
    }
  }

 private:
  void Add(const TraceEvent& event) {
    // Events with the same virtual time are put a microsecond apart, so that viewers keep their
    // order.
    const double at = static_cast<double>(event.at_ns) / kNanosAMicrosecond;
    now_ = std::max(at, now_ + 1);
    Json args = {{"virtual_ns", event.at_ns}, {"step", event.step}};
    for (const TraceField& field : event.fields) {
      args[field.name.empty() ? "result" : std::string(field.name)] = field.value;
    }
    const std::string_view task = event.Field("task");
    const int64_t client = 1 + (task.empty() ? 0 : std::atoll(std::string(task).c_str()));
    const std::string word(event.word);
    switch (event.mark) {
      case '>':
        return BeginSlice(client, word, std::move(args));
      case '!':
        return BeginSlice(client, event.Field("signal").empty() ? "callback" : "signal handler",
                          std::move(args));
      case '<':
        args["result"] = word;
        [[fallthrough]];
      case '~':
        return EndSlice(client, std::move(args));
      case '@':
        return Emit("i", word == "service" ? kService : kPeers, word, std::move(args));
      case '*':
        return Emit("i", kFaults, word, std::move(args));
      default:
        return Emit("i", 1, word, std::move(args));
    }
  }

  void BeginSlice(int64_t thread, const std::string& name, Json args) {
    ++open_[thread];
    Emit("B", thread, name, std::move(args));
  }

  void EndSlice(int64_t thread, Json args) {
    if (open_[thread] == 0) return;
    --open_[thread];
    Emit("E", thread, {}, std::move(args));
  }

  void Emit(const char* phase, int64_t thread, const std::string& name, Json args) {
    if (named_.emplace(thread, true).second) EmitName("thread_name", thread, ThreadName(thread));
    Json event = {{"ph", phase}, {"pid", pid_}, {"tid", thread}, {"ts", now_}};
    if (!name.empty()) event["name"] = name;
    if (*phase == 'i') event["s"] = "t";
    if (!args.is_null()) event["args"] = std::move(args);
    out_.push_back(std::move(event));
  }

  void EmitName(const char* what, int64_t thread, const std::string& name) {
    out_.push_back(
        {{"ph", "M"}, {"pid", pid_}, {"tid", thread}, {"name", what}, {"args", {{"name", name}}}});
  }

  static std::string ThreadName(int64_t thread) {
    if (thread == kService) return "service";
    if (thread == kPeers) return "peers";
    if (thread == kFaults) return "faults";
    return thread == 1 ? "client" : "client, task " + std::to_string(thread - 1);
  }

  int64_t pid_;
  Json& out_;
  double now_ = -1;
  std::map<int64_t, int64_t> open_;  // the number of open slices, by thread
  std::map<int64_t, bool> named_;
};

// Tells whether the plan shows a clause that is no pass.
bool ShowsUnpassedClause(const std::vector<ClauseResults>& clauses, const ExamplePlan& plan) {
  return std::ranges::any_of(clauses, [&plan](const ClauseResults& clause) {
    return !Passes(clause.sum) && IsListed(clause.sum.clause, plan.clauses);
  });
}

}  // namespace

std::string FormatChromeTrace(const std::vector<ResultFile>& files) {
  Json events = Json::array();
  int64_t pid = 0;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      const std::vector<ClauseResults> clauses = ClausesOf(target);
      for (const ExamplePlan& plan : target.plans) {
        const std::vector<std::string>* const trace = target.TraceOf(plan);
        if (trace == nullptr || !ShowsUnpassedClause(clauses, plan)) continue;
        const std::string name =
            plan.clauses.front() + ", " + target.target.name + ", " + file.path + ": " + plan.plan;
        Process(++pid, name, events).Add(*trace);
      }
    }
  }
  if (pid == 0) return "";
  const Json all = {{"displayTimeUnit", "ns"}, {"traceEvents", std::move(events)}};
  return all.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace compare
}  // namespace cmapsim
