// The faults from which cmapsim/rapidcheck.hpp draws: the fair ones (sim/fairness/fair_faults.h),
// each with its text and its share.
#pragma once

#include <cstddef>

#include "sim/testing/include/cmapsim/test.h"

namespace cmapsim {
inline namespace testing {

// As cmapsim_fair_fault.
[[nodiscard]] const cmapsim_fault_row* GeneratedFault(size_t index);

}  // namespace testing
}  // namespace cmapsim
