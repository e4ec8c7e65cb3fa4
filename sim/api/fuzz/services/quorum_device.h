// The quorum device of the local node, which a program registers with votequorum and polls. The
// cluster stays quorate without its votes.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/api/fuzz/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

struct DeviceStatus {
  std::string_view name;  // empty: none has registered
  unsigned flags = 0;     // VOTEQUORUM_INFO_QDEVICE_*
};

[[nodiscard]] DeviceStatus StatusOfDevice();
// The members have changed, so a living device gets more time for its next poll.
void AwaitDeviceInNewRing();
// A new daemon knows no device.
void ForgetDevice();
[[nodiscard]] Functions DeviceFunctions();

}  // namespace fuzz
}  // namespace cmapsim
