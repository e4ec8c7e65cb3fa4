#include "sim/service/server/server_faults.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace cmapsim::server {
namespace {

Fault ReplyDropFault(int64_t nth, int64_t one_in) {
  Fault fault;
  fault.kind = FaultKind::kServiceReplyDrop;
  fault.nth = nth;
  fault.one_in = one_in;
  return fault;
}

// The replies that get a fault, of those with these numbers.
std::string InjectedFaults(ServerFaults& faults, int64_t first, int64_t last) {
  std::string injected;
  for (int64_t nth = first; nth <= last; ++nth) {
    if (faults.Inject(FaultKind::kServiceReplyDrop, nth) != nullptr)
      injected += std::to_string(nth) + " ";
  }
  return injected;
}

TEST(ServerFaults, AFaultCountsFromWhenItWasArmed) {
  PersistentCounters state;
  std::vector<ArmedFault> armed = {{ReplyDropFault(2, 0), 0}};
  ServerFaults faults(armed, 1, state);
  EXPECT_EQ(InjectedFaults(faults, 1, 10), "2 ");
  armed.push_back({ReplyDropFault(2, 0), 10});
  faults.OnFaultAdded();
  EXPECT_EQ(InjectedFaults(faults, 11, 20), "12 ");
  EXPECT_EQ(state.injections[0], 1);
  EXPECT_EQ(state.injections[1], 1);
}

TEST(ServerFaults, ChancesGoOnInTheNextProcess) {
  const std::vector<ArmedFault> armed = {{ReplyDropFault(0, 3), 0}};
  PersistentCounters whole_state;
  ServerFaults whole(armed, 7, whole_state);
  const std::string expected = InjectedFaults(whole, 1, 60);
  PersistentCounters state;
  ServerFaults first(armed, 7, state);
  const std::string before = InjectedFaults(first, 1, 25);
  ServerFaults second(armed, 7, state);
  EXPECT_EQ(before + InjectedFaults(second, 26, 60), expected);
  EXPECT_NE(before, "");
}

}  // namespace
}  // namespace cmapsim::server
