#include "conformance/judge/model/service_model.h"

namespace cmapsim {
inline namespace judge {

void ServiceModel::AdvanceTo(Nanos now_ns) {
  if (!back_ns_ || now_ns <= *back_ns_) return;
  ApplyAction(restarts_ ? ServiceAction::kStart : ServiceAction::kContinue);
  back_ns_.reset();
}

void ServiceModel::NoteAnswer() {
  if (back_ns_ && restarts_) AdvanceTo(*back_ns_ + 1);
}

void ServiceModel::Follow(const Moment& moment) {
  AdvanceTo(moment.event->at_ns);
  if (moment.kind == Moment::Kind::kOther && moment.step->op == Op::kService) {
    ApplyAction(moment.step->action);
  }
  if (moment.kind != Moment::Kind::kFault) return;
  const FaultMeaning meaning = MeaningOf(moment.fault->kind);
  const bool kills = meaning == FaultMeaning::kKills || meaning == FaultMeaning::kRestarts;
  if (!kills && meaning != FaultMeaning::kStops && meaning != FaultMeaning::kPauses) return;
  // A fault can stop only a service that is running, so any earlier outage is over.
  if (!kills) ApplyAction(ServiceAction::kStart);
  back_ns_.reset();
  ApplyAction(kills ? ServiceAction::kKill : ServiceAction::kStop);
  if (meaning == FaultMeaning::kRestarts || meaning == FaultMeaning::kPauses) {
    back_ns_ = moment.event->at_ns + moment.fault->delay_ns + slack_ns_;
    restarts_ = kills;
  }
}

void ServiceModel::ApplyAction(ServiceAction action) {
  if (action == ServiceAction::kKill && !dead_) ++epoch_;
  if (action == ServiceAction::kKill) dead_ = true;
  if (action == ServiceAction::kStart) dead_ = false;
  stopped_ = action == ServiceAction::kStop && !dead_;
}

void ServiceModel::PendingStep(ServiceAction action, int32_t delta) {
  if (action == ServiceAction::kKill) kills_under_way_ += delta;
  if (action == ServiceAction::kStop) stops_under_way_ += delta;
}

}  // namespace judge
}  // namespace cmapsim
