// Checks that a file of cmapsim exports each function that it is to intercept. A linker can hide
// them without a warning. Calls would then reach the C library unseen, and no fault would hit them.
//
//   CheckInterposer(kProgramHost, path, [&](const std::string& name) { return Exports(name); });
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace host {

inline constexpr std::string_view kFuzzHost = "testing/fuzz/libcmapsim_fuzz_host.so";

// The functions that the file at this place of the repository intercepts. Most files have none.
[[nodiscard]] std::vector<std::string> InterceptedBy(std::string_view place);

// The error names the file by `path`, and the functions that it does not export.
[[nodiscard]] ErrorOr<void> CheckInterposer(
    std::string_view place, const std::string& path,
    const std::function<bool(const std::string& name)>& exports);

}  // namespace host
}  // namespace cmapsim
