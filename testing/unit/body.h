// Runs the body of a user's test, its function, in a world or on the virtual host (engines/).
//
//   Body body(engine, reports, plan, true); // in the body's process
//   body.Run(function, context);            // returns when the function has returned
//
// While it runs, Body::Current() carries out the functions of cmapsim/test.h, also in the body's
// threads and forked children. They belong to the harness: their own calls are not counted.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/plan.h"
#include "testing/unit/engines/test_engine.h"
#include "testing/unit/reports.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {

// The duration of a function of cmapsim/test.h, during which other threads may get the turn.
class TestCall {
 public:
  TestCall() { SynchronizeTestThread(); }
  ~TestCall() { SynchronizeTestThread(); }
  TestCall(const TestCall&) = delete;
  TestCall& operator=(const TestCall&) = delete;

 private:
  const EngineScope harness_;
};

// A running test body. It implements the functions of cmapsim/test.h.
class Body {
 public:
  // `plan` is that with which the world has begun. `is_forked` is false if the test program's own
  // process runs the body.
  Body(TestEngine& engine, const Reports& reports, Plan plan, bool is_forked)
      : engine_(engine), is_forked_(is_forked), reports_(reports), plan_(std::move(plan)) {}
  ~Body();
  Body(const Body&) = delete;
  Body& operator=(const Body&) = delete;

  void Run(void (*body)(void* context), void* context);
  // The calling process is about to exit.
  void BeforeExit(int status);
  [[noreturn]] void EndProcess(int status) const;

  // Null outside of a body.
  [[nodiscard]] static Body* Current();

  // The functions of cmapsim/test.h; `function_name` is for messages.
  [[noreturn]] void Fail(std::string_view file, int line, std::string_view message);
  void Report(cmapsim_kind kind, std::string_view file, int line, std::string_view message);
  [[noreturn]] void Finish();
  void Note(cmapsim_topic topic, std::string_view text) { reports_.Note(topic, text); }
  // Without a value, it deletes the key.
  void ChangeKey(const char* function_name, const char* name, const Value* value);
  [[nodiscard]] const char* Get(const char* key);
  void ControlService(ServiceAction action);
  [[nodiscard]] cmapsim_service_state State();
  void Inject(const char* function, Fault added, bool at_once = false);
  void Advance(int64_t duration_ns);
  void After(int64_t delay_ns, void (*function)(void* context), void* context);
  void UsePlan(const char* function_name, std::string_view text, std::string_view name);
  [[nodiscard]] const char* TraceText();
  [[nodiscard]] int64_t Now() const;
  void AllowLeaks(int kinds);
  void AllowExit(int status);
  void AllowUnreachedFaults() { allows_unreached_faults_ = true; }
  [[nodiscard]] bool has_reports() const { return !reports_.empty(); }
  [[nodiscard]] bool forked() const { return is_forked_; }

  // Those for the cluster are in body_cluster.cc.
  void UseCluster(const char* function_name, const PlannedCluster& cluster);
  // The steps are a reload, or changes of the membership that happen together.
  void ChangeCluster(const char* function_name, std::vector<Step> steps);
  [[nodiscard]] std::span<const uint32_t> Members();
  [[nodiscard]] int StartPeer(Step join);
  // `step` is a `say` or a `leave_group`, without its process.
  void TakeStepOfPeer(const char* function_name, int peer, Step step);
  [[nodiscard]] std::span<const cmapsim_message> ReceivedBy(int peer);

 private:
  struct Peer {
    uint32_t node;
    bool has_left = false;
    std::deque<std::string> texts = {};  // to which `messages` point
    std::vector<cmapsim_message> messages = {};
  };

  [[noreturn]] void FailForMisuse(const char* function_name, const std::string& problem);
  // Ends the test program with status 2 unless the service is the real corosync.
  void UseConfigurationOfCommand();
  std::string AskWhenSettled(int64_t question);
  void CheckAnswerToChange(const char* function_name, const Step& step, const std::string& answer);
  void RequireStartOfTest(const char* function_name, bool is_repeated);
  // Makes `plan` that of the test. That may start the body again in a new world.
  // `origin` begins its error messages.
  void SwitchToPlan(const char* function_name, const std::string& origin, Plan plan);
  // Only the real corosync takes several steps at once.
  [[nodiscard]] std::string SendSteps(std::vector<Step> steps);
  // Sends steps that change the map, and returns the answer of a running service. Steps that are
  // dropped because a fault has killed the service count as CS_OK.
  [[nodiscard]] std::string SendChange(const char* function_name, const std::vector<Step>& steps);
  [[nodiscard]] Peer& FindPeer(const char* function_name, int peer);
  void CheckAnswerOfPeer(const char* function_name, uint32_t node, const std::string& answer);
  // Returns the service's answer to a read of the key.
  [[nodiscard]] std::string Read(const std::string& key);
  [[nodiscard]] static bool MayServiceHaveDied();
  // Returns when the service is not stopped.
  void AwaitService(const char* function_name);
  // Whether the fault would crash a library in the present call, whatever the client does.
  [[nodiscard]] bool WithholdsFault(size_t index, const Fault& fault);
  void RefuseIfUninjectable(const Fault& fault);
  // Fails a unit test whose faults or steps have not happened. A case only notes its faults.
  void ReportUnreached();
  // Whether a longjmp(3) to this stack pointer is the client's, and leaves the body.
  [[nodiscard]] bool JumpLeavesBody(uintptr_t stack) const;
  [[noreturn]] void End(std::string_view ending);

  TestEngine& engine_;
  const bool is_forked_;
  Reports reports_;
  Plan plan_;
  bool has_given_plan_ = false;  // by a call in this run of the body
  bool has_given_cluster_ = false;
  bool has_cluster_of_command_ = false;  // from --config, for the simulated corosync
  std::map<int, Peer> peers_;
  std::vector<uint32_t> members_;  // the answer of Members
  int32_t steps_ = 0;              // the steps that the body has added to those of the plan
  std::string answer_;             // of Get
  std::string trace_answer_;       // of TraceText
  std::map<size_t, int64_t> requested_nth_;  // by the index of a fault; engines add earlier calls
  std::set<size_t> withheld_faults_;
  uintptr_t body_frame_ = 0;
  uintptr_t stack_end_ = 0;  // the test program's frames lie between these two
  int checked_leaks_ = CMAPSIM_LEAK_ALL;
  bool allows_unreached_faults_ = false;
  bool used_ = false;  // the body has called one of these functions
};

}  // namespace unit
}  // namespace cmapsim
