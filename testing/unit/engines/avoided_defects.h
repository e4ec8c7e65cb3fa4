// Keeps the known defects of libcmap, libqb and GLib from failing a test, on either engine.
#pragma once

namespace cmapsim {
inline namespace unit {

// Applies the workarounds of sim/runtime/defects to the libraries that are loaded. Call this in the
// test program before each body; it does nothing unless a library has been loaded since.
void AvoidLibraryDefects();

}  // namespace unit
}  // namespace cmapsim
