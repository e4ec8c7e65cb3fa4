// What cmapsim-cc has built. Each input is a fresh process (program/), which may be cut off.
#pragma once

#include <memory>

#include "testing/fuzz/client.h"

namespace cmapsim {
inline namespace fuzz {

// The target's `run` calls the program's main.
[[nodiscard]] std::unique_ptr<Client> MakeProgramClient();
// The program has a fuzz target in place of a main.
[[nodiscard]] std::unique_ptr<Client> MakeProgramWithTarget();

}  // namespace fuzz
}  // namespace cmapsim
