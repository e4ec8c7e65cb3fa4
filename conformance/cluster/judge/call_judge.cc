#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/cluster/plan/client_calls.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// `wanted`: one word, or several with "|" between them.
bool HasWord(std::string_view answer, std::string_view wanted) {
  const std::string words = " " + std::string(answer) + " ";
  while (!wanted.empty()) {
    if (words.find(" " + std::string(TakeTo(wanted, "|")) + " ") != words.npos) return true;
  }
  return false;
}

class CallJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    if (event.kind == EventKind::kStep) OnStep(StepOf(event), event.As<ev::Step>().index);
    if (event.kind == EventKind::kKill) OnKill(event);
    const auto* const output = event.If<ev::Output>();
    if (output == nullptr || output->source != Source::kStep) return;
    const auto found = callers_.find({event.node, output->index});
    if (found != callers_.end()) OnAnswer(event, found->second);
  }

  void Finish(Nanos now, bool whole) override {
    for (const auto& [key, caller] : callers_) {
      if (!whole || caller.answered == caller.calls.size()) continue;
      const ClientCall& call = caller.calls[caller.answered];
      if (!caller.owes()) {
        verdicts_.LeaveOut({now}, NotJudgedReason::kPartial, {}, "part of " + Quoted(call.text()),
                           "the call had not returned when the run ended");
      } else if (call.function == "sleep" || call.function.ends_with("_dispatch")) {
        verdicts_.LeaveOut({now}, NotJudgedReason::kAsked, "command.expected", Quoted(call.text()),
                           "the run ended before the call returned");
      } else {
        verdicts_.Find({now, key.first}, "command.expected/ends",
                       Quoted(call.text()) + " does not return");
      }
    }
  }

 private:
  struct Caller {
    std::vector<ClientCall> calls;
    size_t answered = 0;

    // Whether the plan expects something of a call that has not answered yet.
    [[nodiscard]] bool owes() const {
      return std::any_of(calls.begin() + static_cast<ptrdiff_t>(answered), calls.end(),
                         [](const ClientCall& call) { return !call.expected.empty(); });
    }
  };

  void OnStep(const ClusterStep& step, size_t index) {
    for (int i = 0; i < plan_.size() && !step.calls.empty(); ++i) {
      if (step.is_on(i)) callers_[{i, index}] = {CallsIn(step.calls)};
    }
  }

  void OnKill(const ClusterEvent& event) {
    for (auto& [key, caller] : callers_) {
      if (key.first != event.node) continue;
      if (caller.owes()) {
        verdicts_.LeaveOut(event, NotJudgedReason::kAsked, "command.expected",
                           Quoted(caller.calls[caller.answered].text()),
                           "its node was killed before the call returned");
      }
      caller.answered = caller.calls.size();
    }
  }

  void OnAnswer(const ClusterEvent& event, Caller& caller) {
    if (caller.answered == caller.calls.size()) return;
    const ClientCall& call = caller.calls[caller.answered++];
    const std::string answer = event.As<ev::Output>().line.substr(call.text().size() + 2);
    for (const std::string& word : call.expected) {
      if (HasWord(answer, word)) continue;
      verdicts_.Find(event, "command.expected/" + call.function,
                     fmt::format("{} answers {}; expected {}", Quoted(call.text()), answer, word));
      // The later calls depend on this one, so their answers are not judged.
      caller.answered = caller.calls.size();
      return;
    }
  }

  std::map<std::pair<int, size_t>, Caller> callers_;  // by node and step
};

}  // namespace

std::unique_ptr<EventJudge> MakeCallJudge(ClusterJudgeState& all) {
  return std::make_unique<CallJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
