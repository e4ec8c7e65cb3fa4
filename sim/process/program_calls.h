// Functions of libcmap that were found after the program's start.
#pragma once

namespace cmapsim::inline process {

// From now on this library's own function `name` calls `function`.
void RememberFunction(const char* name, void* function);

}  // namespace cmapsim::process
