// Adds faults to a case that a property has written, and lets the case go on after them.
//
//   Plan plan = script.End();
//   AddFaults(script, plan, /*anywhere=*/true);
//
// The faults are those that the property has aimed at its steps (Script::Inject). If it has aimed
// none, they go anywhere: up to five, of any kind, often several at one step. Such a step is
// followed by a look at its key, and is then repeated. After the last fault the case tracks another
// key, dispatches what is left, and may connect again.
//
// The script generates all of this, so the faults shrink with the case.
#pragma once

#include "conformance/generate/script.h"

namespace cmapsim {
inline namespace generate {

// Adds the faults that the script has aimed, or else random ones if `anywhere` is set. Does nothing
// if the script's options have no rehearsal.
void AddFaults(suite::Script& script, Plan& plan, bool anywhere);

}  // namespace generate
}  // namespace cmapsim
