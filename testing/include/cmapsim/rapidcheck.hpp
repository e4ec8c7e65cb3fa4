// Property-based tests, in which RapidCheck generates the faults and the thread schedule.
//
//   #include <cmapsim/rapidcheck.hpp>
//
//   rc::check("a read is correct or fails", [](cmapsim::Schedule schedule) {
//     const auto faults = *cmapsim::SomeFaults();    // or SomeFaults(CMAPSIM_DELAYS | CMAPSIM_SIGNALS)
//     cmapsim::Property([&] {
//       schedule.Begin();                             // first, or after UseCluster
//       cmapsim::Set("app.quota", uint32_t{20});
//       for (const auto& fault : faults) fault.Inject();
//       uint32_t quota = 0;
//       RC_ASSERT(quota_read(&quota) != 0 || quota == 20);
//     });
//   });
//
// RapidCheck shrinks a failing case to fewer, earlier and shorter faults. Each case runs in a
// separate process, and can log up to 1 MiB with RC_LOG. Link with -lrapidcheck. See
// docs/guides/properties.md for an introduction.
#pragma once

#if __has_include(<gtest/gtest.h>)
#define CMAPSIM_WANTS_GTEST_ADAPTER
#endif

#include <rapidcheck.h>
#include <signal.h>
#include <string.h>

#include <algorithm>
#include <chrono>
#include <cmapsim/cluster_events.hpp>
#include <cmapsim/gtest_adapter.hpp>
#include <cmapsim/property_summary.hpp>
#include <cmapsim/rapidcheck_adapter.hpp>
#include <cmapsim/test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <ostream>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

// Makes libcmapsim_test load the virtual host before main.
extern "C" {
__attribute__((weak, visibility("default"))) char cmapsim_has_properties = 1;
}

namespace cmapsim {

// Installs an empty handler for the signal, unless it already has one. The signal interrupts calls
// only if it has a handler.
inline void CatchSignal(int signal, int flags) {
  struct sigaction action = {};
  if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) return;
  action.sa_handler = [](int /*signal*/) {};
  action.sa_flags = flags;
  sigaction(signal, &action, nullptr);
}

// A generated fault, with the arguments for cmapsim_inject.
struct Fault {
  std::string fault;
  int64_t nth;                        // from 1
  std::chrono::nanoseconds delay{0};  // how long the fault can delay the client
  int signal = 0;                     // this and signal_flags are passed to CatchSignal
  int signal_flags = 0;
  // If non-zero, the fault occurs this long after Inject, instead of at a request. `delay` includes
  // this time.
  std::chrono::nanoseconds after{0};

  void Inject() const {
    if (signal != 0) CatchSignal(signal, signal_flags);
    // The test need not reach a generated fault.
    const std::string text =
        fault + (fault.find("optional") == fault.npos ? ", optional: true" : "");
    if (after.count() == 0) return cmapsim::Inject(text, nth);
    After(after, [text] { InjectNow(text); });
  }
};

// Prints the statements that reproduce the fault in a unit test.
inline std::ostream& operator<<(std::ostream& out, const Fault& fault) {
  if (fault.signal != 0) {
    out << "CatchSignal(SIG" << sigabbrev_np(fault.signal)
        << (fault.signal_flags == 0 ? ", 0); " : ", SA_RESTART); ");
  }
  if (fault.after.count() != 0) {
    return out << "After(" << fault.after.count() / CMAPSIM_MILLISECOND << "ms, [] { InjectNow(\""
               << fault.fault << "\"); })";
  }
  return out << "Inject(\"" << fault.fault << "\", " << fault.nth << ")";
}

// RapidCheck uses these two functions to print a counterexample. A unit test that reproduces it
// needs AllowUnreachedFaults, because the fixed client may no longer reach the faults.
inline void showValue(const std::vector<Fault>& faults, std::ostream& out) {
  out << "AllowUnreachedFaults();";
  for (const Fault& fault : faults) out << "\n" << fault << ";";
}
inline void showValue(const Fault& fault, std::ostream& out) {
  showValue(std::vector<Fault>{fault}, out);
}

// The thread schedule, and the transport that the client uses.
struct Schedule {
  uint64_t seed;
  int64_t one_in;  // switch threads before one in this many calls; 0: only when one blocks
  bool socket;     // use sockets instead of shared memory

  std::string Plan() const {
    std::string plan = "cmapsim: 1\ngenerated: true\nseed: " + std::to_string(seed) + "\n";
    if (socket) plan += "transport: socket\n";
    if (one_in > 0) plan += "schedule: {one_in: " + std::to_string(one_in) + "}\n";
    return plan;
  }
  // Only UseCluster or LoadConfig may precede this call in the test body.
  void Begin() const { UsePlan(Plan()); }
};

inline std::ostream& operator<<(std::ostream& out, const Schedule& schedule) {
  return out << schedule.Plan();
}

namespace internal {

constexpr int kAllKinds = CMAPSIM_DELAYS | CMAPSIM_SIGNALS | CMAPSIM_ERRORS;

inline std::vector<cmapsim_fault_row> FaultRows(int kinds) {
  std::vector<cmapsim_fault_row> rows;
  for (size_t i = 0; const cmapsim_fault_row* row = cmapsim_fair_fault(i); ++i) {
    if ((row->kind & kinds) != 0) rows.push_back(*row);
  }
  return rows;
}

struct Delay {
  const char* text;
  int64_t ns;
};

inline Fault FaultOf(const cmapsim_fault_row& row, int64_t nth, Delay delay) {
  if (row.longest_ns == 0) return {row.fault, nth, {}, row.signal, row.signal_flags};
  return {std::string(row.fault) + ", delay: " + delay.text, nth,
          std::chrono::nanoseconds(delay.ns)};
}

}  // namespace internal

// Returns the delays and errors that the generators choose from, as strings for Inject. Each delay
// is one minute, and service faults come first.
inline const std::vector<std::string>& FairFaults() {
  static const std::vector<std::string> faults = [] {
    std::vector<std::string> all;
    for (const cmapsim_fault_row& row : internal::FaultRows(CMAPSIM_DELAYS | CMAPSIM_ERRORS)) {
      all.push_back(internal::FaultOf(row, 1, {"1m", CMAPSIM_MINUTE}).fault);
    }
    return all;
  }();
  return faults;
}

// Generates a fault that a correct kernel and a correct service can cause. `kinds` is a combination
// of CMAPSIM_DELAYS, CMAPSIM_SIGNALS and CMAPSIM_ERRORS. Pausing the service counts as a delay, and
// killing it counts as an error.
inline rc::Gen<Fault> AnyFault(int kinds = internal::kAllKinds) {
  constexpr size_t kLast = 20;  // small clients make few requests
  // Half of the kills, restarts and closes are timed by one of `delays`, from 10 ms to 10 minutes.
  constexpr size_t kFirstTime = 2;
  constexpr size_t kTimes = 8;
  static const std::vector<internal::Delay> delays = {{"1us", CMAPSIM_MICROSECOND},
                                                      {"100us", 100 * CMAPSIM_MICROSECOND},
                                                      {"10ms", 10 * CMAPSIM_MILLISECOND},
                                                      {"200ms", 200 * CMAPSIM_MILLISECOND},
                                                      {"1s", CMAPSIM_SECOND},
                                                      {"3s", 3 * CMAPSIM_SECOND},
                                                      {"10s", 10 * CMAPSIM_SECOND},
                                                      {"30s", 30 * CMAPSIM_SECOND},
                                                      {"1m", CMAPSIM_MINUTE},
                                                      {"10m", 10 * CMAPSIM_MINUTE},
                                                      {"2h", 2 * CMAPSIM_HOUR}};
  const std::vector<cmapsim_fault_row> rows = internal::FaultRows(kinds);
  if (rows.empty()) {
    internal::ThrowWrongUse("AnyFault: expected CMAPSIM_DELAYS, CMAPSIM_SIGNALS or CMAPSIM_ERRORS");
  }
  std::vector<size_t> ends;  // the running sums of the rows' weights
  for (const cmapsim_fault_row& row : rows) {
    ends.push_back((ends.empty() ? 0 : ends.back()) + static_cast<size_t>(row.weight));
  }
  // Real daemons use processor time for each virtual second.
  const int64_t longest_ns = IsRealCorosync() ? CMAPSIM_MINUTE : delays.back().ns;
  // Taking the smaller of two numbers favours early occurrences, which more runs reach.
  const auto make = [rows, ends, longest_ns](size_t share, size_t one, size_t other, size_t delay,
                                             size_t time) {
    const auto row =
        rows.begin() + (std::upper_bound(ends.begin(), ends.end(), share) - ends.begin());
    while (delay > 0 && delays[delay].ns > std::min<int64_t>(row->longest_ns, longest_ns)) --delay;
    Fault fault =
        internal::FaultOf(*row, static_cast<int64_t>(std::min(one, other)) + 1, delays[delay]);
    if (row->at_any_time != 0 && time >= kTimes) {
      fault.after =
          std::chrono::nanoseconds(std::min(delays[kFirstTime + time - kTimes].ns, longest_ns));
      fault.delay += fault.after;
    }
    return fault;
  };
  return rc::gen::apply(make, rc::gen::noShrink(internal::Below(ends.back())),
                        internal::Below(kLast), internal::Below(kLast),
                        internal::Below(delays.size()), internal::Below(2 * kTimes));
}

// Generates up to eight such faults. With many more, a later fault would usually hide the damage
// done by an earlier one, because it makes the client reconnect.
inline rc::Gen<std::vector<Fault>> SomeFaults(int kinds = internal::kAllKinds) {
  return rc::gen::resize(8, rc::gen::container<std::vector<Fault>>(AnyFault(kinds)));
}

namespace internal {
inline std::chrono::nanoseconds DelayOf(const Fault& fault) { return fault.delay; }
inline std::chrono::nanoseconds DelayOf(const ClusterEvent& /*event*/) { return {}; }
}  // namespace internal

// Waits until all these faults or cluster events are over, and restarts the service if one of them
// killed it. `reconnect` is the time that the client may need to recover from each. This is a
// template, so that your own function with the same name takes precedence.
template <typename Faults>
void AwaitQuiet(const Faults& faults, std::chrono::nanoseconds reconnect = std::chrono::seconds(10)) {
  std::chrono::nanoseconds quiet = std::chrono::minutes(1);
  for (const auto& one : faults) quiet += internal::DelayOf(one) + reconnect;
  do {
    if (ServiceState() == CMAPSIM_DEAD) Start();
    Advance(quiet);
  } while (ServiceState() != CMAPSIM_RUNNING);
}

// Runs a test body as one case of the enclosing property, with its own simulated corosync. The body
// can use RapidCheck's and GoogleTest's macros, and CMAPSIM_CHECK. When a property passes, a
// summary on standard error shows where its cases ran and which faults were injected.
//
// The last case fails if every case has exited, or has requested a fault that none has reached.
inline void Property(const std::function<void()>& body) {
  internal::PropertySummary& summary = internal::PropertySummary::Of(body);
  const auto as_case = [&body] {
    internal::Mark(CMAPSIM_NOTE_PROPERTY);
    body();
  };
  internal::Outcome outcome = internal::RunBody("property", as_case, summary.runner());
  const std::string problem = summary.Count(internal::CaseOf(outcome).type, outcome.result);
  if (!problem.empty()) {
    outcome.result.passed = false;
    outcome.result.message = problem;
    outcome.result.failures = {{CMAPSIM_FAILED, "", 0, problem}};
  }
  // A failed RC_ASSERT fails only the case, because a test may expect rc::check to fail. No test
  // expects any other failure, such as a crash, so that also fails the current GoogleTest test.
  if (outcome.by_googletest || (!outcome.result.passed && !outcome.by_rapidcheck)) {
    internal::TellTest(outcome);
  }
  const rc::detail::CaseResult end = internal::CaseOf(outcome);
  if (end.type != rc::detail::CaseResult::Type::Success) throw rc::detail::CaseResult(end);
}

}  // namespace cmapsim

namespace rc {

template <>
struct Arbitrary<cmapsim::Fault> {
  static Gen<cmapsim::Fault> arbitrary() { return cmapsim::AnyFault(); }
};

template <>
struct Arbitrary<cmapsim::Schedule> {
  static Gen<cmapsim::Schedule> arbitrary() {
    constexpr int64_t kRarest = 50;
    return gen::map(gen::tuple(gen::inRange<uint64_t>(0, 1U << 20),
                               gen::inRange<int64_t>(0, kRarest), gen::arbitrary<bool>()),
                    [](const std::tuple<uint64_t, int64_t, bool>& generated) {
                      return cmapsim::Schedule{std::get<0>(generated), std::get<1>(generated),
                                               std::get<2>(generated)};
                    });
  }
};

}  // namespace rc
