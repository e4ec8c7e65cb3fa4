// Properties: RapidCheck generates the faults, and the schedule of the threads.
//
//   #include <cmapsim/rapidcheck.hpp>
//
//   using Faults = std::vector<cmapsim::Fault>;
//   rc::check("an answer is right, or there is none", [](cmapsim::Schedule schedule, Faults faults) {
//     cmapsim::Property([&] {
//       schedule.Begin();                             // first of all
//       cmapsim::Set("app.quota", uint32_t{20});
//       for (const auto& fault : faults) fault.Inject();
//       uint32_t quota = 0;
//       RC_ASSERT(quota_read(&quota) != 0 || quota == 20);
//     });
//   });
//
// RapidCheck makes a failing case smaller: fewer faults, and earlier ones. Each case is a process
// of its own, and takes some 20 milliseconds.
#pragma once

#include <rapidcheck.h>

#include <cmapsim/test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <ostream>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace cmapsim {

// One fault, as cmapsim_inject takes it.
struct Fault {
  std::string fault;
  int64_t nth;  // from 1
  void Inject() const { cmapsim::Inject(fault, nth); }
};

inline std::ostream& operator<<(std::ostream& out, const Fault& fault) {
  return out << "Inject(\"" << fault.fault << "\", " << fault.nth << ")";
}

// The schedule of the threads, and the transport that the client uses.
struct Schedule {
  uint64_t seed;
  int64_t one_in;  // before one in so many calls another thread goes on; 0: only when one waits
  bool socket;     // instead of shared memory

  std::string Plan() const {
    std::string plan = "cmapsim: 1\nseed: " + std::to_string(seed) + "\n";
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

// Faults that a correct kernel and a correct service can show. RapidCheck prefers the first ones.
inline const std::vector<std::string>& FairFaults() {
  static const std::vector<std::string> faults = {
      "service.reply.error, error: CS_ERR_TRY_AGAIN",
      "service.reply.error, error: CS_ERR_NO_MEMORY",
      "service.reply.delay, delay: 1m",
      "service.accept.refuse, errno: EAGAIN",
      "service.accept.delay, delay: 1m",
      "service.event.delay, delay: 1m",
      "service.connection.close",
      "service.process.pause, delay: 1m",
      "service.process.restart, delay: 1m",
      "service.process.kill",
      "host.connect.errno, errno: ECONNREFUSED",
      "host.socket.errno, errno: EMFILE",
      "host.open.errno, errno: ENFILE",
      "host.clock.jump, jump: 1h",
  };
  return faults;
}

// Runs a body in a world of its own, as a case of the property that calls this. RC_ASSERT, RC_PRE
// and CMAPSIM_CHECK work in it.
inline void Property(const std::function<void()>& body) {
  using rc::detail::CaseResult;
  const Result result = Run("property", [&body] {
    try {
      body();
    } catch (const CaseResult& end) {
      if (end.type == CaseResult::Type::Success) return;
      const bool discard = end.type == CaseResult::Type::Discard;
      cmapsim_report(discard ? CMAPSIM_SKIPPED : CMAPSIM_FATAL, "", 0, end.description.c_str());
    }
  });
  if (!result.passed) throw CaseResult(CaseResult::Type::Failure, result.message);
  if (result.skipped) throw CaseResult(CaseResult::Type::Discard, result.message);
}

}  // namespace cmapsim

namespace rc {

template <>
struct Arbitrary<cmapsim::Fault> {
  static Gen<cmapsim::Fault> arbitrary() {
    constexpr int64_t kLast = 20;  // small clients make few requests
    const auto row = gen::inRange<size_t>(0, cmapsim::FairFaults().size());
    return gen::map(
        gen::tuple(row, gen::inRange<int64_t>(1, kLast + 1)),
        [](const std::tuple<size_t, int64_t>& generated) {
          return cmapsim::Fault{cmapsim::FairFaults()[std::get<0>(generated)], std::get<1>(generated)};
        });
  }
};

template <>
struct Arbitrary<cmapsim::Schedule> {
  static Gen<cmapsim::Schedule> arbitrary() {
    constexpr int64_t kRarest = 50;
    return gen::map(
        gen::tuple(gen::inRange<uint64_t>(0, 1U << 20), gen::inRange<int64_t>(0, kRarest),
                   gen::arbitrary<bool>()),
        [](const std::tuple<uint64_t, int64_t, bool>& generated) {
          return cmapsim::Schedule{std::get<0>(generated), std::get<1>(generated), std::get<2>(generated)};
        });
  }
};

}  // namespace rc
