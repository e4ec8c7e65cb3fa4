#include "testing/fuzz/services/environment.h"

#include <string>
#include <utility>

#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/connections.h"
#include "testing/fuzz/services/event_callbacks.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

void TakeServiceStep(ServiceAction action) {
  Step& step = RunningInput::Current()->AddLaterStep(Op::kService);
  step.action = action;
  g_host->CarryOut(step);
}

class FuzzerEnvironment final : public model::Environment {
 public:
  Nanos Now() override { return g_host->Now(); }
  void SetTimer(Nanos at_ns, std::function<void()> function) override {
    SetServiceTimer(at_ns, std::move(function));
  }
  void Send(model::ConnectionId to, model::Event event, Nanos delay_ns) override {
    const ServiceConnection& connection = ConnectionWithId(to);
    if (connection.IsAlive())
      connection.socket->Send(CallbackFor(connection, std::move(event)), delay_ns);
  }
  void AnswerShutdown(model::ConnectionId to, cs_error_t result) override {
    ConnectionWithId(to).deferred_reply = result;
  }

  void SetMemberStatus(uint32_t id, bool has_joined, const std::string& address) override {
    Step& step = RunningInput::Current()->AddLaterStep(Op::kMember);
    step.node = id;
    step.joined = has_joined;
    step.name = address;
    g_host->CarryOut(step);
  }

  // corosync starts again a second later. If the shutdown is a fault of the input, the plan lasts
  // until then. A program could ask for shutdowns of its own forever.
  void ShutDown(bool is_for_client) override {
    const auto after = [is_for_client](Nanos delay_ns) {
      if (!is_for_client) RunningInput::Current()->ExtendPlan(g_host->Now() + delay_ns);
      return g_host->Now() + delay_ns;
    };
    SetServiceTimer(after(kMillisecond), [after] {
      TakeServiceStep(ServiceAction::kKill);
      RunAt(after(kSecond), [] { TakeServiceStep(ServiceAction::kStart); });
    });
  }

  void OnVotequorumKeySet() override {
    if (!ServiceConnections().empty()) return;
    RunningInput::Current()->RecordFactOutsidePlan(
        "votequorum changed its keys, which happens under `cmapsim run` only after the program has "
        "connected to cfg, CPG or quorum");
  }
};

FuzzerEnvironment g_fuzzer_environment;

}  // namespace

model::Environment& EnvironmentOfFuzzer() { return g_fuzzer_environment; }

}  // namespace fuzz
}  // namespace cmapsim
