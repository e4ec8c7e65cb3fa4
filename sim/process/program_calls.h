// Functions of libcmap that were found after the program's start.
#pragma once

namespace cmapsim {
inline namespace process {

// From now on this library's own function `name` calls `function`.
void RememberFunction(const char* name, void* function);
// Finds the function of libcmap or libqb that a definition of this library hides. Null: none.
[[nodiscard]] void* FindFunction(const char* name, void* caller);

}  // namespace process
}  // namespace cmapsim
