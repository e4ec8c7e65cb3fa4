// Compares two tables of failures row by row, so that a change of a CIB can be reviewed.
#pragma once

#include "conformance/cluster/report/recorded_target.h"
#include "conformance/report/results/comparison.h"

namespace cmapsim {
inline namespace report {

// A worse verdict is newly failing, unless it is allowed. Another outage is a changed outcome.
void CompareRows(const RecordedTarget& before, const RecordedTarget& after, Comparison& out);

}  // namespace report
}  // namespace cmapsim
