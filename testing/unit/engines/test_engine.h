// What runs the body of a test: a world (world_engine.h), or the virtual host (host_engine.h).
//
// Body (../body.h) implements cmapsim/test.h with this interface, so both engines have the same
// rules and messages. Call its functions as the harness.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/injection/caller.h"
#include "sim/plan/plan.h"
#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace unit {

// Both hold unless the test's plan says otherwise. Unlike a plan's steps, test code reads clocks
// while it works, so a call takes time.
inline constexpr Nanos kHorizonOfTests = 30 * kDay;
inline constexpr Nanos kCallTimeOfTests = 1;

enum class Resource : uint8_t { kDescriptor, kThread };

class TestEngine {
 public:
  virtual ~TestEngine() = default;

  // Whether the thread is in a library call whose allocations the caller does not own.
  [[nodiscard]] bool IsAllocatingForLibcmap() { return AllocatesForItself(running_function()); }
  // Whether the thread is in a library call that opens a connection.
  [[nodiscard]] bool IsConnecting() {
    return running_function() != nullptr && running_function()->Connects();
  }

  // Whose code the calling thread runs. Each engine's library has its own variable for that.
  [[nodiscard]] virtual Caller& caller() = 0;
  // The library function that the calling thread is in, or null. That variable is separate too.
  [[nodiscard]] virtual const WrappedFunction* running_function() = 0;
  // It has the handles of the body.
  [[nodiscard]] virtual const CallWrapper& calls() = 0;
  // While it is set, the plan's schedule does not switch away from the calling thread.
  [[nodiscard]] virtual bool& keeps_turn() = 0;
  // False in a process that the body has forked.
  [[nodiscard]] virtual bool IsProcessOfBody() = 0;
  [[nodiscard]] virtual bool HasRealCorosync() = 0;
  // Whether the body has tried to connect to the service.
  [[nodiscard]] virtual bool HasConnected() = 0;

  // Replaces the empty plan with which the body began. Returns false if that needs a new world.
  [[nodiscard]] virtual ErrorOr<bool> BeginPlan(const Plan& plan) = 0;
  // Answers as the service of a world does (sim/service/server/planned_service.h).
  [[nodiscard]] virtual std::string RequestStep(const Step& step) = 0;
  // `question` is kAsksForMembers or the like (sim/service/server/endpoint.h).
  [[nodiscard]] virtual std::string Ask(int64_t question, const Step& step) = 0;
  // The keys that the simulated service had when it was stopped or killed.
  [[nodiscard]] virtual std::vector<FirstKey> LastKeys() = 0;
  // Its occurrences count from now on. `at_once`: the service does not wait for a request.
  [[nodiscard]] virtual ErrorOr<void> AddFault(Fault fault, bool at_once) = 0;
  // See Injector::WithholdIf.
  virtual void WithholdFaultsIf(bool (*withholds)(size_t index, const Fault& fault)) = 0;
  // Those of the plan come first.
  [[nodiscard]] virtual std::vector<Fault> Faults() = 0;
  [[nodiscard]] virtual std::string_view Trace() = 0;

  // Since the body began.
  [[nodiscard]] virtual Nanos Now() = 0;
  virtual void Sleep(Nanos duration_ns) = 0;
  // Calls the function as client code, in a new thread. Returns false if that cannot be started.
  [[nodiscard]] virtual bool CallLater(Nanos delay_ns, void (*function)(void*), void* context) = 0;

  // From now on, each new descriptor and thread is passed to RecordOrigin (leaks/origins.h).
  // The virtual host is in another library, so it needs that function as an argument.
  using OriginRecorder = void (*)(Resource kind, int number, std::string_view call);
  virtual void WatchCreations(OriginRecorder record) = 0;
  [[nodiscard]] virtual bool IsOpen(int fd) = 0;
  // The numbers of the threads that have not ended, except the caller and those of CallLater.
  [[nodiscard]] virtual std::vector<int> OtherThreads() = 0;

  // The body has returned, and its process ends next.
  virtual void NoteReturn() = 0;
  // The body's process ends next, with this ending of its trace.
  virtual void NoteEnding(std::string_view ending) = 0;
};

// The engine of the body that runs in this process. Null: there is none.
[[gnu::visibility("hidden")]] inline constinit TestEngine* g_test_engine = nullptr;

// Use these two in place of t_client and HarnessScope, which know only worlds.
[[nodiscard]] inline Caller& CallerInBody() {
  return g_test_engine == nullptr ? t_client : g_test_engine->caller();
}
class EngineScope {
 public:
  EngineScope() = default;
  ~EngineScope() { caller_ = before_; }
  EngineScope(const EngineScope&) = delete;
  EngineScope& operator=(const EngineScope&) = delete;

 private:
  Caller& caller_ = CallerInBody();
  const Caller before_ = std::exchange(caller_, Caller::kHarness);
};

}  // namespace unit
}  // namespace cmapsim
