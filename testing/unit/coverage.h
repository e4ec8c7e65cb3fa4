// Carries the counts of gcov and llvm-cov from a body's process to the test program.
//
//   PrepareCoverage();      // in the test program, before each fork
//   BeginCoverage();        // in the body's process
//   ShareCoverage();        // there too, when it ends
//   CollectCoverage();      // in the test program, after the body
//
// The body's processes begin with counters of zero, and add them to shared memory however they end.
// The test program adds those to its own, and writes the files as usual when it exits. So each line
// is counted once, and a test writes no file.
#pragma once

namespace cmapsim {
inline namespace unit {

// Also discards the counts of a body that were not collected.
void PrepareCoverage();
void BeginCoverage();
// Makes no call of the C library, so the kernel of a world can call it.
void ShareCoverage();
void CollectCoverage();

// Writes the coverage of the libraries that the body has loaded, which the test program lacks.
void WriteCoverageOfNewLibraries();

}  // namespace unit
}  // namespace cmapsim
