#include "testing/fuzz/search/report_deadline.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cinttypes>
#include <climits>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/core/fnv.h"
#include "sim/host/calls/harmless_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/injection/caller.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/output.h"
#include "testing/fuzz/search/evidence.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// It does not depend on -timeout, because the symbols of a report can take longer than an input.
constexpr itimerspec kTimeForReport = {.it_interval = {}, .it_value = {30, 0}};

constinit int g_status_at_deadline = 0;  // 0: no deadline is pending
constinit uint64_t g_run_of_deadline = 0;

bool WriteWithoutAllocation(int fd, std::initializer_list<std::string_view> parts) {
  for (const std::string_view part : parts) {
    if (write(fd, part.data(), part.size()) != std::ssize(part)) return false;
  }
  return true;
}

void SaveInputWithoutAllocation(const std::string& bytes) {
  static std::array<char, PATH_MAX> name;  // the signal's stack may be small
  const Engine& engine = TheEngine();
  std::snprintf(name.data(), name.size(), "%s%s-%016" PRIx64, engine.artifact_prefix.c_str(),
                g_status_at_deadline == kStatusOfTimeout ? "timeout" : "crash", Fnv(bytes));
  const char* const path =
      engine.artifact_path.empty() ? name.data() : engine.artifact_path.c_str();
  RestoreDirectory();
  const int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0666);
  if (fd >= 0 && WriteWithoutAllocation(fd, {bytes}))
    WriteWithoutAllocation(DescriptorOfMessages(),
                           {"cmapsim: saved the last input to ", path, "\n"});
}

void ExitAtDeadline(int /*signal*/) {
  // A handler of the target's own has recovered from the signal with siglongjmp(3).
  if (RunningInput::CountRuns() != g_run_of_deadline) {
    g_status_at_deadline = 0;
    return;
  }
  SetClient(Caller::kHarness);
  WriteWithoutAllocation(
      DescriptorOfMessages(),
      {"\ncmapsim: ", g_status_at_deadline == kStatusOfTimeout ? "timeout" : "crash",
       ": the report did not finish within 30 s. The client was probably interrupted inside malloc "
       "or free, which can indicate heap corruption\n"});
  if (RunningInput::purpose() != RunPurpose::kTrial) {
    ++TheEvidence().findings;
    if (TheEngine().searches && RunningInput::Latest() != nullptr)
      SaveInputWithoutAllocation(RunningInput::Latest()->bytes());
  }
  _exit(g_status_at_deadline);
}

}  // namespace

// The client's signals are simulated, so it has neither blocked nor handled the real one.
ReportDeadline::ReportDeadline(int status) {
  sigevent event = {};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGRTMIN;
  if (g_status_at_deadline != 0 || Real().timer_create(CLOCK_MONOTONIC, &event, &timer_) != 0)
    return;
  is_armed_ = true;
  g_status_at_deadline = status;
  g_run_of_deadline = RunningInput::CountRuns();
  struct sigaction action = {};
  action.sa_handler = &ExitAtDeadline;
  action.sa_flags = SA_RESTART;
  Real().sigaction(event.sigev_signo, &action, nullptr);
  timer_settime(timer_, 0, &kTimeForReport, nullptr);
}

ReportDeadline::~ReportDeadline() {
  if (!is_armed_) return;
  timer_delete(timer_);
  g_status_at_deadline = 0;
}

}  // namespace fuzz
}  // namespace cmapsim
