// Tells whether the service runs, by the lines of its steps ("@") and of its faults ("*").
//
//   ServiceModel service;
//   for (const Moment& moment : history.moments) service.Follow(moment);
//   service.SurelyDead(), service.PerhapsDead()
//
// "Perhaps" differs from "surely" only in live runs, while a step of the service is in flight.
#pragma once

#include <cstdint>
#include <optional>

#include "conformance/judge/history.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// Follows a trace, and knows whether the service is running, stopped or dead.
class ServiceModel {
 public:
  // A real daemon takes up to `slack_ns` longer to come back than a fault says.
  explicit ServiceModel(Nanos slack_ns = 0) : slack_ns_(slack_ns) {}

  // If the service comes back by itself, it counts as away until after that instant.
  void Follow(const Moment& moment);
  void AdvanceTo(Nanos now_ns);
  // The service has answered, so a restart is over.
  void NoteAnswer();
  // A step of the service took effect.
  void ApplyAction(ServiceAction action);
  // In a live run, a step of the service is now in flight (`delta` 1) or no longer (-1). It can
  // take effect at any time in between.
  void PendingStep(ServiceAction action, int32_t delta);

  [[nodiscard]] bool SurelyDead() const { return dead_; }
  [[nodiscard]] bool PerhapsDead() const { return dead_ || kills_under_way_ > 0; }
  [[nodiscard]] bool PerhapsStopped() const { return stopped_ || stops_under_way_ > 0; }
  // Counts deaths: connections of an earlier epoch are broken.
  [[nodiscard]] int32_t epoch() const { return epoch_; }
  // For a connection that was made in this epoch.
  [[nodiscard]] bool SurelyDead(int32_t epoch) const { return dead_ || epoch != epoch_; }
  [[nodiscard]] bool PerhapsDead(int32_t epoch) const { return PerhapsDead() || epoch != epoch_; }

 private:
  Nanos slack_ns_;
  bool dead_ = false;
  bool stopped_ = false;
  std::optional<Nanos> back_ns_;  // when a restart or a pause is over
  bool restarts_ = false;         // it is a restart
  int32_t kills_under_way_ = 0;
  int32_t stops_under_way_ = 0;
  int32_t epoch_ = 0;
};

}  // namespace judge
}  // namespace cmapsim
