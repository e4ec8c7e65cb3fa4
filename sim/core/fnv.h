// FNV-1a with 64 bits. Unlike std::hash it gives the same numbers on every machine, so they may
// reach seeds, traces and the corpora that users share. It needs no library, so the kernel uses it.
//
//   Fnv("b", Fnv("a")) == Fnv("ab")
#pragma once

#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace core {

inline constexpr uint64_t kFnvBasis = 0xcbf29ce484222325;

// One round, for a byte or for a whole number.
[[nodiscard]] constexpr uint64_t FnvStep(uint64_t hash, uint64_t value) {
  return (hash ^ value) * 0x100000001b3;
}

// Hashes `bytes`. Pass an earlier result as `hash` to continue it.
[[nodiscard]] constexpr uint64_t Fnv(std::string_view bytes, uint64_t hash = kFnvBasis) {
  for (const char c : bytes) hash = FnvStep(hash, static_cast<unsigned char>(c));
  return hash;
}

}  // namespace core
}  // namespace cmapsim
