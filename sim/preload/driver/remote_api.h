// The functions of libcmap, carried out by a driver.
//
//   const CmapApi api = RemoteApi(exchange, lacks);    // for a ClientTask, like that of a library
//
// Each function sends a line to the driver and reads a line back. During a dispatch the driver
// reports notifications, and the plan's callbacks run. Their calls go to the driver too. A process
// has only one exchange.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/client/cmap_api.h"
#include "sim/preload/driver/exchange.h"

namespace cmapsim {
inline namespace driver {

// Returns functions that forward libcmap's calls to the driver. Those named in `lacks` are null.
[[nodiscard]] CmapApi RemoteApi(Exchange& exchange, const std::vector<std::string>& lacks);

}  // namespace driver
}  // namespace cmapsim
