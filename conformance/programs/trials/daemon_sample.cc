#include "conformance/programs/trials/daemon_sample.h"

#include <algorithm>
#include <csignal>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "conformance/programs/trials/trials.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr int kTryAgain = 6;  // in cs_error_t

// The numbers of the requests that a synchronisation refuses: the first of a kind on a connection.
std::set<int64_t> RequestsThatNeedRing(std::string_view trace) {
  std::set<std::pair<std::string_view, std::string_view>> met;
  std::set<int64_t> numbers;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.Word(0) != "service" || FieldIn(line.rest, "needs").empty()) continue;
    if (met.emplace(FieldIn(line.rest, "connection"), FieldIn(line.rest, "request")).second) {
      numbers.insert(NumberIn(line.rest, "nth").value_or(0));
    }
  }
  return numbers;
}

// Marks up to `most` trials, about equally many of each fault, evenly spaced over its points.
// Returns how many it has marked.
size_t MarkEvenly(const std::map<std::string, std::vector<size_t>>& faults, size_t most,
                  std::vector<bool>& kept) {
  std::vector<const std::vector<size_t>*> all;
  all.reserve(faults.size());
  for (const auto& [text, points] : faults) all.push_back(&points);
  std::ranges::stable_sort(all, {}, [](const auto* points) { return points->size(); });
  size_t marked = 0;
  for (size_t i = 0; i < all.size(); ++i) {
    const std::vector<size_t>& points = *all[i];
    const size_t share = std::min(points.size(), (most - marked) / (all.size() - i));
    for (size_t part = 0; part < share; ++part) {
      kept[points[(2 * part + 1) * points.size() / (2 * share)]] = true;
    }
    marked += share;
  }
  return marked;
}

// Finds the place in the program at which a fault is injected.
class Sites {
 public:
  explicit Sites(const std::vector<FirstCallAtSite>& places) {
    for (const FirstCallAtSite& place : places) {
      calls_.emplace(std::tuple(place.program, place.call, place.nth), place.site);
      calls_.emplace(std::tuple("", place.call, place.nth_of_first), place.site);
      // Libqb posts a semaphore for a request in shared memory, and sends one over sockets.
      if (place.call == LibcCall::sem_post || place.call == LibcCall::send) {
        requests_[place.next_request] = place.site;
      }
      // A multicast is counted before it is sent.
      if (place.call == LibcCall::sem_post || place.call == LibcCall::writev) {
        multicasts_.emplace(place.next_multicast - 1, place.site);
      }
      if (place.call == LibcCall::connect) connections_.emplace(place.next_connection, place.site);
    }
  }

  // 0: the program has been at that place before, or it is not known.
  [[nodiscard]] int64_t Of(const Fault& fault) const {
    const auto find = [](const auto& sites, const auto& key) {
      const auto site = sites.find(key);
      return site == sites.end() ? 0 : site->second;
    };
    switch (RowOf(fault.kind).counts) {
      case FaultCounts::kCalls:
        return find(calls_, std::tuple(std::string(fault.process.data()), fault.call, fault.nth));
      case FaultCounts::kRequests:
        return find(requests_, fault.nth);
      case FaultCounts::kConnections:
        return find(connections_, fault.nth);
      case FaultCounts::kMulticasts:
        return find(multicasts_, fault.nth);
      default:
        return 0;
    }
  }

 private:
  std::map<std::tuple<std::string, LibcCall, int64_t>, int64_t> calls_;
  std::map<int64_t, int64_t> requests_;
  std::map<int64_t, int64_t> connections_;
  std::map<int64_t, int64_t> multicasts_;
};

// Indices of trials, by their kind of fault. Each sort of disturbance gets its share of the runs.
class Shares {
 public:
  void Add(const Fault& fault, const std::string& kind, size_t index) {
    const bool kills = fault.kind == FaultKind::kHostSignal && fault.number == SIGKILL;
    (kills ? deaths_ : RowOf(fault.kind).OfHost() ? host_ : service_)[kind].push_back(index);
  }

  // Marks up to `most` trials, and returns how many.
  size_t Mark(size_t most, std::vector<bool>& kept) const {
    size_t of_host = 0;
    for (const auto& [kind, points] : host_) of_host += points.size();
    size_t left = most - MarkEvenly(deaths_, most / 4, kept);
    left -= MarkEvenly(service_, left - std::min(left / 2, of_host), kept);
    return most - left + MarkEvenly(host_, left, kept);
  }

 private:
  std::map<std::string, std::vector<size_t>> deaths_;
  std::map<std::string, std::vector<size_t>> service_;
  std::map<std::string, std::vector<size_t>> host_;
};

// Delays and signals are one kind at all calls: with a kind for each they would crowd out errors.
std::string KindOfFault(const Trial& trial) {
  const Fault& fault = trial.faults.front();
  if (!RowOf(fault.kind).OfHost() || fault.kind == FaultKind::kHostErrno)
    return DisturbanceText(trial);
  return std::string(RowOf(fault.kind).name) + std::to_string(fault.number) + fault.process.data();
}

}  // namespace

Sample KeepSample(const Baseline& baseline, std::vector<Trial>& trials) {
  // Costs in lines of a trace: the budget for all runs, and what corosync adds to each run.
  constexpr size_t kAll = 4'000'000;
  constexpr size_t kOfCorosync = 8'000;
  constexpr size_t kLeast = 30;
  constexpr size_t kForPlaces = 3;  // the budget may grow by this factor to cover all call sites
  const auto lines = static_cast<size_t>(std::ranges::count(baseline.run.trace, '\n'));
  const size_t most = std::max(kAll / (kOfCorosync + lines), kLeast);
  if (trials.size() <= most) return {};

  const std::set<int64_t> of_ring = RequestsThatNeedRing(baseline.run.trace);
  const Sites sites(baseline.places);
  const auto is_first_refusal = [&](const Fault& fault) {
    if (fault.kind == FaultKind::kServiceMulticastRefuse) return sites.Of(fault) != 0;
    return fault.kind == FaultKind::kServiceReplyError && fault.number == kTryAgain &&
           of_ring.contains(fault.nth);
  };
  std::set<std::pair<std::string, int64_t>> places;
  Shares firsts;
  Shares others;
  std::vector<bool> kept(trials.size());
  for (size_t i = 0; i < trials.size(); ++i) {
    const Fault* const fault = trials[i].faults.empty() ? nullptr : &trials[i].faults.front();
    kept[i] = fault == nullptr || is_first_refusal(*fault);
    if (kept[i]) continue;
    const std::string kind = KindOfFault(trials[i]);
    const int64_t site = sites.Of(*fault);
    (site != 0 && places.emplace(kind, site).second ? firsts : others).Add(*fault, kind, i);
  }
  Sample sample = {trials.size(), places.size(), firsts.Mark(kForPlaces * most, kept)};
  // Reserve a quarter for other trials: events, clocks and deaths of processes have no call site.
  others.Mark(std::max(most - std::min(most, sample.met), most / 4), kept);
  size_t index = 0;
  if (std::erase_if(trials, [&](const Trial& /*trial*/) { return !kept[index++]; }) == 0) return {};
  return sample;
}

}  // namespace programs
}  // namespace cmapsim
