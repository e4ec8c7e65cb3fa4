// Lets Linux itself refuse each change of a file of the machine that a layer should have got. So a
// mistake in the resolving of names, or a way around it, harms nothing.
//
// This needs Linux 5.19 or later.
#pragma once

namespace cmapsim {
inline namespace kernel {

// Confines this process and its descendants. Does nothing in a world without a layer, or before
// Linux 5.19.
void ConfineChanges();

}  // namespace kernel
}  // namespace cmapsim
