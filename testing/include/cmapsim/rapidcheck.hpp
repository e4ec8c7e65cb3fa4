// Properties: RapidCheck generates the faults, and the schedule of the threads.
//
//   #include <cmapsim/rapidcheck.hpp>
//
//   rc::check("an answer is right, or there is none", [](cmapsim::Schedule schedule) {
//     const auto faults = *cmapsim::SomeFaults();    // or SomeFaults(CMAPSIM_DELAYS | CMAPSIM_SIGNALS)
//     cmapsim::Property([&] {
//       schedule.Begin();                             // first of all
//       cmapsim::Set("app.quota", uint32_t{20});
//       for (const auto& fault : faults) fault.Inject();
//       uint32_t quota = 0;
//       RC_ASSERT(quota_read(&quota) != 0 || quota == 20);
//     });
//   });
//
// RapidCheck shrinks a failing case to fewer, earlier and shorter faults. Each case is a process of
// its own. Link with -lrapidcheck. docs/guides/properties.md is the guide.
#pragma once

#if __has_include(<gtest/gtest.h>)
#define CMAPSIM_WANTS_GTEST_ADAPTER
#endif

#include <rapidcheck.h>
#include <signal.h>
#include <string.h>

#include <algorithm>
#include <chrono>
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

// Tells libcmapsim_test to load the virtual host before main.
extern "C" {
__attribute__((weak, visibility("default"))) char cmapsim_has_properties = 1;
}

namespace cmapsim {

// Gives the signal a handler that does nothing, unless it has one. Only then does it interrupt
// calls.
inline void CatchSignal(int signal, int flags) {
  struct sigaction action = {};
  if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) return;
  action.sa_handler = [](int /*signal*/) {};
  action.sa_flags = flags;
  sigaction(signal, &action, nullptr);
}

// One fault, as cmapsim_inject takes it.
struct Fault {
  std::string fault;
  int64_t nth;                        // from 1
  std::chrono::nanoseconds delay{0};  // for how long it can hold the client up
  int signal = 0;                     // these two are for CatchSignal
  int signal_flags = 0;
  // Not 0: it comes this long after Inject, and not at a request. `delay` includes this time.
  std::chrono::nanoseconds after{0};

  void Inject() const {
    if (signal != 0) CatchSignal(signal, signal_flags);
    if (after.count() == 0) return cmapsim::Inject(fault, nth);
    After(after, [text = fault] { InjectNow(text); });
  }
};

// Prints the calls that repeat it in a test.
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

// RapidCheck prints a counterexample with these two. A unit test that repeats it needs the first
// call, because the fixed client may no longer reach the faults.
inline void showValue(const std::vector<Fault>& faults, std::ostream& out) {
  out << "AllowUnreachedFaults();";
  for (const Fault& fault : faults) out << "\n" << fault << ";";
}
inline void showValue(const Fault& fault, std::ostream& out) {
  showValue(std::vector<Fault>{fault}, out);
}

// The schedule of the threads, and the transport that the client uses.
struct Schedule {
  uint64_t seed;
  int64_t one_in;  // before one in so many calls another thread goes on; 0: only when one waits
  bool socket;     // instead of shared memory

  std::string Plan() const {
    std::string plan = "cmapsim: 1\ngenerated: true\nseed: " + std::to_string(seed) + "\n";
    if (socket) plan += "transport: socket\n";
    if (one_in > 0) plan += "schedule: {one_in: " + std::to_string(one_in) + "}\n";
    return plan;
  }
  // The body's first call.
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

// Generates a number below `count` evenly, whatever the size of the case. It shrinks towards 0.
inline rc::Gen<size_t> Below(size_t count) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange<size_t>(0, count));
}

}  // namespace internal

// The delays and errors that the generators draw from, each delay a minute long. Those of the
// service come first.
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

// Generates a fault that a correct kernel and a correct service can cause. `kinds` has one or more
// of CMAPSIM_DELAYS, CMAPSIM_SIGNALS and CMAPSIM_ERRORS. A pause is a delay, and a death an error.
inline rc::Gen<Fault> AnyFault(int kinds = internal::kAllKinds) {
  constexpr size_t kLast = 20;  // small clients make few requests
  // Half of the deaths and closes come after one of these `delays`, from 10 ms to 10 minutes.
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
  // The smaller of two numbers prefers early occurrences, which more runs reach.
  const auto make = [rows, ends](size_t share, size_t one, size_t other, size_t delay, size_t time) {
    const auto row =
        rows.begin() + (std::upper_bound(ends.begin(), ends.end(), share) - ends.begin());
    while (delay > 0 && delays[delay].ns > row->longest_ns) --delay;
    Fault fault =
        internal::FaultOf(*row, static_cast<int64_t>(std::min(one, other)) + 1, delays[delay]);
    if (row->at_any_time != 0 && time >= kTimes) {
      fault.after = std::chrono::nanoseconds(delays[kFirstTime + time - kTimes].ns);
      fault.delay += fault.after;
    }
    return fault;
  };
  return rc::gen::apply(make, rc::gen::noShrink(internal::Below(ends.back())),
                        internal::Below(kLast), internal::Below(kLast),
                        internal::Below(delays.size()), internal::Below(2 * kTimes));
}

// Generates up to eight such faults. With many more, a later one mostly repairs the harm of an
// earlier one, because the client connects again.
inline rc::Gen<std::vector<Fault>> SomeFaults(int kinds = internal::kAllKinds) {
  return rc::gen::resize(8, rc::gen::container<std::vector<Fault>>(AnyFault(kinds)));
}

// Lets all these faults pass, and starts the service if one has killed it. `reconnect`: how long
// the client may need to connect again. A function of your own with this name takes precedence.
template <typename Faults>
void AwaitQuiet(const Faults& faults, std::chrono::nanoseconds reconnect = std::chrono::seconds(10)) {
  std::chrono::nanoseconds quiet = std::chrono::minutes(1);
  for (const Fault& fault : faults) quiet += fault.delay + reconnect;
  do {
    if (ServiceState() == CMAPSIM_DEAD) Start();
    Advance(quiet);
  } while (ServiceState() != CMAPSIM_RUNNING);
}

// Runs a body with a simulated corosync of its own, as a case of the property that calls this. The
// macros of RapidCheck and GoogleTest work in it, and so does CMAPSIM_CHECK. After the last case of
// a property that passes, standard error says where the cases ran and which faults they had.
inline void Property(const std::function<void()>& body) {
  internal::PropertySummary& summary = internal::PropertySummary::Of(body);
  const auto with_faults = [&body] {
    AllowUnreachedFaults();
    body();
  };
  const internal::Outcome outcome = internal::RunBody(
      "property", with_faults, summary.needs_worlds() ? &cmapsim_run : &cmapsim_run_case);
  // A failed RC_ASSERT fails only the case, because a test may expect that rc::check fails. No test
  // expects any other failure, such as a crash, so that also fails the running GoogleTest test.
  if (outcome.by_googletest || (!outcome.result.passed && !outcome.by_rapidcheck)) {
    internal::TellTest(outcome);
  }
  const rc::detail::CaseResult end = internal::CaseOf(outcome);
  summary.Count(end.type, outcome.result.trace, internal::Noted(CMAPSIM_NOTE_WORLD));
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
