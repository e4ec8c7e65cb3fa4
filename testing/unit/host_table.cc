// The table that test programs find in the preloaded library: the functions of cmapsim/test.h.
//
// A test program itself runs on the real host. Each cmapsim_run puts its body into a new world
// (forked_body.h).
#include "testing/unit/host_table.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <span>
#include <string>
#include <vector>

#include "sim/injection/counted/real_calls.h"
#include "sim/world/corosync/setup.h"
#include "sim/world/sandbox/processes.h"
#include "testing/unit/body.h"
#include "testing/unit/engines/avoided_defects.h"
#include "testing/unit/engines/hosted_body.h"
#include "testing/unit/engines/property_case.h"
#include "testing/unit/engines/test_engine.h"
#include "testing/unit/forked_body.h"
#include "testing/unit/generated_faults.h"
#include "testing/unit/lasting_mocks.h"
#include "testing/unit/refusal.h"
#include "testing/unit/sanitizers.h"
#include "testing/unit/test_arguments.h"
#include "testing/unit/test_result.h"

namespace cmapsim {
inline namespace unit {
namespace {

// Never destroyed: destructors of the test program may still use it.
TestResult& Result() {
  static auto* const result = new TestResult;
  return *result;
}

// A relative CMAPSIM_TRACE counts from this directory, because a test may change to another one.
const char* const g_first_directory = getcwd(nullptr, 0);

const bool g_has_real_corosync = SetupFromEnvironment().has_value();

// With CMAPSIM_TRACE=DIR, writes the trace of each test into a file with the test's name.
void WriteTraceIfAsked(std::string name, const std::string& trace) {
  const char* const directory = std::getenv("CMAPSIM_TRACE");
  if (directory == nullptr || *directory == '\0') return;
  std::replace(name.begin(), name.end(), '/', '_');
  constexpr size_t kLongestName = 240;  // a file's name has up to 255 bytes
  const bool is_relative = *directory != '/' && g_first_directory != nullptr;
  const std::string path = (is_relative ? g_first_directory + std::string("/") : "") + directory +
                           "/" + name.substr(0, kLongestName) + ".trace";
  std::FILE* const file = std::fopen(path.c_str(), "we");
  const bool written =
      file != nullptr && std::fwrite(trace.data(), 1, trace.size(), file) == trace.size();
  if ((file != nullptr && std::fclose(file) != 0) || !written) {
    std::fprintf(stderr,
                 "cmapsim: cannot write %s: %s; set CMAPSIM_TRACE to a writable directory\n",
                 path.c_str(), std::strerror(errno));
    std::fflush(nullptr);
    _exit(2);
  }
}

template <decltype(&RunBody) kRun>
const cmapsim_result* Run(const char* name, void (*body)(void* context), void* context) {
  if (Body::Current() != nullptr) {
    Body::Current()->Fail("", 0, "cmapsim_run: tests cannot be nested");
  }
  ReserveStandardDescriptors();  // the program may have closed them since its start
  AvoidLibraryDefects();
  BodyEnd end = kRun(body, context);
  if (end.is_refused && !end.reports.empty())
    RefuseTests(name + (": " + end.reports.back().message));
  WriteTraceIfAsked(name, end.trace);
  Result().Fill(std::move(end));
  const std::string& errors = Result().other_errors();
  std::fwrite(errors.data(), 1, errors.size(), stderr);
  return &Result().view();
}

// testing/client.c has checked that a body runs.
Body& RunningBody() { return *Body::Current(); }

void SetValue(const char* key, const char* value) {
  Body& body = RunningBody();
  const EngineScope harness;
  const auto parsed = ValueOfText(key, value);
  if (!parsed) {
    body.Fail("", 0,
              "cmapsim_set: " + parsed.error() +
                  "; to set a plain string, use cmapsim_set_string (SetString in C++)");
  }
  body.ChangeKey("cmapsim_set", key, &*parsed);
}

void SetString(const char* key, const char* text) {
  Body& body = RunningBody();
  const EngineScope harness;
  const Value value = Value::String(text);
  body.ChangeKey("cmapsim_set_string", key, &value);
}

// Fails the test if the arguments of the function were wrong.
template <typename T>
T ValueOrFail(const char* function_name, ErrorOr<T> result) {
  if (!result) Body::Current()->Fail("", 0, function_name + (": " + result.error()));
  return *std::move(result);
}

const void* GetAs(const char* key, const char* type, size_t* size) {
  static auto* const answer = new Value;
  Body& body = RunningBody();
  const EngineScope harness;
  const char* const text = body.Get(key);
  const std::string expected = std::string("; expected a value of type ") + type;
  if (text == nullptr) body.Fail("", 0, std::string("The key ") + key + " is missing" + expected);
  *answer = ParseValue(text).value_or(Value());
  const size_t fixed_size = FixedValueSize(answer->type);
  if (ValueTypeName(answer->type) != type || (fixed_size > 0 && answer->bytes.size() != fixed_size))
    body.Fail("", 0, std::string("The key ") + key + " is " + text + expected);
  if (size != nullptr) *size = answer->bytes.size();
  return answer->bytes.c_str();
}

void InjectText(const char* name, const char* text, int64_t nth, bool at_once) {
  Body& body = RunningBody();
  const EngineScope harness;
  body.Inject(name, ValueOrFail(name, FaultOfText(text, nth)), at_once);
}

void InjectIntoCall(const char* name, FaultKind kind, const char* function, const char* key,
                    int64_t nth, int64_t value) {
  Body& body = RunningBody();
  const EngineScope harness;
  body.Inject(name, ValueOrFail(name, FaultOfCall(kind, function, key, nth, value)));
}

// `make` returns the step from the function's arguments.
void ChangeCluster(const char* name, const auto& make) {
  const EngineScope harness;
  RunningBody().ChangeCluster(name, {ValueOrFail(name, make())});
}

ErrorOr<Step> StepOf(Op op) {
  Step step;
  step.op = op;
  return step;
}

void LeaveNodes(const char* name, std::span<const uint32_t> nodes) {
  const EngineScope harness;
  std::vector<Step> steps;
  for (const uint32_t node : nodes) steps.push_back(ValueOrFail(name, MemberStep(node, false, "")));
  RunningBody().ChangeCluster(name, std::move(steps));
}

// Fails the test if the file cannot be read. It stops reading behind the largest valid size.
std::string ContentOfFile(const char* name, const char* path) {
  std::string text;
  const int fd = Real().openat(AT_FDCWD, path, O_RDONLY | O_CLOEXEC);
  char block[4096];
  ssize_t size = fd < 0 ? -1 : 0;
  while (fd >= 0 && text.size() <= kMaxPlanTextSize) {
    size = Real().read(fd, block, sizeof block);
    if (size <= 0) break;
    text.append(block, static_cast<size_t>(size));
  }
  if (size < 0)
    RunningBody().Fail("", 0, std::string(name) + ": " + path + ": " + std::strerror(errno));
  Real().close(fd);
  return text;
}

void LoadPlan(const char* path) {
  const char* const name = "cmapsim_load_plan";
  const EngineScope harness;
  RunningBody().UsePlan(name, ContentOfFile(name, path), path);
}

void UseCluster(uint32_t nodes, uint32_t local_node) {
  const char* const name = "cmapsim_use_cluster";
  const EngineScope harness;
  RunningBody().UseCluster(name, ValueOrFail(name, ClusterOfSize(nodes, local_node)));
}

void LoadConfig(const char* path, uint32_t local_node) {
  const char* const name = "cmapsim_load_config";
  const EngineScope harness;
  const auto cluster = ClusterOfFile(ContentOfFile(name, path), local_node);
  RunningBody().UseCluster(name, ValueOrFail((name + std::string(": ") + path).c_str(), cluster));
}

int StartPeer(uint32_t node, const char* group, size_t size) {
  const EngineScope harness;
  return RunningBody().StartPeer(
      ValueOrFail("cmapsim_peer_join", JoinGroupStep(node, {group, size})));
}

void TakeStepOfPeer(const char* name, int peer, const auto& make) {
  const EngineScope harness;
  RunningBody().TakeStepOfPeer(name, peer, ValueOrFail(name, make()));
}

template <typename T>
const T* WithCount(std::span<const T> list, size_t* count) {
  *count = list.size();
  return list.data();
}

const char* NoteOfLastTest(cmapsim_topic topic, size_t* size) {
  const std::string& text = Result().notes().at(topic);
  *size = text.size();
  return text.c_str();
}

[[noreturn]] void Fail(const char* file, int line, const char* message) {
  RunningBody().Fail(file, line, message);
}

}  // namespace
}  // namespace unit
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the table's names are C's

extern "C" __attribute__((visibility("default"))) const cmapsim_host cmapsim_host_1 = {
    .version = CMAPSIM_HOST_VERSION,
    .run = &Run<&RunBody>,
    .fail = &Fail,
    .report = [](cmapsim_kind kind, const char* file, int line,
                 const char* message) { RunningBody().Report(kind, file, line, message); },
    .set = &SetValue,
    .set_string = &SetString,
    .delete_key = [](const char* key) { RunningBody().ChangeKey("cmapsim_delete", key, nullptr); },
    .get = [](const char* key) { return RunningBody().Get(key); },
    .kill = [] { RunningBody().ControlService(ServiceAction::kKill); },
    .start = [] { RunningBody().ControlService(ServiceAction::kStart); },
    .stop = [] { RunningBody().ControlService(ServiceAction::kStop); },
    .continue_service = [] { RunningBody().ControlService(ServiceAction::kContinue); },
    .inject = [](const char* fault,
                 int64_t nth) { InjectText("cmapsim_inject", fault, nth, /*at_once=*/false); },
    .now = [] { return RunningBody().Now(); },
    .advance = [](int64_t duration_ns) { RunningBody().Advance(duration_ns); },
    .after = [](int64_t delay_ns, void (*function)(void* context),
                void* context) { RunningBody().After(delay_ns, function, context); },
    .load_plan = &LoadPlan,
    .use_plan = [](const char* plan) { RunningBody().UsePlan("cmapsim_use_plan", plan, "plan"); },
    .trace = [] { return RunningBody().TraceText(); },
    .allow_leaks_of = [](int kinds) { RunningBody().AllowLeaks(kinds); },
    .in_body = [] { return Body::Current() != nullptr ? 1 : 0; },
    .state = [] { return RunningBody().State(); },
    .fair_fault = &GeneratedFault,
    .end = [] { RunningBody().Finish(); },
    .note =
        [](cmapsim_topic topic, const char* text, size_t size) {
          RunningBody().Note(topic, {text, size});
        },
    .noted = &NoteOfLastTest,
    .inject_now =
        [](const char* fault) { InjectText("cmapsim_inject_now", fault, 1, /*at_once=*/true); },
    .find_mocks = &FindMocks,
    .call_with_mocks = &CallWithMocks,
    .allow_unreached_faults = [] { RunningBody().AllowUnreachedFaults(); },
    .prepare_sanitizers = &PrepareSanitizers,
    .fail_call =
        [](const char* function, const char* key, int64_t nth, int error) {
          InjectIntoCall("cmapsim_fail_call", FaultKind::kLibcmapError, function, key, nth, error);
        },
    .delay_call =
        [](const char* function, const char* key, int64_t nth, int64_t delay_ns) {
          InjectIntoCall("cmapsim_delay_call", FaultKind::kLibcmapDelay, function, key, nth,
                         delay_ns);
        },
    .signal_call =
        [](const char* function, const char* key, int64_t nth, int signal) {
          InjectIntoCall("cmapsim_signal_call", FaultKind::kLibcmapSignal, function, key, nth,
                         signal);
        },
    .get_as = &GetAs,
    .reload =
        [](const cmapsim_setting* settings, size_t count) {
          ChangeCluster("cmapsim_reload", [&] { return ReloadStep({settings, count}); });
        },
    .join_node =
        [](uint32_t node, const char* address) {
          ChangeCluster("cmapsim_join_node", [&] { return MemberStep(node, true, address); });
        },
    .leave_node =
        [](uint32_t node) {
          LeaveNodes("cmapsim_leave_node", {&node, 1});
        },
    .is_real_corosync = [] { return g_has_real_corosync ? 1 : 0; },
    .run_case = &Run<&RunCase>,
    .prepare_cases = &PreloadVirtualHost,
    .run_case_in_world = &Run<&RunBodyOfCase>,
    .run_case_after_hang = &Run<&RunBodyAfterHang>,
    .allow_exit = [](int status) { RunningBody().AllowExit(status); },
    .use_cluster = &UseCluster,
    .load_config = &LoadConfig,
    .leave_nodes =
        [](const uint32_t* nodes, size_t count) {
          LeaveNodes("cmapsim_leave_nodes", {nodes, count});
        },
    .restart_node =
        [](uint32_t node) {
          ChangeCluster("cmapsim_restart_node", [&] { return ResetStep(node); });
        },
    .partition =
        [](const uint32_t* nodes, size_t count) {
          ChangeCluster("cmapsim_partition", [&] { return CutStep({nodes, count}); });
        },
    .heal = [] { ChangeCluster("cmapsim_heal", [] { return StepOf(Op::kHeal); }); },
    .members = [](size_t* count) { return WithCount(RunningBody().Members(), count); },
    .peer_join = &StartPeer,
    .peer_send =
        [](int peer, const void* data, size_t size) {
          TakeStepOfPeer("cmapsim_peer_send", peer, [&] {
            return SayStep({static_cast<const char*>(data), size});
          });
        },
    .peer_leave =
        [](int peer) {
          TakeStepOfPeer("cmapsim_peer_leave", peer, [] { return StepOf(Op::kLeaveGroup); });
        },
    .peer_received = [](int peer,
                        size_t* count) { return WithCount(RunningBody().ReceivedBy(peer), count); },
    .count_calls =
        [](int counts) { CallerInBody() = counts != 0 ? Caller::kClient : Caller::kHarness; },
};
