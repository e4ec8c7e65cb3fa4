// Sizes in bytes, as users write and read them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

// Parses "65536", "64KiB", "10MiB" or "1GiB". Returns nothing for any other text.
[[nodiscard]] std::optional<uint64_t> ParseSize(std::string_view text);
// Formats a size in the largest unit that divides it, such as "64 KiB".
[[nodiscard]] std::string FormatSize(uint64_t bytes);
// Why ParseSize rejects `text`, for an error message.
[[nodiscard]] std::string SizeProblem(std::string_view text);

}  // namespace core
}  // namespace cmapsim
