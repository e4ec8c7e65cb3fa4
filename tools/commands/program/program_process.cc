#include "tools/commands/program/program_process.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <memory>

#include "conformance/targets/memory_file.h"
#include "sim/client/worker_protocol.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/plan/plan_codec.h"
#include "sim/trace/ending.h"
#include "tools/commands/program/environment.h"
#include "tools/commands/program/program_file.h"
#include "tools/commands/program/program_kind.h"
#include "tools/commands/program/program_watch.h"

namespace cmapsim::inline tools {
namespace {

constexpr int kTraceFd = 10;
constexpr int kPlanFd = 11;
constexpr int kKeysFd = 12;
constexpr int kLinkFd = 13;
// The pid that getpid(2) returns on the virtual host (kClientPid). So the program's children see
// the same pid.
constexpr pid_t kProgramNumber = 4242;

// The words of CMAPSIM_RUN, which the preloaded virtual host reads.
std::string Words(const ProgramOptions& options) {
  std::string words = "trace=" + std::to_string(kTraceFd) + " plan=" + std::to_string(kPlanFd);
  if (options.dump_keys) words += " keys=" + std::to_string(kKeysFd);
  if (options.map_link >= 0) words += " link=" + std::to_string(kLinkFd);
  if (options.level == TraceLevel::kHost) words += " host=1";
  if (options.list_calls) words += " nth=1";
  if (options.own_input) words += " input=1";
  if (options.real_time) words += " pace=1";
  if (options.until_ns > 0) words += " until=" + std::to_string(options.until_ns);
  if (options.until_asked) words += " asked=1";
  if (options.call_limit) words += " calls=" + std::to_string(*options.call_limit);
  return words;
}

std::vector<std::string> LinesOf(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const std::string_view line = TakeTo(text, "\n");
    if (!line.empty()) lines.emplace_back(line);
  }
  return lines;
}

}  // namespace

std::string FrameLines(const ProgramRun& run) {
  std::string lines;
  for (const std::string& frame : run.frames) {
    const size_t path = frame.find(' ') + 1;
    const size_t name = std::max(path, frame.rfind('/') + 1);
    lines += std::to_string(run.end_ns) + " | frame " + frame.substr(0, path) + frame.substr(name) +
             "\n";
  }
  return lines;
}

std::vector<std::string> FramesIn(const SharedState& shared) {
  return LinesOf({shared.crash, std::min<size_t>(shared.crash_size.load(), kCrashCapacity)});
}

std::string WhyNotExecuted(int error) {
  if (error == ENOEXEC) {
    return "it is no program: expected an ELF file, or a script that begins with #!";
  }
  if (error == ENOENT) {
    return "the dynamic linker that it names is not there (readelf -l shows it); build it for this "
           "machine";
  }
  return std::strerror(error);
}

ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end) {
  if (end.lost) {
    return Error("the keeper of the sandbox was killed, and " + program + " with it; run it again");
  }
  if (end.execution_error == 0) return {};
  return Error("cannot start " + program + ": " + WhyNotExecuted(end.execution_error));
}

std::string EndingOfStatus(int status) {
  if (WIFSIGNALED(status)) return "crash " + SignalName(WTERMSIG(status));
  return "exit " + std::to_string(WEXITSTATUS(status));
}

std::string TakeTrace(const char* mapping, bool died, std::string& trace) {
  const auto& shared = *reinterpret_cast<const SharedState*>(mapping);
  const uint64_t size = shared.trace_size.load(std::memory_order_acquire);
  trace.assign(mapping + kTraceTextOffset, std::min<uint64_t>(size, kTraceTextCapacity));
  // The trace gets its ending before stdio's buffers are written. That write can still crash,
  // exceed a bound, or block if there is no reader. Then the trace's ending is wrong.
  const auto ending = EndingOf(trace);
  if (ending && !(died && ending->kind == EndingKind::kExit)) return std::string(ending->words);
  trace.resize(WithoutEnding(trace).size());
  return {};
}

IsolatedStart StartOf(const ProgramOptions& options, int trace_fd, int plan_fd) {
  IsolatedStart start;
  start.program = options.program;
  start.arguments = {options.name.empty() ? options.program : options.name};
  start.arguments.insert(start.arguments.end(), options.arguments.begin(), options.arguments.end());
  start.variables = ProgramEnvironment(KindOf(options.program).preload_first + options.preload,
                                       options.variables, {"CMAPSIM_RUN=" + Words(options)});
  start.descriptors = {{trace_fd, kTraceFd}, {plan_fd, kPlanFd}};
  start.number = kProgramNumber;
  return start;
}

void AddRunWords(IsolatedStart& start, const std::string& words) {
  for (std::string& variable : start.variables) {
    if (variable.starts_with("CMAPSIM_RUN=")) variable += " " + words;
  }
}

ErrorOr<std::string> FindExecutable(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    if (IsFile(name, X_OK)) return name;
    return Error(name + " is not a program: expected an executable file");
  }
  if (auto path = FindInPath(name, ":/usr/sbin:/usr/local/sbin:/sbin")) return *path;
  return Error("there is no program " + name +
               " in PATH; give its path, or install what it belongs to");
}

ErrorOr<std::string> FindProgram(const std::string& name) {
  const auto path = FindExecutable(name);
  if (!path) return path;
  if (auto fits = CheckProgramFile(*path); !fits) return Error(*path + " " + fits.error());
  return path;
}

ErrorOr<ProgramRun> RunProgram(const Plan& plan, const ProgramOptions& options,
                               Isolation& isolation) {
  if (const std::string refusal = KindOf(options.program).refusal; !refusal.empty()) {
    return Error(options.program + " " + refusal);
  }
  MemoryFile trace("cmapsim-trace");
  const MemoryFile plan_bytes("cmapsim-plan");
  std::string encoded;
  EncodePlan(plan, encoded);
  char* const mapping = trace.Map(kTraceFileSize);
  if (mapping == nullptr || !plan_bytes.Fill(encoded)) {
    return SystemError("cannot create memory for the trace");
  }
  const MemoryFile keys("cmapsim-keys");
  IsolatedStart start = StartOf(options, trace.fd(), plan_bytes.fd());
  if (options.dump_keys) start.descriptors.emplace_back(keys.fd(), kKeysFd);
  if (options.map_link >= 0) start.descriptors.emplace_back(options.map_link, kLinkFd);
  const auto pid = isolation.Start(start);
  if (!pid) return Error(pid.error());
  SharedState& shared = *reinterpret_cast<SharedState*>(mapping);
  const Watched watched = WatchProgram(*pid, isolation, options, shared);
  if (auto ran = CheckStarted(options.program, watched.end); !ran) return Error(ran.error());

  ProgramRun run;
  run.told = watched.end.told;
  run.calls = shared.calls.load();
  run.end_ns = shared.now_ns.load();
  run.output_unseen = watched.output_unseen;
  run.connections_left = shared.connections_left.load();
  run.connections_refused = shared.connections_refused.load();
  run.frames = FramesIn(shared);
  run.real_calls = LinesOf(
      {shared.told_calls, std::min<size_t>(shared.told_calls_size.load(), kToldCallsCapacity)});
  if (const auto dumped = DecodePlan(keys.Read())) run.keys = dumped->keys;
  const bool died = !watched.stopped.empty() || WIFSIGNALED(watched.end.status);
  run.ending = TakeTrace(mapping, died, run.trace);
  const ProgramPhase phase = shared.phase.load();
  run.in_exit = phase == ProgramPhase::kExits || phase == ProgramPhase::kEndedInExit;
  if (!run.ending.empty()) return run;
  // A program that replaces itself at once (env) leaves no trace either, but it has read its plan.
  const bool came_up = lseek(plan_bytes.fd(), 0, SEEK_CUR) > 0;
  if (!came_up && !died) {
    std::string why = "the virtual host did not start in " + options.program + " (exit status " +
                      std::to_string(WEXITSTATUS(watched.end.status)) +
                      "); expected a dynamically linked program that is not set-user-ID";
    for (const std::string& sentence : watched.end.told) why += "; " + sentence;
    return Error(why);
  }
  run.ending =
      watched.stopped.empty() ? EndingOfStatus(watched.end.status) : std::string(watched.stopped);
  if (options.level == TraceLevel::kHost) run.trace += FrameLines(run);
  run.trace += EndingLine(run.end_ns, run.ending);
  return run;
}

}  // namespace cmapsim::tools
