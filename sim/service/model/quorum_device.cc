#include "sim/service/model/quorum_device.h"

#include <corosync/votequorum.h>

#include <algorithm>

namespace cmapsim::model {
namespace {

Nanos TimeoutFromKey(const KeyReader& keys, std::string_view key, uint32_t usual_ms) {
  return keys.NumberOfType(key, ValueType::kUInt32).value_or(usual_ms) * kMillisecond;
}

}  // namespace

cs_error_t QuorumDevice::Register(std::string_view name) {
  if (!name_.empty() && name_ != name) return CS_ERR_EXIST;
  name_ = name;
  return CS_OK;
}

cs_error_t QuorumDevice::Unregister(std::string_view name) {
  const cs_error_t result = CheckName(name);
  if (result == CS_OK) *this = QuorumDevice(*environment_);
  return result;
}

cs_error_t QuorumDevice::Rename(std::string_view name, std::string_view new_name) {
  const cs_error_t result = CheckName(name);
  if (result == CS_OK) name_ = new_name;
  return result;
}

cs_error_t QuorumDevice::SetMasterWins(std::string_view name, bool master_wins) {
  const cs_error_t result = CheckName(name);
  if (result == CS_OK) master_wins_ = master_wins;
  return result;
}

cs_error_t QuorumDevice::Poll(std::string_view name, bool casts_vote, bool knows_ring,
                              const KeyReader& keys) {
  if (!name_.empty() && !knows_ring) return CS_ERR_MESSAGE_ERROR;
  if (const cs_error_t result = CheckName(name); result != CS_OK) return result;
  casts_vote_ = casts_vote;
  is_awaited_ = false;
  alive_until_ns_ = environment_->Now() + TimeoutFromKey(keys, "quorum.device.timeout",
                                                         VOTEQUORUM_QDEVICE_DEFAULT_TIMEOUT);
  return CS_OK;
}

void QuorumDevice::AwaitPollForNewRing(const KeyReader& keys) {
  if (!IsAlive()) return;
  is_awaited_ = true;
  alive_until_ns_ = environment_->Now() + TimeoutFromKey(keys, "quorum.device.sync_timeout",
                                                         VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT);
  usual_end_of_wait_ns_ =
      std::min(alive_until_ns_,
               environment_->Now() + VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT * kMillisecond);
}

unsigned QuorumDevice::Flags() const {
  unsigned flags = 0;
  if (!name_.empty()) flags |= VOTEQUORUM_INFO_QDEVICE_REGISTERED;
  if (IsAlive()) flags |= VOTEQUORUM_INFO_QDEVICE_ALIVE;
  if (IsAlive() && casts_vote_) flags |= VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
  if (master_wins_) flags |= VOTEQUORUM_INFO_QDEVICE_MASTER_WINS;
  return flags;
}

cs_error_t QuorumDevice::CheckName(std::string_view name) const {
  if (name_.empty()) return CS_ERR_NOT_EXIST;
  return name_ == name ? CS_OK : CS_ERR_INVALID_PARAM;
}

bool QuorumDevice::IsAlive() const { return environment_->Now() < alive_until_ns_; }

}  // namespace cmapsim::model
