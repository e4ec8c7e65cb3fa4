// How a program restarts its node or switches it off: by reboot(2), or by /proc/sysrq-trigger. The
// node stands still at once, and the first process takes its power away.
#pragma once

namespace cmapsim {
inline namespace kernel {

// Acts on a key written to /proc/sysrq-trigger: b restarts, c crashes, o switches the node off.
void TriggerSysrq(char key);

}  // namespace kernel
}  // namespace cmapsim
