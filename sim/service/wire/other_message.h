// Builds a reply or an event of cfg, CPG, quorum or votequorum (docs/corosync/wire.md).
//
//   OtherMessage(/*id=*/7, /*size=*/32).Put(24, node_id).Take()
#pragma once

#include <corosync/cpg.h>

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "sim/service/wire/setup.h"

namespace cmapsim::wire {

inline constexpr size_t kReplyHead = 24;
inline constexpr size_t kAddressSize = 24;  // of a process in a group

class OtherMessage {
 public:
  explicit OtherMessage(int32_t id, size_t size = kReplyHead, cs_error_t error = CS_OK)
      : bytes_(size, '\0') {
    Put(0, id).Put(8, static_cast<int32_t>(size)).Put(16, static_cast<int32_t>(error));
  }

  // Each of these requires that the message has room.
  template <typename T>
  OtherMessage& Put(size_t offset, const T& value) {
    Store(bytes_.data(), offset, value);
    return *this;
  }
  OtherMessage& PutCount(size_t offset, size_t count) {
    return Put(offset, static_cast<uint32_t>(count));
  }
  OtherMessage& PutBytes(size_t offset, std::string_view bytes) {
    CopyBytes(bytes_.data() + offset, bytes);
    return *this;
  }
  OtherMessage& PutIds(size_t offset, std::span<const uint32_t> ids) {
    for (const uint32_t id : ids) Put(std::exchange(offset, offset + sizeof id), id);
    return *this;
  }
  OtherMessage& PutGroup(size_t offset, const cpg_name& group) {
    return Put(offset, group.length).PutBytes(offset + 8, {group.value, sizeof group.value});
  }
  OtherMessage& PutProcesses(size_t offset, std::span<const cpg_address> processes) {
    for (const cpg_address& each : processes) {
      Put(offset, each.nodeid).Put(offset + 8, each.pid).Put(offset + 16, each.reason);
      offset += kAddressSize;
    }
    return *this;
  }

  [[nodiscard]] std::string Take() { return std::move(bytes_); }

 private:
  std::string bytes_;
};

}  // namespace cmapsim::wire
