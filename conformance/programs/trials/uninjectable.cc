#include "conformance/programs/trials/uninjectable.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <string_view>

#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/sweep/points.h"
#include "sim/core/lists.h"
#include "sim/plan/fairness/fair_faults.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/occurrences.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

std::vector<Fault> OneOfEachHostFault() {
  Occurrences once;
  once.calls.fill(1);
  std::vector<Fault> faults = FaultsAfter({}, once, {.robustness = false});
  std::ranges::copy(SignalsOf(once), std::back_inserter(faults));
  return faults;
}

}  // namespace

bool UninjectableFaults::Has(const Fault& fault) const {
  return std::ranges::any_of(faults, [&fault](const Fault& one) {
    return one.kind == fault.kind && one.call == fault.call;
  });
}

UninjectableFaults UninjectableFaultsOf(const ProgramOutcome& run) {
  const std::vector<Client> clients = ClientsIn(run.trace);
  const bool counts_client =
      !clients.empty() || NumberIn(SummaryIn(run.trace, "counts"), "connect");
  if (!counts_client && HasServiceRequest(run.trace)) {
    return {OneOfEachHostFault(), "host.*",
            "cmapsim cannot intercept the client's C library calls; link it dynamically, and build "
            "it without ThreadSanitizer or MemorySanitizer"};
  }
  const auto is_tested = [&clients](const OwnAllocator& one) {
    const auto is_it = [&one](const Client& client) { return one.program == client.name.data(); };
    return clients.empty() ? one.is_first : std::ranges::any_of(clients, is_it);
  };
  const auto found = std::ranges::find_if(run.own_allocators, is_tested);
  if (found == run.own_allocators.end()) return {};
  UninjectableFaults untested;
  for (const Fault& fault : OneOfEachHostFault()) {
    if (!Allocates(fault.call) || !IsFair(fault)) continue;
    untested.faults.push_back(fault);
    AddListed(untested.names, FaultName(fault));
  }
  untested.reason = found->program +
                    " defines malloc itself, as programs with clang's sanitizers do; build it "
                    "without a sanitizer, or with gcc's";
  return untested;
}

OtherRequests::OtherRequests(std::string_view trace) {
  constexpr std::array kPrefixes = {"cfg_", "cpg_", "quorum_", "votequorum_"};
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.Word(0) != "service") continue;
    const std::string_view name = FieldIn(line.rest, "request");
    if (std::ranges::any_of(kPrefixes, [name](auto prefix) { return name.starts_with(prefix); }))
      needs_ring_[NumberIn(line.rest, "nth").value_or(0)] = !FieldIn(line.rest, "needs").empty();
  }
}

bool OtherRequests::Exclude(const Fault& fault) const {
  constexpr int kTryAgain = 6;  // in cs_error_t
  const auto request = needs_ring_.find(fault.nth);
  if (RowOf(fault.kind).counts != FaultCounts::kRequests || request == needs_ring_.end())
    return false;
  return fault.kind == FaultKind::kServiceReplyError ? !request->second || fault.number != kTryAgain
                                                     : RowOf(fault.kind).Lies();
}

}  // namespace programs
}  // namespace cmapsim
