#include "sim/cluster/init/power_control.h"

#include <algorithm>
#include <span>
#include <utility>

#include "sim/cluster/init/recorder.h"

namespace cmapsim {
inline namespace init {

void PowerControl::ScheduleBoot(int node) {
  if (Has(dead_, node) || plan_.boot == kNeverBoots) return;
  StatusOfNode(node).boots_at = WorldTime() + plan_.boot;
}

void PowerControl::Reset(int node, PowerCause cause, bool boots, int by, const std::string& who) {
  has_reset_ = true;
  TheCluster().changed_at = WorldTime();
  StatusOfNode(node).boots_at = 0;
  NodeDevices& devices = DevicesAt(node);
  const bool is_asked = std::exchange(devices.is_reset_asked, false) ||
                        (cause == PowerCause::kWatchdog && devices.watchdog.is_opened_by_step);
  if (At(node).has_power()) {
    Note(node, ev::Power{cause, by, is_asked, who});
    ++resets_[static_cast<size_t>(node)];
    if (is_asked) std::ranges::fill(resets_, 0);
    StatusOfNode(node).has_crashed = cause == PowerCause::kCrash;
    At(node).Reset();
  }
  if (boots) ScheduleBoot(node);
}

void PowerControl::Take(const ClusterStep& step) {
  for (int node = 0; node < plan_.size(); ++node) {
    if (!step.is_on(node)) continue;
    if (step.verb == Verb::kKill) dead_ |= Only(node);
    if (step.verb == Verb::kStart || step.verb == Verb::kReset) dead_ &= ~Only(node);
    if (step.verb == Verb::kKill || step.verb == Verb::kStart) StatusOfNode(node).boots_at = 0;
    if (step.verb == Verb::kReset) Reset(node, PowerCause::kStep, /*boots=*/true);
  }
  std::ranges::fill(resets_, 0);
}

void PowerControl::CarryOut(const PowerRequest& request) {
  const int node = request.target;
  if (request.effect != FenceEffect::kOn) {
    return Reset(node, PowerCause::kFenced, request.effect == FenceEffect::kReboot, request.by);
  }
  if (!At(node).has_power() && StatusOfNode(node).boots_at == 0) ScheduleBoot(node);
}

void PowerControl::Advance() {
  const Nanos now = WorldTime();
  for (PowerRequest& request : TheCluster().requests) {
    if (TheCluster().open_requests == 0) break;
    if (request.due == 0 || request.due > now) continue;
    CarryOut(request);
    request.due = 0;
    --TheCluster().open_requests;
  }
  for (int node = 0; node < plan_.size(); ++node) {
    const NodeDevices& devices = DevicesAt(node);
    if (devices.halt != ShutdownRequest::kNone) {
      const PowerCause cause = devices.halt == ShutdownRequest::kRestart ? PowerCause::kRestart
                               : devices.halt == ShutdownRequest::kCrash ? PowerCause::kCrash
                                                                         : PowerCause::kPowerOff;
      Reset(node, cause, cause != PowerCause::kPowerOff, kNoNode, devices.halter.data());
    }
    if (devices.watchdog.due != 0 && devices.watchdog.due <= now) {
      {
        const OnNode here(node);
        CallKernel(kStopClosedWatchdog);
      }
      if (devices.watchdog.due != 0) Reset(node, PowerCause::kWatchdog, /*boots=*/true);
    }
    if (Nanos& boots_at = StatusOfNode(node).boots_at; boots_at != 0 && boots_at <= now) {
      boots_at = 0;
      TheCluster().changed_at = now;
      Note(node, ev::Boot());
      At(node).Take({.verb = Verb::kStart}, 0);
    }
  }
}

Nanos PowerControl::next_due() const {
  Nanos next = kNever;
  const auto take = [&](Nanos due) { next = due == 0 ? next : std::min(next, due); };
  for (int node = 0; node < plan_.size(); ++node) {
    take(DevicesAt(node).watchdog.due);
    take(StatusOfNode(node).boots_at);
  }
  if (TheCluster().open_requests == 0) return next;
  for (const PowerRequest& request : TheCluster().requests) take(request.due);
  return next;
}

bool PowerControl::is_in_use() const { return has_reset_ || next_due() != kNever || is_busy(); }

bool PowerControl::is_busy() const {
  for (int node = 0; node < plan_.size(); ++node) {
    if (StatusOfNode(node).boots_at != 0 || DevicesAt(node).halt != ShutdownRequest::kNone)
      return true;
  }
  return TheCluster().open_requests != 0;
}

bool PowerControl::has_loop() const { return std::ranges::max(resets_) >= kResetsOfLoop; }

Nanos PowerControl::longest_timeout() const {
  Nanos longest = 0;
  for (const NodeDevices& devices : std::span(TheDevices().nodes).first(plan_.nodes.size())) {
    if (devices.watchdog.due != 0) longest = std::max(longest, devices.watchdog.timeout);
  }
  return longest == 0 ? 0 : longest + plan_.watchdog;
}

}  // namespace init
}  // namespace cmapsim
