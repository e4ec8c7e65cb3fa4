// RapidCheck generates the same cases in each run of a test, unless RC_PARAMS asks for others.
#include <cstdlib>

namespace {

[[maybe_unused]] const int kHasSeed = setenv("RC_PARAMS", "seed=1", /*replace=*/0);

}  // namespace
