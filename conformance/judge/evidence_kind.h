// Tells whether a finding of a live run rests on time alone.
//
//   if (RestsOnTime(seen)) ...   // run it again before the target is blamed
//
// Hard evidence is something that happened: a process died, a value or a code is wrong, or a
// callback came twice or without an event. Other findings are something that has not happened yet:
// a call does not return, an event does not come, or a loop does not end. Only a clock decides that
// it never will.
#pragma once

#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

// Tells whether only a timeout shows the failure. `seen` must depart from its clause, or differ
// from what corosync does.
[[nodiscard]] bool RestsOnTime(const Observation& seen);

}  // namespace judge
}  // namespace cmapsim
