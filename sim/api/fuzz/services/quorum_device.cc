#include "sim/api/fuzz/services/quorum_device.h"

#include <corosync/votequorum.h>

#include <algorithm>
#include <string>

#include "sim/api/fuzz/services/connections.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

struct QuorumDevice {
  std::string name;
  Nanos alive_until_ns = 0;
  bool casts_vote = false;
  bool master_wins = false;
};

QuorumDevice g_device;

Nanos AfterTimeout(const char* key, uint32_t usual_ms) {
  return g_host->Now() + (TheKeys().Has(key) ? TheKeys().Number(key) : usual_ms) * kMillisecond;
}

// libvotequorum checks the names before it looks at the handle.
cs_error_t AskForDevice(std::string_view function, uint64_t handle,
                        std::initializer_list<std::string_view> names,
                        const std::function<cs_error_t()>& answer) {
  const auto is_invalid = [](std::string_view name) {
    return name.empty() || name.size() >= VOTEQUORUM_QDEVICE_MAX_NAME_LEN;
  };
  if (std::ranges::any_of(names, is_invalid)) return CS_ERR_INVALID_PARAM;
  return Ask(function, handle, [&answer](ServiceConnection&) { return answer(); });
}

cs_error_t RegisterDevice(std::string_view name) {
  if (!g_device.name.empty() && g_device.name != name) return CS_ERR_EXIST;
  g_device.name = name;
  g_host->pretended().Note(Pretence::kQuorumDevice);
  return CS_OK;
}

// Makes a change if the device has this name.
cs_error_t ChangeDevice(std::string_view name, const std::function<void()>& change) {
  if (g_device.name.empty()) return CS_ERR_NOT_EXIST;
  if (g_device.name != name) return CS_ERR_INVALID_PARAM;
  change();
  return CS_OK;
}

cs_error_t PollDevice(std::string_view name, bool casts_vote, votequorum_ring_id_t ring) {
  if (!g_device.name.empty() &&
      (ring.nodeid != TheCluster().ids[0] || ring.seq != TheCluster().ring))
    return CS_ERR_MESSAGE_ERROR;
  return ChangeDevice(name, [casts_vote] {
    g_device.casts_vote = casts_vote;
    g_device.alive_until_ns =
        AfterTimeout("quorum.device.timeout", VOTEQUORUM_QDEVICE_DEFAULT_TIMEOUT);
  });
}

}  // namespace

DeviceStatus StatusOfDevice() {
  DeviceStatus status = {.name = g_device.name};
  const bool is_alive = g_host->Now() < g_device.alive_until_ns;
  if (!g_device.name.empty()) status.flags |= VOTEQUORUM_INFO_QDEVICE_REGISTERED;
  if (is_alive) status.flags |= VOTEQUORUM_INFO_QDEVICE_ALIVE;
  if (is_alive && g_device.casts_vote) status.flags |= VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
  if (g_device.master_wins) status.flags |= VOTEQUORUM_INFO_QDEVICE_MASTER_WINS;
  return status;
}

void AwaitDeviceInNewRing() {
  if (g_host->Now() >= g_device.alive_until_ns) return;
  g_device.alive_until_ns =
      AfterTimeout("quorum.device.sync_timeout", VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT);
}

void ForgetDevice() { g_device = {}; }

Functions DeviceFunctions() {
  return {
      CMAPSIM_SERVED(votequorum_qdevice_register, (auto handle, auto name),
                     AskForDevice(function, handle, {name}, [=] { return RegisterDevice(name); })),
      CMAPSIM_SERVED(votequorum_qdevice_unregister, (auto handle, auto name),
                     AskForDevice(function, handle, {name},
                                  [=] { return ChangeDevice(name, &ForgetDevice); })),
      CMAPSIM_SERVED(
          votequorum_qdevice_update, (auto handle, auto name, auto new_name),
          AskForDevice(function, handle, {name, new_name},
                       [=] { return ChangeDevice(name, [=] { g_device.name = new_name; }); })),
      CMAPSIM_SERVED(votequorum_qdevice_poll, (auto handle, auto name, auto votes, auto ring),
                     AskForDevice(function, handle, {name},
                                  [=] { return PollDevice(name, votes != 0, ring); })),
      CMAPSIM_SERVED(votequorum_qdevice_master_wins, (auto handle, auto name, auto allows),
                     AskForDevice(function, handle, {name},
                                  [=] {
                                    return ChangeDevice(
                                        name, [=] { g_device.master_wins = allows != 0; });
                                  })),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
