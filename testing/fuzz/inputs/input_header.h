// The header of an input. It tells a replay how to decode the input, and what else it needs.
//
//   4 bytes   the magic bytes \x89 C M Z
//   1 byte    the format of the actions that follow (input.h)
//   2 bytes   the kinds of faults to inject, as in cmapsim_fuzz_target::faults
//   1 byte    what the search was given: kGivenPlan, kGivenFiles, kGivenArguments
//   2 bytes   a checksum, because AFL++ mutates the header like any other bytes
//
// Numbers are little-endian. An input without the magic bytes has only actions. If the checksum is
// wrong, the header is ignored, and the rest is read in format 3 unless the header names format 4.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "testing/include/cmapsim/fuzz.h"

namespace cmapsim {
inline namespace fuzz {

enum class InputFormat : uint8_t { kFormat1 = 1, kFormat2, kFormat3, kFormat4 };
inline constexpr InputFormat kNewestFormat = InputFormat::kFormat4;

inline constexpr size_t kHeaderSize = 10;
inline constexpr unsigned kAllFaultKinds =
    CMAPSIM_DELAYS | CMAPSIM_SIGNALS | CMAPSIM_ERRORS | CMAPSIM_ALLOCATIONS | CMAPSIM_MESSAGES;
inline constexpr uint8_t kGivenPlan = 1;
inline constexpr uint8_t kGivenFiles = 2;
inline constexpr uint8_t kGivenArguments = 4;

struct InputHeader {
  InputFormat format = kNewestFormat;
  unsigned faults = kAllFaultKinds;
  uint8_t given = 0;

  bool operator==(const InputHeader&) const = default;
};

// What the fuzzer does with its inputs.
struct InputUse {
  // True if it runs or minimises stored inputs, and false if it searches or merges.
  bool is_replay = true;
  InputHeader header = {};  // for the inputs that this process generates
};

enum class HeaderState : uint8_t { kMissing, kIntact, kDamaged, kOfLaterVersion };

struct ParsedInput {
  HeaderState state = HeaderState::kMissing;
  InputHeader header;  // how to decode the actions
  std::span<const uint8_t> actions;
};

[[nodiscard]] std::string FormatHeader(const InputHeader& header);
// `use.header` replaces a header that is not intact, but without the magic bytes the format is
// `old_format`. Outside a replay, it also limits the kinds of faults and says what was given.
[[nodiscard]] ParsedInput ParseInput(std::span<const uint8_t> bytes, InputFormat old_format,
                                     const InputUse& use = {});

[[nodiscard]] inline std::span<const uint8_t> InputBytes(const std::string& text) {
  return {reinterpret_cast<const uint8_t*>(text.data()), text.size()};
}

}  // namespace fuzz
}  // namespace cmapsim
