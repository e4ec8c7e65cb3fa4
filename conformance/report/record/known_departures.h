// Ranks the known departures that a check has met by their harm, for all reports.
//
//   const auto departures = KnownDeparturesOf({&report});
//   std::cout << DescribeHarm(departures) << "\n" << DescribePatches(departures) << "\n";
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// For a library of which BlocksAfterReadyPoll (situations_met.h) is true.
inline constexpr std::string_view kNoteOnBlockingDispatch =
    "Unlike corosync, this library skips the events of deleted trackers in CS_DISPATCH_ONE, and "
    "then blocks although poll reported the descriptor as ready. This violates cmap_fd_get(3), but "
    "cmapsim accepts it, because returning without a callback would violate cmap_dispatch(3). An "
    "event loop must use CS_DISPATCH_ONE_NONBLOCKING.";

enum class Harm : uint8_t { kCrash, kHang, kLostEvent, kOther };  // the worst first

// "crash", "hang", "lost event" or "other".
[[nodiscard]] std::string_view HarmName(Harm harm);

// The most harmful way in which a target is known to depart from one clause.
struct KnownDeparture {
  std::string clause;
  Harm harm = Harm::kOther;
  std::set<Harm> harms = {};              // of all its departures
  std::string situation = {};             // as a sentence; empty: the usual one
  std::string reason = {};                // of its expectation
  std::vector<std::string> patches = {};  // each corrects one of the clause's departures
  bool is_derived = false;                // the clause is judged as another one
};

// Returns one for each clause with that verdict in any report, the most harmful first.
[[nodiscard]] std::vector<KnownDeparture> KnownDeparturesOf(
    std::span<const TargetReport* const> reports);
// Whether kNoteOnBlockingDispatch applies to any of the reports.
[[nodiscard]] bool AnyBlocksAfterReadyPoll(std::span<const TargetReport* const> reports);

// "65 clauses have known departures: 3 with a crash, 2 with a hang, 1 with a lost event". A
// clause can count for several of them.
[[nodiscard]] std::string DescribeHarm(std::span<const KnownDeparture> departures);
// Names the clauses that have patches, and the command that writes these. Empty: there is none.
[[nodiscard]] std::string DescribePatches(std::span<const KnownDeparture> departures);

}  // namespace report
}  // namespace cmapsim
