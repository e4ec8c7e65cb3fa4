// The functions of libcmap, carried out by a driver.
//
//   const CmapApi api = RemoteApi(exchange, lacks);    // for a ClientTask, like that of a library
//
// Each function sends a line to the driver and reads a line back. During a dispatch the driver
// reports notifications, and the plan's callbacks run. Their calls go to the driver too. A process
// has only one exchange.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/client/cmap_api.h"
#include "sim/driver/exchange.h"

namespace cmapsim {
inline namespace driver {

// `lacks` names functions that the driver does not offer. They are null in the result.
[[nodiscard]] CmapApi RemoteApi(Exchange& exchange, const std::vector<std::string>& lacks);

// Bytes as JSON text: one character for each byte, U+0000 to U+00FF. BytesOfText returns false if
// the text has other characters.
[[nodiscard]] std::string TextOfBytes(std::string_view bytes);
[[nodiscard]] bool BytesOfText(std::string_view text, std::string& bytes);

}  // namespace driver
}  // namespace cmapsim
