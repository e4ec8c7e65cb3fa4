// Relates the headers of inputs (inputs/input_header.h) to the command and the environment of this
// fuzzer.
#pragma once

#include <cstdint>

#include "testing/fuzz/inputs/input_header.h"

namespace cmapsim {
inline namespace fuzz {

// Call this for a program of cmapsim-cc, before TheInputUse. `given` is InputHeader::given. It
// refuses a replay that is missing something that its inputs were found with.
void SetGivenAndCheckStoredInputs(uint8_t given);
[[nodiscard]] const InputUse& TheInputUse();
// If CMAPSIM_FUZZ_WRITE_SEED names a file, this writes an input with a header there, and exits.
void WriteSeedIfRequested();
[[nodiscard]] bool IsSeedRequested();
// Whether to run an input that has been decoded. A replay refuses a format that it does not know.
[[nodiscard]] bool AcceptsInput(std::span<const uint8_t> bytes, bool has_impossible_changes);

}  // namespace fuzz
}  // namespace cmapsim
