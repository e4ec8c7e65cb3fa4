// The quorum device of the local node, which a program registers with votequorum and polls. The
// answers are those of corosync's votequorum.c.
#pragma once

#include <corosync/corotypes.h>

#include <string>
#include <string_view>

#include "sim/core/time.h"
#include "sim/service/model/cluster_view.h"
#include "sim/service/model/environment.h"

namespace cmapsim::model {

class QuorumDevice {
 public:
  explicit QuorumDevice(Environment& environment) : environment_(&environment) {}

  cs_error_t Register(std::string_view name);
  // These fail unless a device of this name has registered.
  cs_error_t Unregister(std::string_view name);
  cs_error_t Rename(std::string_view name, std::string_view new_name);
  cs_error_t SetMasterWins(std::string_view name, bool master_wins);
  cs_error_t Poll(std::string_view name, bool casts_vote, bool knows_ring, const KeyReader& keys);
  // The members have changed. votequorum waits for the next poll of a living device, which gets
  // more time for it.
  void AwaitPollForNewRing(const KeyReader& keys);

  // Empty if none has registered.
  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] unsigned Flags() const;  // VOTEQUORUM_INFO_QDEVICE_*
  [[nodiscard]] bool IsAwaited() const { return is_awaited_ && IsAlive(); }
  [[nodiscard]] Nanos alive_until_ns() const { return alive_until_ns_; }
  // When the wait for the poll times out, but no later than by default: inputs change that key.
  [[nodiscard]] Nanos usual_end_of_wait_ns() const { return usual_end_of_wait_ns_; }

 private:
  [[nodiscard]] cs_error_t CheckName(std::string_view name) const;
  [[nodiscard]] bool IsAlive() const;

  Environment* environment_;
  std::string name_;
  Nanos alive_until_ns_ = 0;
  Nanos usual_end_of_wait_ns_ = 0;
  bool is_awaited_ = false;
  bool casts_vote_ = false;
  bool master_wins_ = false;
};

}  // namespace cmapsim::model
