// A connection of one of cmapsim's own processes to the CPG service of its node.
//
//   GroupConnection group(cpg);
//   group.Open(&OnMessage, &OnChange);
//   group.Join(GroupName::Of("votes"));
#pragma once

#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/world/init/corosync_library.h"
#include "sim/world/init/corosync_types.h"

namespace cmapsim {
inline namespace init {

inline constexpr char kLibcpg[] = "libcpg.so.4";

// Its functions wait while the daemon synchronises, except for TryToSend and Dispatch.
class GroupConnection {
 public:
  using OnMessage = void(uint64_t handle, const GroupName* group, uint32_t node, uint32_t pid,
                         void* bytes, size_t size);
  using OnChange = void(uint64_t handle, const GroupName* group, const Address* members,
                        size_t count, const Address* left, size_t left_count, const Address* joined,
                        size_t joined_count);

  explicit GroupConnection(const CorosyncLibrary& cpg) : cpg_(&cpg) {}

  // Closes an earlier connection first. After cpg_leave, corosync never lets the same connection
  // join again (docs/corosync/findings-corosync.md).
  cs_error_t Open(OnMessage* on_message, OnChange* on_change) {
    if (descriptor_ >= 0) Close();
    struct {
      OnMessage* deliver;
      OnChange* change;
    } callbacks = {on_message, on_change};
    const cs_error_t result = cpg_->Insist("cpg_initialize", &handle_, &callbacks);
    return result == CS_OK ? cpg_->Call("cpg_fd_get", handle_, &descriptor_) : result;
  }
  cs_error_t Close() {
    descriptor_ = -1;
    return cpg_->Insist("cpg_finalize", handle_);
  }

  [[nodiscard]] cs_error_t Join(const GroupName& group) const {
    return cpg_->Insist("cpg_join", handle_, &group);
  }
  [[nodiscard]] cs_error_t Leave(const GroupName& group) const {
    return cpg_->Insist("cpg_leave", handle_, &group);
  }
  [[nodiscard]] cs_error_t TryToSend(std::string_view message) const {
    const iovec part = {const_cast<char*>(message.data()), message.size()};
    return cpg_->Call("cpg_mcast_joined", handle_, kAgreed, &part, 1U);
  }
  // Makes a request without any effect.
  [[nodiscard]] cs_error_t Probe() const {
    unsigned node = 0;
    return cpg_->Insist("cpg_local_get", handle_, &node);
  }
  // Runs the callbacks of all pending events.
  [[nodiscard]] cs_error_t Dispatch() const {
    return cpg_->Call("cpg_dispatch", handle_, CS_DISPATCH_ALL);
  }

  // -1 while it is closed.
  [[nodiscard]] int descriptor() const { return descriptor_; }

 private:
  const CorosyncLibrary* cpg_;
  uint64_t handle_ = 0;
  int descriptor_ = -1;
};

}  // namespace init
}  // namespace cmapsim
