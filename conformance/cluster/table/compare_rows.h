// Compares two tables of failures row by row, so that a change of a CIB can be reviewed.
#pragma once

#include "conformance/cluster/report/recorded_target.h"
#include "conformance/report/record/comparison.h"

namespace cmapsim {
inline namespace cluster {

// Adds the differences to `out`. A row with a worse verdict counts as newly failing, unless it is
// allowed; one with another outage counts as a changed outcome.
void CompareRows(const RecordedTarget& before, const RecordedTarget& after, Comparison& out);

}  // namespace cluster
}  // namespace cmapsim
