// Mutates an input action by action, for libFuzzer. A mutation of bytes mostly gives all actions
// behind it another meaning.
//
//   size = Mutate(decoder, {data, most}, size, seed, &LLVMFuzzerMutate);
#pragma once

#include <cstdint>
#include <span>

#include "testing/fuzz/inputs/input.h"

namespace cmapsim {
inline namespace fuzz {

// libFuzzer's own mutator, which knows the operands of the client's comparisons.
using MutateBytes = size_t (*)(uint8_t* data, size_t size, size_t most);

// What the client has compared values and the lengths of messages with.
struct ComparedOperands {
  std::span<const std::string_view> words = {};
  std::span<const uint32_t> sizes = {};
};

// Returns the new size. In a search the result has `use.header` and the newest format, if the
// buffer has room for them. An input that is minimised keeps its header and its format. Each action
// that names a key by a hash gets the exact one. Some new values and sizes are `operands`.
[[nodiscard]] size_t Mutate(const InputDecoder& decoder, std::span<uint8_t> buffer, size_t size,
                            unsigned seed, MutateBytes mutate_bytes, const InputUse& use,
                            const ComparedOperands& operands = {});

}  // namespace fuzz
}  // namespace cmapsim
