// The simulated service and the judge have structs with the same names, in different namespaces. So
// a program that links both has one definition of each name. If the namespaces were the same, this
// file would not compile.
#include <gtest/gtest.h>

#include <type_traits>

#include "conformance/judge/sequential/run_state.h"
#include "sim/service/cmap/iterator.h"
#include "sim/service/cmap/tracker.h"

namespace cmapsim {
inline namespace generate {
namespace {

TEST(OneDefinition, OfTrackersAndIterators) {
  EXPECT_FALSE((std::is_same_v<Tracker, cmap::Tracker>));
  EXPECT_FALSE((std::is_same_v<Iterator, cmap::Iterator>));
}

}  // namespace
}  // namespace generate
}  // namespace cmapsim
