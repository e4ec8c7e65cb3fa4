#include "sim/plan/fairness/leaks.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace fairness {
namespace {

// Returns who has left which descriptor after a cmap_initialize that has opened the descriptor 3.
std::string OwnersAfter(const std::string& lines) {
  const std::string trace = "0 > 0 initialize\n0 | socket 1 result=3\n" + lines;
  std::string owners;
  for (const auto& [fd, open] : OpenDescriptorsIn(trace)) {
    owners += std::to_string(fd) + ":";
    owners += open.concerns_library ? "library" : open.handle.empty() ? open.call : open.handle;
    owners += " ";
  }
  return owners;
}

TEST(Leaks, AreTheClientsUntilItHasFinalizedTheConnection) {
  const std::string connected = "0 < 0 CS_OK handle=h1\n";
  EXPECT_EQ(OwnersAfter(connected), "3:h1 ");
  EXPECT_EQ(OwnersAfter(connected + "0 > 1 finalize handle=h2\n0 < 1 CS_OK\n"), "3:h1 ");
  const std::string failed = connected + "0 > 1 get handle=h1\n0 < 1 CS_ERR_NO_MEMORY\n";
  const std::string finalizes = "0 > 2 finalize handle=h1\n0 < 2 ";
  EXPECT_EQ(OwnersAfter(failed), "3:h1 ");
  EXPECT_EQ(OwnersAfter(failed + finalizes + "CS_OK\n"), "3:library ");
  EXPECT_EQ(OwnersAfter(connected + finalizes + "CS_ERR_BAD_HANDLE\n"), "3:library ");
  // The connection was finalized cleanly, so another thread must have opened the socket.
  EXPECT_EQ(OwnersAfter(connected + finalizes + "CS_OK\n"), "3:socket ");
}

TEST(Leaks, OfOneOfTwoConnectionsThatAreMadeAtOnceCount) {
  EXPECT_EQ(OwnersAfter("0 > 1 initialize\n0 | socket 1 result=4\n0 | close 3 result=0\n"
                        "0 < 1 CS_ERR_LIBRARY\n0 < 0 CS_OK handle=h1\n"),
            "4:h1 ");
}

TEST(Leaks, OfAFailedConnectionHideNoneOfTheClient) {
  const std::string failed = "0 < 0 CS_ERR_NO_MEMORY\n";
  EXPECT_EQ(
      OwnersAfter("0 | open /dev/shm/qb-1/ring result=4\n" + failed + "0 | eventfd 0 result=5\n"),
      "3:library 4:library 5:eventfd ");
  EXPECT_EQ(OwnersAfter("0 | close 3 result=0\n" + failed + "0 | socket 1 result=3\n"),
            "3:socket ");
}

}  // namespace
}  // namespace fairness
}  // namespace cmapsim
