// Separates defects of the client libraries and of corosync's tools, which affect any program, from
// defects of the program.
#pragma once

#include <string>
#include <string_view>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Returns why a finding is a defect of libcmap or libqb. Empty: it is the program's.
//
// A library that crashes or waits in its own code is at fault, with three exceptions: the program
// damaged the heap, passed a pointer from a failed allocation, or called the library in a signal
// handler while it was running.
[[nodiscard]] std::string LibraryFault(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run, FindingKind kind);

// As LibraryFault, but only by the recorded defects that follow from the run's faults.
[[nodiscard]] std::string KnownLibraryFault(const Baseline& baseline, const Trial& trial,
                                            const ProgramOutcome& run, FindingKind kind);

// Returns the known defect that has ended the run with a spin or a crash, or null. `crash_place`
// begins with the file name of the innermost frame outside the language's libraries, and is empty
// without a crash.
[[nodiscard]] const LibraryDefect* DefectBehindEnding(const ProgramOutcome& run,
                                                      std::string_view crash_place);

// Marks the finding if a tool of corosync that runs as a child is to blame: it has crashed, or has
// exited with 0 after an error, which its caller must take for success.
void BlameTool(const Trial& trial, const ProgramOutcome& run, ProgramFinding& finding);

// Tells whether the program ended because the allocator or a sanitizer found damaged memory.
[[nodiscard]] bool DamagedMemory(const Baseline& baseline, const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
