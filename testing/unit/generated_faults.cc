#include "testing/unit/generated_faults.h"

#include <csignal>
#include <deque>
#include <string>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/fairness/fair_faults.h"
#include "sim/plan/trace/trace.h"
#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {
namespace {

std::string TextOfFault(const Fault& fault) {
  const FaultRow& row = RowOf(fault.kind);
  std::string text = FaultName(fault);
  if (row.Takes(FaultField::kErrno)) text += ", errno: " + ErrnoName(fault.number);
  if (row.Takes(FaultField::kError)) text += ", error: " + CsErrorName(fault.number);
  if (row.Takes(FaultField::kJump)) text += ", jump: " + FormatDuration(fault.delay_ns);
  if (row.Takes(FaultField::kSignal)) {
    text += ", signal: " + SignalName(fault.number) +
            ", call: " + std::string(LibcCallName(fault.call));
  }
  return text;
}

// A restart gets a shorter delay than other faults, because a client tries to connect again and
// again while the service is away, which costs real time.
Nanos LongestDelayOf(const FaultRow& row) {
  if (!row.Takes(FaultField::kDelay)) return 0;
  return row.meaning == FaultMeaning::kRestarts ? 60 * kSecond : 2 * kHour;
}

struct GeneratedFaults {
  GeneratedFaults() {
    for (const bool of_host : {false, true}) {
      for (const FaultRow& row : FaultTable()) {
        if (row.OfHost() == of_host) Add(row);
      }
    }
  }

  void Add(const FaultRow& row) {
    const std::vector<Fault> variants = FaultsOfTests(row.kind);
    for (const Fault& fault : variants) {
      const int signal = row.kind == FaultKind::kHostSignal ? fault.number : 0;
      rows.push_back({.fault = texts.emplace_back(TextOfFault(fault)).c_str(),
                      .kind = static_cast<cmapsim_fault_kind>(GroupOf(row)),
                      .weight = row.weight / static_cast<int>(variants.size()),
                      .longest_ns = LongestDelayOf(row),
                      .signal = signal,
                      .signal_flags = signal == kRestartingSignal ? SA_RESTART : 0,
                      .at_any_time = NeedsNoRequest(row) ? 1 : 0});
    }
  }

  std::deque<std::string> texts;
  std::vector<cmapsim_fault_row> rows;
};

}  // namespace

const cmapsim_fault_row* GeneratedFault(size_t index) {
  const EngineScope harness;
  static const auto* const all = new GeneratedFaults;
  return index < all->rows.size() ? &all->rows[index] : nullptr;
}

}  // namespace unit
}  // namespace cmapsim
