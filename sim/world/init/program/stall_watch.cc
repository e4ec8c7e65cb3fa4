#include "sim/world/init/program/stall_watch.h"

#include <algorithm>
#include <span>
#include <string>

#include "sim/core/text.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/plan_codec.h"
#include "sim/world/init/program/membership.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr Nanos kInterval = 20 * kSecond;
// This covers corosync's default timeouts, of which a quorum device's 30 s are the longest.
constexpr Nanos kLeastPatience = 60 * kSecond;

bool HasTimer(const Thread& thread) {
  return std::ranges::any_of(
      std::span(TheClock().timers).first(static_cast<size_t>(TheClock().timer_top)),
      [&thread](const Timer& timer) { return timer.pid == thread.pid && timer.due != kNever; });
}

bool IsTestBlocked() {
  return std::ranges::all_of(UsedThreads(), [](const Thread& thread) {
    if (thread.state == State::kFree || !thread.of_program) return true;
    return thread.state == State::kWaits && (thread.awaits & kOutside) == 0 &&
           (thread.deadline == kNever || thread.awaits_reply) && !HasTimer(thread);
  });
}

}  // namespace

std::optional<Nanos> StallWatch::NextTime() const {
  if (!TheAdopted().expected || std::ranges::none_of(nodes_, &IsActive)) return std::nullopt;
  return std::max(checked_ns_, TheInit().program_start) + kInterval;
}

void StallWatch::Check(bool expects_event) {
  const Nanos now_ns = TheClock().now;
  if (now_ns < NextTime().value_or(kNever)) return;
  checked_ns_ = now_ns;
  const Nanos last_event_ns = TheProgram().last_event;
  const std::pair<int64_t, Nanos> progress = {TheProgram().next_call, last_event_ns};
  const bool is_blocked = !expects_event && last_event_ns <= now_ns && IsTestBlocked();
  if (std::exchange(progress_, progress) != progress || !is_blocked) blocked_since_ns_ = kNever;
  if (!is_blocked) return;
  blocked_since_ns_ = std::min(blocked_since_ns_, now_ns);
  if (now_ns - blocked_since_ns_ >= Patience() && TheEnd().closing == WorldEnd::kNone)
    TheScheduler().until = std::min(TheScheduler().until, now_ns - last_event_ns);
}

Nanos StallWatch::Patience() const {
  if (DecodePlan(ScenarioOf(TheMemory())).value_or(Plan()).horizon_ns > 0) return kNever;
  auto keys = ConfigurationFile(nodes_.front().Configuration()).Keys();
  const auto number = [&keys](const char* key, int64_t usual = 0) {
    return static_cast<int64_t>(ParseNumber<uint32_t>(keys[key]).value_or(usual));
  };
  const TokenSettings usual;
  const TokenSettings settings = {number("totem.token", usual.token_ms),
                                  number("totem.token_coefficient", usual.coefficient_ms),
                                  number("totem.consensus")};
  const auto [token_ns, consensus_ns] = settings.TimeoutsFor(static_cast<int>(nodes_.size()));
  Nanos patience_ns = kLeastPatience + token_ns + consensus_ns;
  for (const char* const key :
       {"quorum.last_man_standing_window", "quorum.device.timeout", "quorum.device.sync_timeout"})
    patience_ns += number(key) * kMillisecond;
  for (const Fault& fault : FaultsOf(TheMemory()).faults) {
    if (fault.kind != FaultKind::kHostClockJump)
      patience_ns += std::min(fault.delay_ns, kNever - patience_ns);
  }
  return patience_ns;
}

}  // namespace init
}  // namespace cmapsim
