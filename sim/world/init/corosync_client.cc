#include "sim/world/init/corosync_client.h"

#include <dlfcn.h>

#include <array>
#include <cstdlib>

#include "sim/plan/client/build_library.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/corosync_library.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

template <typename Function>
bool Find(void* library, const char* name, Function& function) {
  function = reinterpret_cast<Function>(dlsym(library, name));
  return function != nullptr;
}

}  // namespace

tl::expected<void, std::string> CorosyncClient::Load() {
  const auto cmap = OpenLibraryOfBuild("libcmap.so.4");
  if (!cmap) return Error(cmap.error());
  const auto quorum = OpenLibraryOfBuild("libquorum.so.5");
  if (!quorum) return Error(quorum.error());
  const bool found = Find(*cmap, "cmap_initialize", initialize_) &&
                     Find(*cmap, "cmap_finalize", finalize_) && Find(*cmap, "cmap_get", get_) &&
                     Find(*cmap, "cmap_set", set_) && Find(*cmap, "cmap_delete", delete_) &&
                     Find(*cmap, "cmap_inc", inc_) && Find(*cmap, "cmap_dec", dec_) &&
                     Find(*cmap, "cmap_iter_init", iter_init_) &&
                     Find(*cmap, "cmap_iter_next", iter_next_) &&
                     Find(*cmap, "cmap_iter_finalize", iter_finalize_) &&
                     Find(*quorum, "quorum_initialize", quorum_initialize_) &&
                     Find(*quorum, "quorum_getquorate", quorum_getquorate_) &&
                     Find(*quorum, "quorum_finalize", quorum_finalize_);
  if (!found) return tl::unexpected(std::string(dlerror()));
  return {};
}

bool CorosyncClient::IsQuorate() {
  uint64_t handle = 0;
  uint32_t type = 0;
  if (quorum_initialize_(&handle, nullptr, &type) != CS_OK) return false;
  int quorate = 0;
  const cs_error_t result = quorum_getquorate_(handle, &quorate);
  quorum_finalize_(handle);
  return result == CS_OK && quorate != 0;
}

std::optional<std::vector<std::string>> CorosyncClient::Keys(const std::string& prefix) {
  std::vector<std::string> keys;
  const cs_error_t result = Request([&] {
    cmap_iter_handle_t iterator = 0;
    keys.clear();
    cs_error_t next = iter_init_(handle_, prefix.c_str(), &iterator);
    if (next != CS_OK) return next;
    std::array<char, CMAP_KEYNAME_MAXLEN + 1> key = {};
    for (;;) {
      next = iter_next_(handle_, iterator, key.data(), nullptr, nullptr);
      if (next != CS_OK) break;
      keys.emplace_back(key.data());
    }
    iter_finalize_(handle_, iterator);
    return next;
  });
  return result == CS_ERR_NO_SECTIONS ? std::optional(keys) : std::nullopt;
}

std::vector<uint32_t> CorosyncClient::Members() {
  const std::string prefix = "runtime.members.";
  std::vector<uint32_t> ids;
  for (const std::string& key : Keys(prefix).value_or(std::vector<std::string>())) {
    const auto id = static_cast<uint32_t>(std::strtoul(key.c_str() + prefix.size(), nullptr, 10));
    if (key.ends_with(".status") && IsMember(id) == true) ids.push_back(id);
  }
  return ids;
}

std::optional<bool> CorosyncClient::IsMember(uint32_t id) {
  const std::string status = Get("runtime.members." + std::to_string(id) + ".status");
  if (!status.starts_with("CS_OK") && status != "CS_ERR_NOT_EXIST") return std::nullopt;
  return status == R"(CS_OK string:"joined")";
}

void CorosyncClient::Disconnect() {
  if (connected_) finalize_(handle_);
  connected_ = false;
}

// Retries while a synchronising daemon says CS_ERR_TRY_AGAIN, and reopens a stale connection.
template <typename Operation>
cs_error_t CorosyncClient::Request(Operation operation) {
  constexpr int kTries = 1000;
  cs_error_t result = CS_OK;
  for (int i = 0; i < kTries; ++i) {
    const bool stale = connected_;
    result = connected_ ? CS_OK : initialize_(&handle_);
    connected_ = result == CS_OK;
    if (connected_) result = operation();
    if (result == CS_ERR_LIBRARY && stale) {
      Disconnect();
    } else if (result != CS_ERR_TRY_AGAIN) {
      return result;
    } else {
      Sleep(kMillisecond);
    }
  }
  return result;
}

cs_error_t CorosyncClient::Reload() {
  const CorosyncLibrary cfg("libcfg.so.7");
  uint64_t handle = 0;
  const cs_error_t connected = cfg.Insist("corosync_cfg_initialize", &handle, nullptr);
  if (connected != CS_OK) return connected;
  const cs_error_t result = cfg.Insist("corosync_cfg_reload_config", handle);
  cfg.Call("corosync_cfg_finalize", handle);
  return result;
}

cs_error_t CorosyncClient::RegisterDevice() {
  // A vote must carry the id of the current ring, so save that id from the callback.
  static struct Ring {
    uint32_t node;
    uint64_t sequence;
  } ring;
  struct {
    void (*on_quorum)() = nullptr;
    void (*on_expected_votes)() = nullptr;
    void (*on_nodes)(uint64_t, uint64_t, Ring, uint32_t, uint32_t*) =
        [](uint64_t, uint64_t, Ring now, uint32_t, uint32_t*) { ring = now; };
  } callbacks;
  const char* const name = "Qdevice";  // as corosync-qdevice calls itself
  const CorosyncLibrary votes("libvotequorum.so.8");
  uint64_t handle = 0;
  cs_error_t result = votes.Insist("votequorum_initialize", &handle, &callbacks);
  const auto then = [&](const char* function, auto... arguments) {
    if (result == CS_OK) result = votes.Insist(function, handle, arguments...);
  };
  then("votequorum_qdevice_register", name);
  then("votequorum_trackstart", uint64_t{0}, unsigned{CS_TRACK_CURRENT});
  for (ring = {}; result == CS_OK && ring.sequence == 0;)
    then("votequorum_dispatch", CS_DISPATCH_ONE);
  then("votequorum_qdevice_poll", name, /*cast_vote=*/1U, ring);
  votes.Call("votequorum_finalize", handle);
  return result;
}

void CorosyncClient::AwaitDaemon() {
  constexpr int kTries = 3000;
  for (int i = 0; i < kTries && !connected_; ++i) {
    connected_ = initialize_(&handle_) == CS_OK;
    if (!connected_) Sleep(10 * kMillisecond);
  }
}

std::string CorosyncClient::Get(const std::string& key) {
  Value value;
  const cs_error_t result = Request([&] {
    size_t size = 0;
    cmap_value_types_t type = {};
    const cs_error_t measured = get_(handle_, key.c_str(), nullptr, &size, &type);
    if (measured != CS_OK) return measured;
    value.type = static_cast<ValueType>(type);
    value.bytes.assign(size, '\0');
    return get_(handle_, key.c_str(), value.bytes.data(), &size, nullptr);
  });
  if (result != CS_OK) return CsErrorName(result);
  if (value.type == ValueType::kString && value.bytes.ends_with('\0')) value.bytes.pop_back();
  return "CS_OK " + FormatValue(value);
}

std::string CorosyncClient::CarryOut(Op op, const std::optional<std::string>& name,
                                     const std::optional<Value>& value) {
  if (op == Op::kFinalize) {
    Disconnect();
    return CsErrorName(CS_OK);
  }
  const char* const key = name ? name->c_str() : nullptr;
  return CsErrorName(Request([&] {
    size_t size = 0;
    switch (op) {
      case Op::kInitialize:
        return CS_OK;
      case Op::kGet:
        return get_(handle_, key, nullptr, &size, nullptr);
      case Op::kDelete:
        return delete_(handle_, key);
      case Op::kInc:
        return inc_(handle_, key);
      case Op::kDec:
        return dec_(handle_, key);
      default:
        return value ? set_(handle_, key, value->bytes.data(), value->bytes.size(),
                            static_cast<cmap_value_types_t>(value->type))
                     : CS_ERR_INVALID_PARAM;
    }
  }));
}

}  // namespace init
}  // namespace cmapsim
