// A fuzz target that another compiler than cmapsim-cc has built. Its memory is not restored, so
// `run` must return for each input, and must leave nothing behind.
#pragma once

#include <memory>

#include "testing/fuzz/client.h"

namespace cmapsim {
inline namespace fuzz {

[[nodiscard]] std::unique_ptr<Client> MakeTargetClient();

}  // namespace fuzz
}  // namespace cmapsim
