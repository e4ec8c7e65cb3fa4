// Types that the parts of the CMAP service share.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/core/time.h"
#include "sim/core/value.h"

namespace cmapsim::cmap {

// How often the daemon measures its statistics, and tells trackers of those that have changed.
inline constexpr Nanos kStatsPeriod = 1500 * kMillisecond;

// cs_error_t by number (corosync/corotypes.h).
enum class CsError : int32_t {
  kOk = 1,
  kLibrary = 2,
  kTryAgain = 6,
  kInvalidParam = 7,
  kNoMemory = 8,
  kBadHandle = 9,
  kBusy = 10,
  kAccess = 11,
  kNotExist = 12,
  kNameTooLong = 13,
  kExist = 14,
  kNotSupported = 19,
  kNoSections = 27,
};

using ConnectionId = int32_t;

// The process that opened a connection, as the statistics show it.
struct ClientProcess {
  int pid = 0;
  std::string_view name;
};
// On the virtual host a plan's peer starts before its client.
inline constexpr ClientProcess kVirtualPeer = {4241, "peer"};
inline constexpr ClientProcess kVirtualClient = {4242, "client"};

// A CMAP value that does not own its bytes.
struct ValueView {
  ValueType type = ValueType::kUnset;
  std::string_view bytes;  // as the map stores it: a string ends with its NUL
};

// One change, as one tracker is told of it. The views are valid during the call that delivers it.
struct Notification {
  uint64_t instance = 0;  // as given to track_add
  int32_t event = 0;      // one of kTrackAdd, kTrackDelete, kTrackModify
  std::string_view key;
  ValueView new_value;  // kUnset: the key has no value now
  ValueView old_value;
};

}  // namespace cmapsim::cmap
