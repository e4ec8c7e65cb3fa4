// How a program restarts its node or switches it off: by reboot(2), or by /proc/sysrq-trigger. The
// node stands still at once, and the first process takes its power away.
#pragma once

namespace cmapsim {
inline namespace kernel {

// Keys other than b, c and o have no effect.
void TriggerSysrq(char key);

}  // namespace kernel
}  // namespace cmapsim
