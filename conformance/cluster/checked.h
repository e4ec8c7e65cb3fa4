// The plans of fixtures/clusters that `check --cluster` runs before it draws others.
#pragma once

#include "conformance/spec/embedded.h"

namespace cmapsim::inline cluster {

extern const EmbeddedTexts kCheckedClusters;

}  // namespace cmapsim::inline cluster
