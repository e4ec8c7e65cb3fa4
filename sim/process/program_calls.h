// Functions of libcmap that were found after the program's start.
#pragma once

namespace cmapsim {
inline namespace process {

// From now on this library's own function `name` calls `function`.
void RememberFunction(const char* name, void* function);

}  // namespace process
}  // namespace cmapsim
