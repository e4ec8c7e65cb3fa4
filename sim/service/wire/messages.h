// The CMAP messages of corosync 3.1, as bytes.
//
//   auto request = ParseRequest(bytes);
//   std::string reply; EncodeReply(Operation::kSet, CsError::kOk, reply);
//   std::string head; EncodeNotification(notification, head);   // then both values
//
// A request may contain any bytes. Missing fields are read as zero, and a key ends at its first
// NUL, as in the daemon.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/service/cmap/types.h"

namespace cmapsim::wire {

// The id in the header of a CMAP request.
enum class Operation : int32_t {
  kSet = 0,
  kDelete = 1,
  kGet = 2,
  kAdjustInt = 3,
  kIterInit = 4,
  kIterNext = 5,
  kIterFinalize = 6,
  kTrackAdd = 7,
  kTrackDelete = 8,
  kSetCurrentMap = 9,
};
inline constexpr int32_t kOperationCount = 10;
[[nodiscard]] std::string_view OperationName(int32_t id);

// A parsed request of any operation.
struct Request {
  int32_t id = -1;          // an Operation, or any other number
  int32_t size = 0;         // as the header claims
  std::string_view key;     // also the prefix; a view into the message
  uint16_t key_length = 0;  // as the message claims; 0 means "none" for prefixes and trackers
  uint64_t value_length = 0;
  ValueType type = ValueType::kUnset;
  std::string_view value;  // at most value_length bytes; fewer if the message is shorter
  int32_t number = 0;      // adjust_int: step; track_add: mask; set_current_map: map
  uint64_t handle = 0;     // iterator, tracker, or the client's own instance of a tracker
};
[[nodiscard]] Request ParseRequest(std::string_view message);

// Every request has an id and a size.
inline constexpr size_t kRequestHead = 16;
// How many bytes of this request the daemon reads, whatever its size. Behind the end of a short
// request it reads what lies there in memory.
[[nodiscard]] size_t BytesThatDaemonReads(std::string_view message);
// Whether the daemon refuses the request for the size in its header alone.
[[nodiscard]] bool IsSizeRefused(int32_t size);

// Replaces `out` with a reply that has only a header. The encoders below replace `out` too.
void EncodeReply(int32_t id, cmap::CsError error, std::string& out);  // 24 bytes
// Encodes a reply with a 64-bit handle: that to iter_init, track_add or track_delete.
void EncodeHandleReply(int32_t id, cmap::CsError error, uint64_t handle,
                       std::string& out);  // 32 bytes
// Encodes the reply to `get`. Its size follows from the client's buffer, not from the value.
void EncodeGetReply(cmap::CsError error, const cmap::ValueView& value, uint64_t requested,
                    std::string& out);
void EncodeIterNextReply(cmap::CsError error, std::string_view key, const cmap::ValueView& value,
                         std::string& out);
inline constexpr int32_t kSetCurrentMapReply = 10;
// Encodes the reply of a failed request, in the size that this operation's reply has then.
void EncodeErrorReply(int32_t operation, cmap::CsError error, std::string& out);
// The offset of the value's length in a reply, or nothing if the reply holds no value.
[[nodiscard]] std::optional<size_t> ReplyLengthOffset(std::string_view reply);

// Encodes the fixed 336 bytes of a tracker's event. The size field includes the values that follow.
void EncodeNotification(const cmap::Notification& n, std::string& out);
inline constexpr size_t kNotificationHead = 336;
inline constexpr size_t kNotificationLengthOffset = 320;  // of the new value's length

}  // namespace cmapsim::wire
