// Runs a service on a real machine by a plan, in real time: the initial keys, faults, and the steps
// of others, whose `after` counts from the start. Meanwhile people and scripts can send more steps
// and faults over a socket.
//
//   PlannedService service({.plan = plan, .name = "cmap", .control = "/tmp/control"});
//   if (auto begun = service.Start(); !begun) return FailWith(begun.error());
//   service.Run();     // clients can connect, until SIGTERM, SIGINT or SIGHUP
//
// The socket takes lines and answers each one with one or more lines. The last of these begins with
// a cs_error_t, or with "error: " if the line is invalid. A line is a step or a fault as in a plan,
// or `dump`, which returns a plan with the service's keys:
//
//   {op: set, key: test.a, value: uint8:1}            CS_OK
//   {op: get, key: test.a}                            CS_OK uint8:1
//   {op: service, action: stop}                       CS_OK
//   {fault: service.reply.delay, nth: 1, delay: 1s}   CS_OK
//
// The `after` of such a step counts from now, and CS_OK says only that the step is accepted.
//
// A stopped service does not answer. Then the next lines of the same connection wait, but other
// connections do not.
//
// A *guest*, a real process that has entered a world (sim/world/kernel/shared/adopted_process.h),
// sends *orders* instead: a zero, and then in one frame (server.h) the number of a step, 8 bytes,
// and EncodePlan of that step or of a fault. Such a step is one of the plan, and its `after` counts
// from now. An order never waits: the answer is "dead" or "stopped" if the service cannot give one.
// That of an empty plan is CS_OK with the numbers `clients` and `damaged` of PersistentCounters.
// With the number kReplacesPlan, the order is a whole plan, with which the service starts again.
#pragma once

#include <sys/types.h>

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "sim/core/scheduler.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"
#include "sim/service/server/service_process.h"

namespace cmapsim::server {

// Only a service that began with an empty plan, and has had no client or order, takes this order.
inline constexpr int64_t kReplacesPlan = -2;

struct PlannedServiceOptions {
  Plan plan;
  std::string name = "cmap";
  std::string control = {};    // path of the socket; empty: there is none
  bool serves_others = false;  // also cfg, CPG, quorum and votequorum
  // Gets a line for everything that did not go as planned.
  std::function<void(const std::string& line)> say = {};
  // At the end, gets the plan with the steps and faults that users have added,
  // and the lines of a trace for those that were carried out or injected.
  std::function<void(const Plan& plan, std::string_view trace)> conclude = {};
  bool serves_all = false;  // any user may connect
  bool has_guest = false;   // it takes orders
  // The guest is the client of a plan: statistics show it as they do on the virtual host.
  bool has_plan_client = false;
  bool tells_last_keys =
      false;  // to the ServerEnvironment, before the service is stopped or killed
  // Gets the results of the plan's steps and the injections of its faults, in place of `say`.
  ServerEnvironment* environment = nullptr;
  std::string spare_directory = {};  // for SpareRings
};

class PlannedService {
 public:
  explicit PlannedService(PlannedServiceOptions options);
  ~PlannedService();
  PlannedService(const PlannedService&) = delete;
  PlannedService& operator=(const PlannedService&) = delete;

  // Builds the tables that are the same for all plans. A world calls it before its snapshot.
  static void Prepare();

  [[nodiscard]] tl::expected<void, std::string> Start();
  // The steps' `after` counts from `begin` of CLOCK_MONOTONIC, or from now. Returns false if the
  // service ended by itself. `say` has then got a line about it, unless there is a refusal().
  [[nodiscard]] bool Run(std::optional<Nanos> begin = {});
  // Why Run has returned false, if a client has sent a request that is not simulated.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }
  // Gives the ServerEnvironment the keys when Run has returned, unless the service is dead.
  void TellLastKeys();

 private:
  enum Due : uint32_t { kStep, kOrdered, kStart, kContinue };
  struct User {
    std::string lines;  // not yet looked at
    bool waits = false;
  };
  // Who gets the answer to a question to the service: a user, or a step of the plan.
  struct Question {
    int user = -1;
    const Step* step = nullptr;
    bool dump = false;
    bool wants_text = false;  // the command is 'Q'
  };

  [[nodiscard]] tl::expected<void, std::string> ListenOnControlSocket();
  void ScheduleStepsOfPlan();
  void ReplacePlan(int user, Plan plan);
  void Say(const std::string& line) const;
  void CarryOut(const Step& step, int user);
  void ScheduleOrCarryOut(const Step& step, int user);
  void ActOnService(ServiceAction action);
  void AskService(const std::string& command, const Question& question);
  void DeliverAnswer(const Question& question, std::string_view answer);
  void SendToUser(int user, const std::string& text);
  [[nodiscard]] bool TakeNotice(std::string_view frame);
  [[nodiscard]] bool OutlivesService(const Step& step);
  void TakeStepWithoutService(const Step& step, int user);
  void AnswerQuestionOfTest(int user, int64_t question, const Step& step);
  void ReadAnswers();
  void AwaitAnswers();
  void HandleProcessChange();
  void FailOpenQuestions();
  void ReceiveFromUser(int fd);
  void ExecuteInputOfAllUsers();
  void ExecuteInputOf(int fd);
  void ExecuteLine(int user, const std::string& line);
  void ExecuteEncodedOrder(int user, std::string_view order);
  void ArmFaults(int user, const Plan& plan, bool at_once = false);
  void TraceStep(const Step& step, std::string_view result);
  void ReportPlanAndTrace();

  PlannedServiceOptions options_;
  cmap::KeyTable keys_;
  ServiceProcess service_;
  Scheduler scheduler_;
  Nanos begin_ns_ = 0;  // from when the steps of the plan count
  int signals_ = -1;
  int listener_ = -1;
  std::map<int, User> users_;  // by descriptor
  std::deque<Question> asked_;
  std::deque<Step> ordered_;  // questions have pointers to them
  bool failed_ = false;
  std::string refusal_;
  std::vector<Fault> added_faults_;  // for `conclude`
  std::string traced_steps_;
};

}  // namespace cmapsim::server
