#include "tools/commands/program/run_bounds.h"

#include <csignal>

#include "sim/core/machine/sizes.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/yaml/duration_problem.h"
#include "sim/world/memory/memory_limit.h"
#include "tools/commands/core/exit_status.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Programs sleep for longer than tests do.
constexpr Nanos kDefaultUntil = 30 * kDay;

ErrorOr<Nanos> DurationOf(const std::string& option, const std::string& text, Nanos usual_ns) {
  const auto duration = text.empty() ? usual_ns : ParseDuration(text);
  if (duration) return *duration;
  return Error(option + ": \"" + text + "\" " + DurationProblem(text));
}

bool HasEnding(const RunResult& run, EndingKind kind) { return run.ending.kind == kind; }

std::string ExplainTimeBound(const RunBounds& bounds) {
  const std::string until = FormatDuration(bounds.until_ns);
  if (bounds.until_by == TimeBoundSource::kUser)
    return "the program was still running at --until=" + until;
  const std::string when = bounds.until_by == TimeBoundSource::kPlan
                               ? "at the plan's horizon of " + until
                               : "after " + until + " (the default for --until)";
  return "the program was still running " + when +
         "; use --until=DURATION to set how long it should run";
}

std::string ExplainLimit(const RunResult& run, const RunBounds& bounds) {
  if (run.ending.limit == RunLimit::kTrace) {
    return "the trace reached its limit of 64 MiB; end the run sooner with --until=DURATION, or "
           "omit --trace";
  }
  if (run.ending.limit == RunLimit::kOutput) {
    return "the program wrote more than " + FormatSize(bounds.output_limit) +
           "; --output-limit=SIZE changes the limit, and 0 disables it";
  }
  if (run.ending.limit == RunLimit::kMemory)
    return ExplainMemoryLimit("the program", bounds.memory_limit);
  if (run.ending.limit == RunLimit::kProcesses) {
    return "the program and its children had more than " + std::to_string(MostThreadsFor(1)) +
           " processes or threads at the same time";
  }
  if (run.ending.limit == RunLimit::kCpuTime) {
    return "the program used more than " + FormatDuration(bounds.cpu_limit_ns) +
           " of CPU time without making an interposed call; --cpu-limit=DURATION changes the "
           "limit, and 0 disables it";
  }
  return "the run took more than " + FormatDuration(bounds.real_limit_ns) +
         " of real time, which does not necessarily indicate a defect; --real-limit=DURATION "
         "changes the limit, 0 disables it, and --until=DURATION ends the run sooner";
}

std::string ExplainKindOfEnding(const RunResult& run, const RunBounds& bounds, bool has_plan) {
  if (HasEnding(run, EndingKind::kDeadlock) && ParseSignal(run.ending.waits_in))
    return "the program was stopped, and no process is left to send it SIGCONT";
  if (run.ending.signal == SIGKILL) {
    return "the program was killed; the signal came from the program itself, one of its children, "
           "the plan, or an external process";
  }
  if (HasEnding(run, EndingKind::kDeadlock)) {
    return has_plan ? "the program is blocked, and the plan has no more steps that could wake it "
                      "(only {op: input} steps write to its standard input)"
                    : "the program is blocked, and nothing can wake it";
  }
  if (HasEnding(run, EndingKind::kStall))
    return "the program kept waking up and waiting again until the plan's horizon expired";
  if (HasEnding(run, EndingKind::kLivelock)) {
    return "the program made more than " + std::to_string(bounds.call_limit) +
           " interposed calls without waiting; --call-limit=N changes the limit, and 0 disables it";
  }
  if (HasEnding(run, EndingKind::kHang))
    return "the program is blocked in a call that cmapsim does not intercept";
  if (HasEnding(run, EndingKind::kUntil)) return ExplainTimeBound(bounds);
  if (HasEnding(run, EndingKind::kLimit)) return ExplainLimit(run, bounds);
  return {};
}

}  // namespace

void AddBoundOptions(CommandLine& run, BoundOptions& options) {
  run.AddOption("--until", "DURATION", options.until,
                "End the run with status 0 after this much virtual time (default: end it with "
                "status 1 at the plan's horizon, or after 30d)");
  run.AddOption("--call-limit", "N", options.call_limit,
                "End the run as a livelock if the program makes this many interposed calls without "
                "waiting; 0 for no limit (default: 20000000)");
  run.AddOption("--cpu-limit", "DURATION", options.cpu_limit,
                "End the run when the program uses this much CPU time without making an interposed "
                "call; 0 for no limit (default: 1m, or 20s for each test of a test program)");
  run.AddOption("--real-limit", "DURATION", options.real_limit,
                "End the run with status 2 after this much real time; 0 for no limit (default: "
                "10m, or no limit with --real-time)");
  run.AddOption("--output-limit", "SIZE", options.output_limit,
                "End the run when the program and its children have written more than this; 0 for "
                "no limit (default: 1GiB)");
}

ErrorOr<RunBounds> BoundsOf(const BoundOptions& options, const Plan& plan, bool real_time) {
  RunBounds bounds;
  bounds.until_by = plan.horizon_ns > 0 ? TimeBoundSource::kPlan : TimeBoundSource::kDefault;
  if (!options.until.empty()) bounds.until_by = TimeBoundSource::kUser;
  const auto until_ns =
      DurationOf("--until", options.until, plan.horizon_ns > 0 ? plan.horizon_ns : kDefaultUntil);
  if (!until_ns) return Error(until_ns.error());
  if (*until_ns == 0) return Error("--until: the duration must be greater than 0, such as 2h");
  bounds.until_ns = *until_ns;
  bounds.call_limit = options.call_limit.value_or(kDefaultCallLimit);
  const auto cpu_ns = DurationOf("--cpu-limit", options.cpu_limit, kDefaultCpuLimit);
  if (!cpu_ns) return Error(cpu_ns.error());
  bounds.cpu_limit_ns = *cpu_ns;
  const auto real_ns =
      DurationOf("--real-limit", options.real_limit, real_time ? 0 : kDefaultRealLimit);
  if (!real_ns) return Error(real_ns.error());
  bounds.real_limit_ns = *real_ns;
  bounds.output_limit = kDefaultOutputLimit;
  if (!options.output_limit.empty()) {
    const auto size = ParseSize(options.output_limit);
    if (!size) return Error("--output-limit: " + SizeProblem(options.output_limit));
    bounds.output_limit = *size;
  }
  bounds.memory_limit = MemoryLimit();
  return bounds;
}

std::string ExplainEnding(const RunResult& run, const RunBounds& bounds, bool has_plan) {
  std::string why = ExplainKindOfEnding(run, bounds, has_plan);
  if (run.in_exit) {
    why.insert(0, std::string("this happened in an exit handler or destructor") +
                      (why.empty() ? "" : "; "));
  }
  return why;
}

int ExitStatusOfProgram(const RunResult& run, const RunBounds& bounds) {
  constexpr int kShellSignal = 128;  // shells add the signal's number to this
  if (run.ending.signal) return kShellSignal + *run.ending.signal;
  return run.ending.status.value_or(StatusOfEnding(run, bounds));
}

int StatusOfEnding(const RunResult& run, const RunBounds& bounds) {
  if (run.ending.status == 0) return kConforms;
  if (HasEnding(run, EndingKind::kUntil) && bounds.until_by == TimeBoundSource::kUser)
    return kConforms;
  // Only these limits are findings, because the program need not be the cause of the others.
  const bool by_program =
      run.ending.limit == RunLimit::kOutput || run.ending.limit == RunLimit::kMemory ||
      run.ending.limit == RunLimit::kProcesses || run.ending.limit == RunLimit::kCpuTime;
  if (HasEnding(run, EndingKind::kLimit) && !by_program) return kProblem;
  return kFinding;
}

std::string RoundedDuration(Nanos duration_ns) {
  constexpr Nanos kUnit = 10 * kMillisecond;
  return FormatDuration(duration_ns / kUnit * kUnit);
}

}  // namespace tools
}  // namespace cmapsim
