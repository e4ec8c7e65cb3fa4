// The FILEs of a fresh process.
#pragma once

namespace cmapsim {
inline namespace fuzz {

void BeginStreams();
// Drops the FILEs that the input has left open. The virtual host has closed their descriptors.
void EndStreams();

}  // namespace fuzz
}  // namespace cmapsim
