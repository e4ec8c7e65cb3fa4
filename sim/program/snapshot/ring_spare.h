// Keeps one block of rings for many runs of a process (run_server.h). Mapping a new one
// takes a fifth of a short run's time.
//
//   KeepSpareRings();    // before the mark to which runs go back
//   ...                  // a run: RingPool gives out this block first
//   EmptySpareRings();   // the block is all zeros again
#pragma once

namespace cmapsim::inline program {

void KeepSpareRings();
void EmptySpareRings();

}  // namespace cmapsim::program
