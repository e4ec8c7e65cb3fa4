// The error codes that cmap_dispatch(3) lists, and the dispatch modes that cannot return them. A
// check reports them in the *table of cmap_dispatch*, with a verdict for each mode and row.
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

// What disturbed a dispatch: the first rows of the table. A row for each error code follows them.
enum class DispatchRow : uint8_t { kUsual, kDelay, kSignal, kError, kDeath, kDeletedTrackers };
inline constexpr auto kDispatchSituations = std::to_array<std::string_view>(
    {"usual", "delay", "signal", "error", "death", "deleted trackers"});
inline constexpr size_t kDispatchRowCount = kDispatchSituations.size() + kDispatchErrorCodes.size();
// Returns the label of a row of the table: "signal", "CS_ERR_ACCESS".
[[nodiscard]] constexpr std::string_view DispatchRowName(size_t row) {
  return row < kDispatchSituations.size() ? kDispatchSituations[row]
                                          : kDispatchErrorCodes[row - kDispatchSituations.size()];
}

// A set of these rows.
using DispatchRows = uint16_t;
// Returns the set that has only this row.
[[nodiscard]] constexpr DispatchRows Bit(DispatchRow row) {
  return static_cast<DispatchRows>(1U << static_cast<unsigned>(row));
}
// Returns the set that has only the code's row. Empty: the manual page does not list the code.
[[nodiscard]] DispatchRows RowOfCode(std::string_view code);

// The listed code with which an outcome begins, in static storage. Empty: there is none.
[[nodiscard]] std::string_view DispatchErrorIn(std::string_view outcome);

// Returns why a dispatch in this mode cannot return the code. Empty: it can.
[[nodiscard]] std::string_view WhyImpossible(int32_t mode, std::string_view code);

}  // namespace spec
}  // namespace cmapsim
