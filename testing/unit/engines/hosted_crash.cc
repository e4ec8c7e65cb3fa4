#include "testing/unit/engines/hosted_crash.h"

#include <sys/mman.h>

#include <array>
#include <csignal>
#include <cstring>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/core/text.h"
#include "sim/preload/facts/crash_record.h"
#include "testing/unit/engines/host_engine.h"
#include "testing/unit/refusal.h"

namespace cmapsim {
inline namespace unit {
namespace {

constinit SharedState* g_crash_record = nullptr;

// Such frames start each thread, and carry out the system call of abort(3).
void RemoveFramesOfVirtualHost(SharedState& record) {
  uint32_t size = 0;
  for (std::string_view rest(record.crash, record.crash_size); !rest.empty();) {
    const std::string_view frame = TakeTo(rest, "\n");
    if (frame.ends_with(kHostEngineFile)) continue;
    std::memmove(record.crash + size, frame.data(), frame.size() + 1);
    size += static_cast<uint32_t>(frame.size() + 1);
  }
  record.crash_size = size;
}

void OnCrashOfCase(int signal, siginfo_t* /*info*/, void* context) {
  if (g_test_engine != nullptr) g_test_engine->caller() = Caller::kHarness;
  RecordFrames(*g_crash_record, context);
  RemoveFramesOfVirtualHost(*g_crash_record);
  std::raise(signal);
}

}  // namespace

const SharedState& NewCrashRecord() {
  if (g_crash_record == nullptr) {
    void* const memory = mmap(nullptr, sizeof(SharedState), PROT_READ | PROT_WRITE,
                              MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED)
      RefuseTests(SystemError("cannot allocate memory for the stack of a crash").value());
    g_crash_record = static_cast<SharedState*>(memory);
  }
  g_crash_record->crash_size = 0;
  return *g_crash_record;
}

void RecordCrashOfCase() {
  static std::array<char, size_t{64} << 10> after_overflow;
  const stack_t stack = {after_overflow.data(), 0, after_overflow.size()};
  sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_sigaction = &OnCrashOfCase;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | static_cast<int>(SA_RESETHAND);
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGTRAP}) {
    // AddressSanitizer may have kept its handler, which prints the stack itself.
    struct sigaction before = {};
    sigaction(signal, nullptr, &before);
    if (before.sa_handler == SIG_DFL) sigaction(signal, &action, nullptr);
  }
}

}  // namespace unit
}  // namespace cmapsim
