// Parses the trace of a program: its calls of libcmap with their arguments and results, its
// callbacks, and the faults that were injected. Each trace is parsed once for all judges.
//
//   for (const Call& call : run.history().calls) ...
//   call.op == Op::kGet && call.key == "app.limit" && call.result == "CS_OK"
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"
#include "sim/core/value.h"
#include "sim/plan/operations.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// One call of libcmap by the program, with its arguments, times and result.
struct Call {
  Op op;
  std::string key;          // for a tracker or an iterator it may be a prefix
  std::string_view name;    // the key that it passed, as in the trace
  std::string_view handle;  // of its connection, as in the trace
  std::string_view object;  // the iterator or tracker that it makes or ends, as in the trace
  std::string_view thread;  // the calling thread; empty: the first
  int32_t mask = 0;         // of a tracker
  bool changes = false;     // others take a step before the next call begins
  Nanos begin_ns = 0;
  Nanos end_ns = INT64_MAX;  // INT64_MAX: it never returned
  int64_t line = 0;          // of the trace, from 1
  int64_t end_line = INT64_MAX;
  int requests = 0;
  std::optional<size_t> callback;  // the one that makes it, as an index into History::callbacks
  int64_t request = 0;             // the last request that it made; 0: none
  Nanos at_ns = 0;                 // when the service got that request
  std::string_view result;         // a part of the trace
  std::string_view given;          // the value that it set, as in the trace
  std::optional<Value> value;      // what it returned

  [[nodiscard]] bool of_thread() const { return !thread.empty(); }
  [[nodiscard]] bool IsOk() const { return result == "CS_OK"; }
  // Tells whether it returned an error that says nothing about the map.
  [[nodiscard]] bool Failed() const {
    return !result.empty() && !IsOk() && result != "CS_ERR_NOT_EXIST" &&
           result != "CS_ERR_NO_SECTIONS" && result != "CS_ERR_INVALID_PARAM";
  }
  [[nodiscard]] bool Covers(const std::string& other) const {
    return IsPrefix() ? other.starts_with(key) : other == key;
  }
  [[nodiscard]] bool Tracks(const std::string& other) const {
    return op == Op::kTrackAdd && Covers(other);
  }
  [[nodiscard]] bool IsPrefix() const { return op == Op::kIterInit || (mask & kTrackPrefix) != 0; }
  [[nodiscard]] bool Reads() const { return EffectOf(op) == OpEffect::kReads; }
  [[nodiscard]] bool Finds() const { return Reads() || op == Op::kIterNext; }
  [[nodiscard]] bool Changes() const { return ChangesKey(op); }
  [[nodiscard]] bool Connected() const { return MakesConnection(op) && IsOk(); }
};

// "cmap_get of app.limit"
[[nodiscard]] std::string TextOfCall(const Call& call);

// An event that a tracker's callback got.
struct Callback {
  Nanos at_ns = 0;
  std::string_view name;   // the key, as in the trace
  std::string_view value;  // the new one, as in the trace
  std::string_view tracker;
  Nanos took_ns = 0;  // 0 also if it never returned
};

// One injection of a fault during a run.
struct Injection {
  Nanos at_ns = 0;
  size_t fault = 0;         // its index in the plan
  std::string_view during;  // the trace's word for the call that was running; empty: none
  int64_t line = 0;         // of the trace, from 1
};

// The calls of libcmap and the callbacks of one run, and the steps of others that failed.
struct History {
  std::vector<Call> calls;  // in the order in which they began
  std::vector<Callback> callbacks;
  std::vector<Nanos> failed_steps;  // times of others' steps that returned an error

  // Counts the callbacks about this key from `begin_ns` until `end_ns`. Empty: about all keys.
  [[nodiscard]] int64_t CountCallbacks(const std::string& key, Nanos begin_ns, Nanos end_ns) const;
  // Tells whether the program has asked for a tracker that covers this key.
  [[nodiscard]] bool Tracks(const std::string& key) const;
};

[[nodiscard]] History HistoryIn(std::string_view trace);
// Returns the injections in a trace, much more quickly than HistoryIn parses it. A run that makes
// calls without end is judged by these alone.
[[nodiscard]] std::vector<Injection> InjectionsIn(std::string_view trace);

// Caches the result of `Read(trace)`, which it computes on first use. A copy starts empty, because
// the result points into the trace of its own run.
template <auto Read>
class ReadOnce {
 public:
  ReadOnce() = default;
  ReadOnce(const ReadOnce& /*other*/) noexcept {}
  ReadOnce& operator=(const ReadOnce& other) noexcept {
    if (this != &other) read_.reset();
    return *this;
  }
  [[nodiscard]] const auto& Of(std::string_view trace) const {
    const std::lock_guard lock(mutex_);
    if (!read_) read_ = Read(trace);
    return *read_;
  }

 private:
  mutable std::mutex mutex_;
  mutable std::optional<decltype(Read(""))> read_;
};

// How a run's calls of libcmap, their results and its callbacks compare with those of another run.
enum class CallComparison : uint8_t {
  kSame,   // the same calls, results and callbacks, in the same order among the steps of others
  kLess,   // the same callbacks, but it left out some calls
  kOther,  // anything else: it asked again, or learned something else
};
// Compares the calls and callbacks in `trace` with those in `usual`, the baseline's trace.
[[nodiscard]] CallComparison CompareCalls(std::string_view trace, std::string_view usual);

}  // namespace programs
}  // namespace cmapsim
