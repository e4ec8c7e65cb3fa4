#include "testing/unit/engines/hosted_body.h"

#include <dlfcn.h>
#include <poll.h>
#include <sched.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string_view>
#include <utility>

#include "sim/core/text.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/corosync/setup.h"
#include "sim/world/kernel/shared/capacity.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/memory/memory_guard.h"
#include "testing/unit/body.h"
#include "testing/unit/coverage.h"
#include "testing/unit/crash_places.h"
#include "testing/unit/engines/body_process.h"
#include "testing/unit/engines/host_engine.h"
#include "testing/unit/engines/hosted_crash.h"
#include "testing/unit/leaks/leaked_memory.h"
#include "testing/unit/refusal.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {
namespace {

static_assert(kEpochOfTests == kEpoch);

// Why no case of this program can run on the virtual host. Empty: nothing speaks against it.
std::string WhyOnlyWorlds() {
  const char* const named = std::getenv("CMAPSIM_ENGINE");
  const std::string engine = named == nullptr ? "" : named;
  if (engine == "world") return "CMAPSIM_ENGINE is set to world";
  if (!engine.empty())
    RefuseTests("CMAPSIM_ENGINE=" + engine +
                ": unknown engine; set the variable to world, or unset it");
  if (std::getenv("CMAPSIM_NO_FORK") != nullptr) return "CMAPSIM_NO_FORK is set";
  if (SetupFromEnvironment()) return "the tests use the real corosync";
  if (HasThreadSanitizer()) return "the program is built with ThreadSanitizer";
  return {};
}

ErrorOr<HostEngine*> MakeHostEngine() {
  if (std::string why = WhyOnlyWorlds(); !why.empty()) return Error(std::move(why));
  const auto make = reinterpret_cast<HostEngine* (*)()>(dlsym(RTLD_DEFAULT, kHostEngineFunction));
  if (make == nullptr) return Error("the property was loaded after the program had started");
  if (!HookSanitizerOutput())
    return Error("the sanitizer does not call cmapsim's hook for reports");
  HostEngine* const engine = make();
  if (engine == nullptr) RefuseTests(SystemError("cannot allocate memory for the trace").value());
  // Build the parser's tables now, or each case would build them again.
  static_cast<void>(
      ParsePlan("cmapsim: 1\nfaults: [{fault: host.poll.errno, errno: EINTR}]\n", ""));
  return engine;
}

// The virtual host takes such a number for one of its own. Those of worlds do not matter.
bool HasHighDescriptor() {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd", error)) {
    const int fd = ParseNumber<int>(entry.path().filename().native()).value_or(0);
    if (fd >= kFirstVirtualDescriptor && fd < kFirstOwnFd) return true;
  }
  return false;
}

// A sanitizer uses its pipes by raw system calls, so they must be real. Only this library can
// recognise its calls, so it intercepts them on their way to the virtual host.
void GiveSanitizerRealPipes(HostEngine& engine) {
  static HostEngine& host = engine;
  static const auto next = Real().pipe;
  const_cast<decltype(&pipe)&>(Real().pipe) = [](int* fds) noexcept {
    const Caller caller = std::exchange(host.caller(), Caller::kHarness);
    const bool is_own = caller == Caller::kClient && g_sanitizer_calls();
    if (!is_own) host.caller() = caller;
    const int result = next(fds);
    for (int i = 0; is_own && result == 0 && i < 2; ++i) host.AllowDescriptor(fds[i]);
    host.caller() = caller;
    return result;
  };
}

// The virtual host lets a client read any real descriptor, and a world would miss that input.
void GuardInheritedInput(HostEngine& engine) {
  static HostEngine& host = engine;
  static const auto next = Real().read;
  const_cast<decltype(&read)&>(Real().read) = [](int fd, void* out, size_t size) {
    if (host.caller() == Caller::kClient && fd < kFirstVirtualDescriptor) host.CheckRead(fd);
    return next(fd, out, size);
  };
}

// Only one thread runs at a time, and handing over to one on another processor is slow.
void StayOnThisProcessor() {
  cpu_set_t one = {};
  if (const int processor = sched_getcpu(); processor >= 0) CPU_SET(processor, &one);
  sched_setaffinity(0, sizeof one, &one);
}

[[noreturn]] void RunInChild(HostEngine& engine, Reports& reports, void (*body)(void*),
                             void* context) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  StayOnThisProcessor();
  GuardInheritedInput(engine);
  if (g_sanitizer_calls != nullptr) GiveSanitizerRealPipes(engine);
  BeginCoverage();
  Body own(engine, reports, {}, /*is_forked=*/true);
  WatchAllocationsOfBody();
  engine.Run([&] {
    RecordCrashOfCase();
    own.Run(body, context);
    own.EndProcess(0);
  });
  std::fflush(stdout);
  _exit(0);
}

// Returns false if the child has stopped making calls, prints without end or uses too much memory.
// A world has these limits too, so the real time here decides only where the case runs.
bool AwaitChild(pid_t child, HostEngine& engine, const auto& has_printed_too_much) {
  constexpr int kLookMs = 50;
  const Nanos limit_ns = CpuLimitOfTests();
  const Nanos patience_ns = limit_ns > 0 && limit_ns < 5 * kSecond ? limit_ns : 5 * kSecond;
  pollfd ended = {static_cast<int>(syscall(SYS_pidfd_open, child, 0)), POLLIN, 0};
  if (ended.fd < 0) return false;
  uint64_t calls = 0;
  MemoryGuard memory(MemoryLimitOfTests());
  for (int looks = 0; looks * kMillisecond * kLookMs < patience_ns && poll(&ended, 1, kLookMs) <= 0;
       ++looks) {
    if (has_printed_too_much() || (memory.IsDue() && memory.Check({child}))) break;
    if (std::exchange(calls, engine.CountCalls()) != engine.CountCalls()) looks = 0;
  }
  close(ended.fd);
  return ended.revents != 0;
}

// A process that crashes, or calls the C library's own exit, writes no ending.
std::string TraceWithEnding(HostEngine& engine, int status) {
  std::string trace(engine.Trace());
  if (EndingOf(trace)) return trace;
  std::string_view lines = trace;
  const Nanos at_ns = ParseNumber<Nanos>(TakeLastLine(lines).time).value_or(0);
  return trace + EndingLine(at_ns, WIFSIGNALED(status)
                                       ? "crash " + SignalName(WTERMSIG(status))
                                       : "exit " + std::to_string(WEXITSTATUS(status)));
}

}  // namespace

void PreloadVirtualHost(char** argv) {
  const char* const given = std::getenv("LD_PRELOAD");
  std::string libraries = given == nullptr ? "" : given;
  const std::string own = PathOfTestHost();
  const size_t at = libraries.find(own);
  if (!WhyOnlyWorlds().empty() || at == libraries.npos) return;
  const std::string path = std::filesystem::path(own).replace_filename(kHostEngineFile);
  const std::string word = ":" + path;
  const size_t end = at + own.size();
  const bool is_listed = libraries.compare(end, word.size(), word) == 0;
  if (is_listed && dlsym(RTLD_DEFAULT, kHostEngineFunction) == nullptr)
    RefuseTests(path + " cannot be loaded; reinstall cmapsim");
  // The programs that this one starts do not get the library.
  is_listed ? libraries.erase(end, word.size()) : libraries.insert(end, word);
  setenv("LD_PRELOAD", libraries.c_str(), 1);
  if (is_listed) return;
  execv(reinterpret_cast<const char*>(getauxval(AT_EXECFN)), argv);
  RefuseTests(SystemError("cannot preload " + path).value());
}

ErrorOr<BodyEnd> RunHosted(void (*body)(void* context), void* context, std::string& output) {
  static const auto& made = *new ErrorOr<HostEngine*>(MakeHostEngine());
  if (!made) return Error(made.error());
  HostEngine& engine = **made;
  const CapturedStream printed;
  const CapturedStream errors;
  if (HasHighDescriptor()) return Error("the program has an open file descriptor above 63");
  SharedReports reports;
  engine.Clear();
  const SharedState& crash = NewCrashRecord();
  TakeHookedOutput();
  PrepareCoverage();
  std::fflush(nullptr);  // otherwise both processes would write the buffered text
  const pid_t child = fork();
  if (child < 0) RefuseTests(SystemError("fork").value());
  if (child == 0) {
    printed.Replace(STDOUT_FILENO);
    PrepareProcessOfBody(errors);
    RunInChild(engine, reports, body, context);
  }
  const bool has_ended =
      AwaitChild(child, engine, [&] { return printed.IsTooLong() || errors.IsTooLong(); });
  if (!has_ended) kill(child, SIGKILL);
  BodyEnd end;
  TEMP_FAILURE_RETRY(waitpid(child, &end.status, 0));
  if (!engine.InternalError().empty()) RefuseTests(std::string(engine.InternalError()));
  end.errors = errors.Read();
  end.sanitizer_reports = SanitizerReportsIn(TakeHookedOutput());
  end.trace = TraceWithEnding(engine, end.status);
  end.ending = RunEnding::Parse(EndingOf(end.trace)->words);
  // A sanitizer's report stands, even if the sanitizer has then made a call that was refused.
  if (end.sanitizer_reports.empty()) {
    if (!engine.Lacking().empty())
      return Error("a case needed a feature that the virtual host does not provide: " +
                   std::string(engine.Lacking()));
    const EndingKind kind = EndingOf(end.trace)->kind;
    if (!has_ended || kind == EndingKind::kLivelock || kind == EndingKind::kLimit)
      return Error("a case exceeded a limit of the virtual host");
  }
  end.places = CrashPlaces(crash);
  output = printed.Read();
  reports.CopyTo(end);
  return end;
}

}  // namespace unit
}  // namespace cmapsim
