// How slow this machine is. Limits of CPU time are multiplied by this factor, so that they allow
// the same amount of work on every machine.
//
//   const int64_t bound_ms = 1000 * MachineSlowness();   // 1 s where the factor is 1
//
// Each process measures the factor once: the CPU time of a calculation of known size, without
// system calls and page faults. On a shared machine, the load during the measurement is about the
// load of the later work.
#pragma once

#include <cstdint>

namespace cmapsim {
inline namespace core {

// 1 on a machine of 2020 or faster, 5 on a machine that computes five times more slowly; at most
// 1000.
[[nodiscard]] int64_t MachineSlowness();

}  // namespace core
}  // namespace cmapsim
