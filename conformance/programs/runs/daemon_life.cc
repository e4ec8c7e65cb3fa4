#include "conformance/programs/runs/daemon_life.h"

#include <algorithm>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Masks the numbers of nodes, processes and connections in a key, so that runs can be compared.
std::string WithoutNumbers(std::string_view key) {
  std::string plain;
  while (!key.empty()) {
    std::string_view part = TakeTo(key, ".");
    const size_t digit = part.find_first_of("0123456789");
    plain.append(part.substr(0, digit)).append(digit == part.npos ? "" : "N");
    if (!key.empty()) plain += '.';
  }
  return plain;
}

bool Subscribes(std::string_view request) {
  return request == "track_add" || request.ends_with("_trackstart") || request == "cpg_join" ||
         request == "votequorum_qdevice_register";
}

bool Unsubscribes(std::string_view request) {
  return request.ends_with("_trackstop") || request == "cpg_leave" ||
         request == "votequorum_qdevice_unregister";
}

class LifeReader {
 public:
  explicit LifeReader(Nanos until_ns) : until_ns_(until_ns) {}

  DaemonSummary Read(std::string_view trace) {
    while (!trace.empty()) {
      const TraceLine line = TakeLine(trace);
      now_ns_ = ParseNumber<Nanos>(line.time).value_or(now_ns_);
      std::string_view rest = line.rest;
      std::string_view word = line.mark == '|' ? TakeWord(rest) : "";
      if (word == "processes") ReadCensus(rest);
      if (now_ns_ >= until_ns_) continue;
      if (word == "in") word = line.Word(2);
      if (word == "service") ReadRequest(rest);
      if (word == "corosync") ReadCorosync(rest);
      if (word == "connect") life_.connects.push_back(now_ns_);
      if (word == "fork" || word == "posix_spawn") life_.forks.push_back(now_ns_);
      if (line.mark == '!' && !FieldIn(rest, "event").empty()) ++life_.events[now_ns_];
      if (line.mark == '*' && line.Word(1) == "service.connection.close") life_.lost_ns = now_ns_;
    }
    for (const auto& [number, connection] : connections_) {
      life_.held.insert(connection.held.begin(), connection.held.end());
    }
    life_.connections = std::ssize(connections_);
    return std::move(life_);
  }

 private:
  struct Connection {
    ServiceUse last;  // the last request
    bool needs_ring = false;
    bool was_new = false;  // the last request has added to `held`, or to the keys that are set
    std::map<ServiceUse, Nanos> held;
  };

  void ReadCensus(std::string_view fields) {
    ProcessSample& census = life_.censuses.emplace_back();
    census.at_ns = now_ns_;
    census.has_first = NumberIn(fields, "first") == 1;
    census.reboots = NumberIn(fields, "reboots") == 1;
    census.signs = NumberIn(fields, "signs").value_or(0);
    census.worked_ns = NumberIn(fields, "worked").value_or(0);
    for (std::string_view names = FieldIn(fields, "alive"); !names.empty();) {
      census.alive.emplace(TakeTo(names, ","));
    }
  }

  void ReadRequest(std::string_view fields) {
    Connection& connection = connections_[NumberIn(fields, "connection").value_or(0)];
    const std::string_view request = FieldIn(fields, "request");
    const std::string_view key = FieldIn(fields, "key");
    ServiceUse& use = connection.last;
    use.request.clear();
    life_.asked[use] = now_ns_;
    use.request = request;
    if (!key.empty()) use.request += " " + WithoutNumbers(key);
    connection.needs_ring = FieldIn(fields, "needs") == "ring";
    if (life_.unasked == use) life_.unasked.reset();
    connection.was_new = Subscribes(request) ? connection.held.emplace(use, now_ns_).second
                                             : request == "set" && life_.set.insert(use).second;
    if (request == "delete")
      life_.set.erase({use.program, use.service, "set " + WithoutNumbers(key)});
    if (Unsubscribes(request)) connection.held.clear();
  }

  void ReadCorosync(std::string_view fields) {
    const std::string_view what = TakeWord(fields);
    const int64_t number = NumberIn(fields, "connection").value_or(0);
    if (what == "accepts") {
      connections_[number].last = {std::string(FieldIn(fields, "from")),
                                   std::string(FieldIn(fields, "of")), ""};
      life_.first_is_client |= NumberIn(fields, "first") == 1;
    } else if (what == "answers") {
      ReadError(connections_[number], FieldIn(fields, "error"));
    } else if (what == "closes") {
      connections_.erase(number);
    } else if (what == "dies") {
      connections_.clear();
      life_.set.clear();
      life_.lost_ns = now_ns_;
      if (life_.is_away && !life_.stops.empty()) life_.stops.back().end_ns = now_ns_;
      BeginOutage(life_.deaths);
    } else if (what == "stops" && !life_.is_away) {
      BeginOutage(life_.stops);
    } else if (what == "starts" || what == "continues") {
      std::vector<Outage>& outages = what == "starts" ? life_.deaths : life_.stops;
      if (!outages.empty()) outages.back().end_ns = std::min(outages.back().end_ns, now_ns_);
      life_.is_away = false;
      life_.back_ns = now_ns_;
    }
  }

  void ReadError(Connection& connection, std::string_view error) {
    if (std::exchange(connection.was_new, false)) {
      connection.held.erase(connection.last);
      life_.set.erase(connection.last);
    }
    if (connection.needs_ring && error == "CS_ERR_TRY_AGAIN") life_.unasked = connection.last;
  }

  void BeginOutage(std::vector<Outage>& outages) {
    outages.push_back({now_ns_, until_ns_});
    life_.is_away = true;
  }

  const Nanos until_ns_;
  Nanos now_ns_ = 0;
  DaemonSummary life_;
  std::map<int64_t, Connection> connections_;  // the open ones, by number
};

}  // namespace

ProcessSample DaemonSummary::CensusAt(Nanos at_ns) const {
  for (const ProcessSample& census : censuses) {
    if (census.at_ns >= at_ns) return census;
  }
  return censuses.empty() ? ProcessSample() : censuses.back();
}

DaemonSummary SummariseDaemon(std::string_view trace, Nanos until_ns) {
  return LifeReader(until_ns).Read(trace);
}

}  // namespace programs
}  // namespace cmapsim
