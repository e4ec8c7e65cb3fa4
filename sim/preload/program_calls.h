// Finds the real functions behind the preloaded library's wrappers, even if the program loads
// corosync's libraries later, by dlopen.
#pragma once

namespace cmapsim {
inline namespace preload {

// Records the real `function`, which the program has found by dlsym, for the wrapper `name`.
void RememberFunction(const char* name, void* function);
// Finds the function of corosync or libqb that a definition of this library hides. Null: none.
[[nodiscard]] void* FindFunction(const char* name, void* caller);

}  // namespace preload
}  // namespace cmapsim
