// Writes what the service of a world does into the world's trace. It also delivers the steps that
// act on the program itself: signals and input.
//
//   ServiceTrace trace(plan, input);         // `input`: the writing end of the program's standard
//                                            // input, or -1
//   server::PlannedService service({.plan = plan, .environment = &trace});
//
// For a real corosync, the line "| corosync" records that the daemon accepts, refuses, closes,
// answers with an error, dies, starts, stops or continues.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/plan/client/trace_writer.h"
#include "sim/plan/plan.h"
#include "sim/service/server/server_environment.h"

namespace cmapsim {
inline namespace init {

class ServiceTrace : public server::ServerEnvironment {
 public:
  ServiceTrace(const Plan& plan, int input);

  void OnInjection(size_t fault, int64_t nth) override;
  void OnPoint(FaultKind kind, int64_t nth) override;
  void OnEvent() override;
  [[nodiscard]] const std::vector<Fault>* NewFaults() override;
  void OnVotequorumRefused() override;
  void OnRequest(int64_t connection, const wire::OtherRequest& request, int64_t nth) override;
  void OnUnsimulated(const std::string& message) override;
  void OnRequest(int64_t connection, const wire::Request& request, int64_t nth) override;
  void OnStep(const Step& step, std::string_view result) override;
  void OnLastKeys(std::string_view keys) override;
  void OnKeysHold(bool hold) override;
  void OnBacklog(bool waits) override;
  void OnListening(bool only) override;
  void Reach(const Step& step) override;

  // Begins the line "| corosync WORD". Null: the trace has no host level, or the program is over.
  [[nodiscard]] TraceWriter* OfCorosync(std::string_view word);

 private:
  [[nodiscard]] TraceWriter& Line(char mark);

  uint64_t plans_;  // TheScenario().plans when last seen, to detect a new plan
  std::vector<Fault> faults_;
  TraceWriter trace_;
  int input_;
  int noted_trackers_ = 0;
  int64_t inputs_left_ = 0;  // the steps `input` still to come; the last one closes `input_`
};

}  // namespace init
}  // namespace cmapsim
