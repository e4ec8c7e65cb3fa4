// A client of the world's corosync, through the libraries of the daemon's own build.
//
//   CorosyncClient client;
//   if (auto loaded = client.Load(); !loaded) ...          // what is missing
//   client.IsQuorate();
//   client.CarryOut(step);                                 // "CS_OK"
#pragma once

#include <corosync/cmap.h>

#include <cstdint>
#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace init {

class CorosyncClient {
 public:
  [[nodiscard]] tl::expected<void, std::string> Load();
  // Whether the daemon takes clients and has quorum.
  [[nodiscard]] bool IsQuorate();
  // The keys with this prefix, or nothing if the iteration fails.
  [[nodiscard]] std::optional<std::vector<std::string>> Keys(const std::string& prefix);
  // The ids of the nodes that `runtime.members` calls joined.
  [[nodiscard]] std::vector<uint32_t> Members();
  // Nothing if the daemon does not answer.
  [[nodiscard]] std::optional<bool> IsMember(uint32_t id);
  // get, set, delete, inc, dec, initialize or finalize. Connects again if the daemon was gone.
  [[nodiscard]] std::string CarryOut(const Step& step) {
    return CarryOut(step.op, step.key, step.value);
  }
  [[nodiscard]] std::string CarryOut(Op op, const std::optional<std::string>& name,
                                     const std::optional<Value>& value = {});
  // The name of the result, and after CS_OK the value in the syntax of a plan.
  [[nodiscard]] std::string Get(const std::string& key);
  // Asks the daemons of all nodes to read corosync.conf again.
  [[nodiscard]] static cs_error_t Reload();
  // Registers a quorum device, and casts its vote once. That lasts for `quorum.device.timeout`.
  [[nodiscard]] static cs_error_t RegisterDevice();
  // Waits for some seconds until a daemon that has just been started takes clients.
  void AwaitDaemon();
  // The next request connects again, to the daemon of the node that the caller is on then.
  void Disconnect();

 private:
  template <typename Operation>
  cs_error_t Request(Operation operation);

  decltype(&cmap_initialize) initialize_ = nullptr;
  decltype(&cmap_finalize) finalize_ = nullptr;
  decltype(&cmap_get) get_ = nullptr;
  decltype(&cmap_set) set_ = nullptr;
  decltype(&cmap_delete) delete_ = nullptr;
  decltype(&cmap_inc) inc_ = nullptr;
  decltype(&cmap_dec) dec_ = nullptr;
  decltype(&cmap_iter_init) iter_init_ = nullptr;
  decltype(&cmap_iter_next) iter_next_ = nullptr;
  decltype(&cmap_iter_finalize) iter_finalize_ = nullptr;
  // Declared by hand, like the types in corosync_types.h.
  cs_error_t (*quorum_initialize_)(uint64_t*, void*, uint32_t*) = nullptr;
  cs_error_t (*quorum_getquorate_)(uint64_t, int*) = nullptr;
  cs_error_t (*quorum_finalize_)(uint64_t) = nullptr;
  cmap_handle_t handle_ = 0;
  bool connected_ = false;
};

}  // namespace init
}  // namespace cmapsim
