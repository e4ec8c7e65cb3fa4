#include "conformance/programs/trials/waits.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "conformance/programs/trials/steps.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {

bool IsSleepCall(LibcCall call) {
  return call == LibcCall::sleep || call == LibcCall::usleep || call == LibcCall::nanosleep ||
         call == LibcCall::clock_nanosleep;
}

std::vector<Wait> WaitsIn(std::string_view trace) {
  std::vector<Wait> waits;
  std::array<int64_t, kLibcCallCount> counts{};
  Nanos before_ns = 0;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    // Skip the lines of steps and injections, which come during a wait and do not end it.
    if (line.mark == '@' || line.mark == '*') continue;
    const Nanos now_ns = ParseNumber<Nanos>(line.time).value_or(0);
    const Nanos begin_ns = std::exchange(before_ns, now_ns);
    const auto call = line.mark == '|' ? ParseLibcCall(line.Word(0)) : std::nullopt;
    if (!call) continue;
    const int64_t nth = ++counts[static_cast<size_t>(*call)];
    if (now_ns - begin_ns < kSecond) continue;
    const auto timeout_ns =
        IsSleepCall(*call) ? ParseNumber<Nanos>(line.Word(1)) : NumberIn(line.rest, "timeout");
    waits.push_back({*call, nth, begin_ns, now_ns, timeout_ns.value_or(-1)});
  }
  return waits;
}

bool EndsWithoutSignal(const Baseline& baseline) {
  return !baseline.waits && (baseline.signal_ns < 0 || baseline.run.end_ns < baseline.signal_ns);
}

Trial SignalJustBefore(const Wait& wait, int signal, Nanos late_ns) {
  Fault late;
  if (!ParseFaultName("host." + std::string(LibcCallName(wait.call)) + ".delay", late)) return {};
  late.nth = wait.nth;
  late.delay_ns = late_ns;
  const Nanos at_ns = wait.begin_ns + std::min(late_ns, wait.end_ns - wait.begin_ns) / 2;
  return {{late}, {SignalAt(signal, at_ns)}};
}

Trial SignalDuringRequestBefore(const Wait& wait, std::string_view trace, int signal,
                                Nanos quiet_ns) {
  std::array<int64_t, kLibcCallCount> counts{};
  std::optional<Fault> told;
  bool requests = false;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (ParseNumber<Nanos>(line.time).value_or(0) > wait.begin_ns) break;
    if (line.mark == '>' || line.mark == '<') requests = false;
    // Only the last call of libcmap counts: after earlier ones the program may see the signal.
    if (line.mark == '>') told.reset();
    if (line.mark != '|') continue;
    if (line.Word(0) == "service") requests = true;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call) continue;
    const int64_t nth = ++counts[static_cast<size_t>(*call)];
    if (!requests) continue;
    told = Fault{.kind = FaultKind::kHostSignal, .call = *call, .nth = nth, .number = signal};
  }
  if (!told) return {};
  const Value value = Value::Integer(ValueType::kUInt8, 1);
  return {{*told}, {ChangeAt(std::string(kNobodysKey), value, wait.begin_ns + quiet_ns)}};
}

FaultWaits::FaultWaits(std::string_view trace) {
  std::vector<Nanos>* answers = nullptr;  // the list whose last answer the program awaits
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|') answers = nullptr;
    if (line.mark != '|') continue;
    const std::string_view word = line.Word(0);
    if (word == "connect" || word == "service") {
      answers = word == "connect" ? &connections_ : &requests_;
      answers->push_back(0);
    }
    const Nanos timeout_ns = NumberIn(line.rest, "timeout").value_or(0);
    if (answers != nullptr) answers->back() = std::max(answers->back(), timeout_ns);
  }
}

Nanos FaultWaits::For(const Fault& fault) const {
  const FaultRow& row = RowOf(fault.kind);
  if (!row.Takes(FaultField::kDelay) || fault.nth < 1) return 0;
  if (row.counts != FaultCounts::kConnections && row.counts != FaultCounts::kRequests) return 0;
  const auto& waits = row.counts == FaultCounts::kConnections ? connections_ : requests_;
  const auto index = static_cast<size_t>(fault.nth - 1);
  return index < waits.size() ? waits[index] : 0;
}

}  // namespace programs
}  // namespace cmapsim
