// Ends a fuzzer with status 2 if the machine denies it a resource that it needs for itself.
// libFuzzer would report that as a finding, or exit with the status of one.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace fuzz {

// Call this after DetectEngine, and before the engine starts.
void GuardOwnResources();
// `error` is an errno.
[[noreturn]] void RefuseForResource(std::string_view resource, int error);

}  // namespace fuzz
}  // namespace cmapsim
