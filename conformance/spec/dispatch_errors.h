// The error codes that cmap_dispatch(3) lists, and the dispatch modes that cannot return them.
//
//   DispatchErrorIn("CS_ERR_LIBRARY, 0 callbacks")        // "CS_ERR_LIBRARY"
//   WhyImpossible(kDispatchAll, "CS_ERR_TRY_AGAIN")       // "It returns CS_OK when ..."
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace spec {

// The clause of a code is this prefix and the code.
inline constexpr std::string_view kDispatchErrorClauses = "cmap_dispatch.errors.";

// In the order of the page.
inline constexpr auto kDispatchErrorCodes = std::to_array<std::string_view>(
    {"CS_ERR_TRY_AGAIN", "CS_ERR_INVALID_PARAM", "CS_ERR_ACCESS", "CS_ERR_LIBRARY",
     "CS_ERR_INTERRUPT", "CS_ERR_NOT_SUPPORTED", "CS_ERR_MESSAGE_ERROR", "CS_ERR_NO_MEMORY"});

// The listed code with which an outcome begins, in static storage. Empty: there is none.
[[nodiscard]] std::string_view DispatchErrorIn(std::string_view outcome);

// Empty: a dispatch in this mode can return the code.
[[nodiscard]] std::string_view WhyImpossible(int32_t mode, std::string_view code);

}  // namespace spec
}  // namespace cmapsim
