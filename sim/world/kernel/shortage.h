// A machine that is too small ends the world with a message that says what to give. Otherwise the
// program would fail or crash, and be blamed for it.
//
// Injected faults never reach Linux. A limit that the program or the command has lowered is
// not the machine's, and neither is a request that no machine would grant.
//
// The call usually just fails instead if the program lowered the limit itself, or requests more
// than 256 MiB or more than 1,024 descriptors.
#pragma once

#include <cstdint>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

// Records the machine's soft resource limits. Call it before a program can lower them.
void RememberMachineLimits();

// Sanitizers reserve terabytes for their shadow memory. If the call is such a reservation, this
// removes the world's memory limit from the process, and returns true.
[[nodiscard]] bool LiftMemoryLimitForSanitizer(const Call& call);

// Ends the world if the call has failed with the errno `error` because the machine lacks a
// resource. Like the functions below, it returns if the machine is not the cause.
void GiveUpIfShortOfResources(const Call& call, long error);
void GiveUpIfShortOfMemory(uint64_t bytes);
void GiveUpIfShortOfDescriptors();
void GiveUpIfShortOfProcesses();
// For SIGBUS, which Linux sends if a mapped file in /dev/shm finds no space.
void GiveUpIfShmIsFull();

}  // namespace kernel
}  // namespace cmapsim
