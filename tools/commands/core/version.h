// The version of cmapsim: what `cmapsim --version` prints. The newest entry of CHANGELOG.md has the
// same number; //tools/tests:cmapsim_test compares the two.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace tools {

inline constexpr std::string_view kVersion = "0.19.0";

}  // namespace tools
}  // namespace cmapsim
