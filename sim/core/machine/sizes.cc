#include "sim/core/machine/sizes.h"

#include <utility>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {
namespace {

constexpr std::pair<std::string_view, int> kSizeUnits[] = {{"GiB", 30}, {"MiB", 20}, {"KiB", 10}};

}  // namespace

std::optional<uint64_t> ParseSize(std::string_view text) {
  int bits = 0;
  for (const auto& [unit, unit_bits] : kSizeUnits) {
    if (!text.ends_with(unit)) continue;
    text.remove_suffix(unit.size());
    bits = unit_bits;
    break;
  }
  const auto number = ParseNumber<uint64_t>(text);
  if (!number || *number > (UINT64_MAX >> bits)) return std::nullopt;
  return *number << bits;
}

std::string FormatSize(uint64_t bytes) {
  for (const auto& [unit, bits] : kSizeUnits) {
    if (bytes == 0 || bytes % (uint64_t{1} << bits) != 0) continue;
    return std::to_string(bytes >> bits) + " " + std::string(unit);
  }
  return Count(bytes, "byte");
}

std::string SizeProblem(std::string_view text) {
  return "\"" + std::string(text) +
         "\" is not a size; expected a number of bytes, optionally with KiB, MiB or GiB, such as "
         "10MiB";
}

}  // namespace core
}  // namespace cmapsim
