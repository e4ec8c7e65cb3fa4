#include "testing/fuzz/inputs/input_header.h"

#include <algorithm>
#include <string_view>

#include "sim/core/fnv.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constexpr std::string_view kInputMagic = "\211CMZ";

}  // namespace

std::string FormatHeader(const InputHeader& header) {
  std::string bytes(kInputMagic);
  bytes += {static_cast<char>(header.format), static_cast<char>(header.faults),
            static_cast<char>(header.faults >> 8), static_cast<char>(header.given)};
  const uint64_t hash = Fnv(bytes);
  return bytes += {static_cast<char>(hash), static_cast<char>(hash >> 8)};
}

ParsedInput ParseInput(std::span<const uint8_t> bytes, InputFormat old_format,
                       const InputUse& use) {
  const std::string_view start(reinterpret_cast<const char*>(bytes.data()),
                               std::min(bytes.size(), kHeaderSize));
  if (!start.starts_with(kInputMagic))
    return {HeaderState::kMissing, {old_format, use.header.faults, use.header.given}, bytes};
  ParsedInput input = {HeaderState::kDamaged, use.header, bytes.subspan(start.size())};
  if (start.size() < kHeaderSize) return input;
  if (static_cast<InputFormat>(bytes[4]) != InputFormat::kFormat4)
    input.header.format = InputFormat::kFormat3;
  const InputHeader stored = {static_cast<InputFormat>(bytes[4]),
                              bytes[5] | unsigned{bytes[6]} << 8, bytes[7]};
  if (FormatHeader(stored) != start || stored.format < InputFormat::kFormat1) return input;
  if (stored.format > kNewestFormat)
    return {HeaderState::kOfLaterVersion, use.header, input.actions};
  input.state = HeaderState::kIntact;
  input.header = use.is_replay ? stored
                               : InputHeader{stored.format, stored.faults & use.header.faults,
                                             use.header.given};
  return input;
}

}  // namespace fuzz
}  // namespace cmapsim
