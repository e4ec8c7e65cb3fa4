// The peer's process. It has one connection of the installed libcmap, and connects again after the
// service was gone.

#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/targets/live/live_peer.h"
#include "sim/core/real_machine.h"
#include "sim/plan/client/cmap_api.h"
#include "sim/plan/operations.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/init/persistent/persistent_world.h"

namespace cmapsim {
inline namespace targets {
namespace {

// Keys with this prefix are deleted after a case, even if its plan does not name them.
constexpr char kScratchPrefix[] = "test.";

class Peer {
 public:
  explicit Peer(const CmapApi& api) : api_(api) {}

  ErrorOr<void> LoadPlan(std::string_view plan_bytes);
  ErrorOr<void> Prepare(std::string_view plan_bytes);
  ErrorOr<void> CleanUp();
  int32_t CarryOut(int32_t step);

 private:
  template <typename Operation>
  cs_error_t Request(Operation operation);
  cs_error_t Connect();
  void Disconnect();

  std::optional<Value> Read(const std::string& key);
  cs_error_t Write(const std::string& key, const Value& value);
  cs_error_t RestoreKey(const std::string& key, const std::optional<Value>& value);
  ErrorOr<void> SetFirstKey(const FirstKey& first);
  cs_error_t DeleteScratchKeys();

  const CmapApi& api_;
  bool connected_ = false;
  bool has_cleaned_ = false;  // so there are no scratch keys
  cmap_handle_t handle_ = 0;
  Plan plan_;
  std::vector<const Step*> steps_;
  std::map<std::string, std::optional<Value>> before_;  // the old value of each key of the plan
};

cs_error_t Peer::Connect() {
  if (connected_) return CS_OK;
  const cs_error_t result = api_.cmap_initialize(&handle_);
  connected_ = result == CS_OK;
  return result;
}

void Peer::Disconnect() {
  if (connected_) api_.cmap_finalize(handle_);
  connected_ = false;
}

// Makes one request. If the daemon has ended since the last one, it connects again. A daemon
// answers CS_ERR_TRY_AGAIN while it starts, so the request is repeated for a while.
template <typename Operation>
cs_error_t Peer::Request(Operation operation) {
  constexpr int kTries = 1000;
  bool stale = connected_;
  cs_error_t result = CS_OK;
  for (int i = 0; i < kTries; ++i) {
    result = Connect();
    if (result == CS_OK) result = operation();
    if (result == CS_ERR_TRY_AGAIN) {
      SleepReally(kMillisecond);
      continue;
    }
    if (result != CS_ERR_LIBRARY || !stale) return result;
    Disconnect();
    stale = false;
  }
  return result;
}

std::optional<Value> Peer::Read(const std::string& key) {
  size_t size = 0;
  cmap_value_types_t type{};
  const auto get = [&](void* buffer) {
    return Request([&] { return api_.cmap_get(handle_, key.c_str(), buffer, &size, &type); });
  };
  if (get(nullptr) != CS_OK) return std::nullopt;
  Value value = {static_cast<ValueType>(type), std::string(size, '\0')};
  if (get(value.bytes.data()) != CS_OK) return std::nullopt;
  // cmap_get counts the NUL of a string in its length, cmap_set does not.
  if (value.type == ValueType::kString && value.bytes.ends_with('\0')) value.bytes.pop_back();
  return value;
}

cs_error_t Peer::Write(const std::string& key, const Value& value) {
  return Request([&] {
    return api_.cmap_set(handle_, key.c_str(), value.bytes.c_str(), value.bytes.size(),
                         static_cast<cmap_value_types_t>(value.type));
  });
}

ErrorOr<void> Peer::SetFirstKey(const FirstKey& first) {
  if (before_[first.key] == first.value) return {};
  if (first.read_only) {
    return Error("initial key " + first.key +
                 " cannot be made read-only in a real corosync; use --service=sim");
  }
  const cs_error_t result = Write(first.key, first.value);
  if (result == CS_OK) return {};
  return Error("initial key " + first.key + " = " + FormatValue(first.value) +
               " cannot be set in a real corosync: " + CsErrorName(result));
}

ErrorOr<void> Peer::LoadPlan(std::string_view plan_bytes) {
  auto plan = DecodePlan(plan_bytes);
  if (!plan) return Error("the peer cannot decode the plan");
  plan_ = std::move(*plan);
  steps_ = StepsById(plan_);
  return {};
}

ErrorOr<void> Peer::Prepare(std::string_view plan_bytes) {
  const SeparateWakeups as_client(false);
  if (auto learnt = LoadPlan(plan_bytes); !learnt) return learnt;
  // Connect now, since the statistics show this connection. The requests below report a failure.
  static_cast<void>(Connect());
  // The keys that any step may change, also in tasks, callbacks, handlers and other processes.
  std::set<std::string> keys;
  for (const Step* step : steps_) {
    if (step->key && ChangesKey(step->op)) keys.insert(*step->key);
  }
  const std::vector<FirstKey> first_keys = plan_.keys.value_or(std::vector<FirstKey>());
  for (const FirstKey& first : first_keys) keys.insert(first.key);
  before_.clear();
  for (const std::string& key : keys) {
    const bool deleted = has_cleaned_ && key.starts_with(kScratchPrefix);
    before_[key] = deleted ? std::nullopt : Read(key);
  }
  for (const FirstKey& first : first_keys) {
    if (auto set = SetFirstKey(first); !set) return set;
  }
  return {};
}

cs_error_t Peer::DeleteScratchKeys() {
  cmap_iter_handle_t iterator = 0;
  const cs_error_t result =
      Request([&] { return api_.cmap_iter_init(handle_, kScratchPrefix, &iterator); });
  if (result != CS_OK) return result == CS_ERR_NO_SECTIONS ? CS_OK : result;
  std::set<std::string> keys;
  std::array<char, CMAP_KEYNAME_MAXLEN + 1> key{};
  // Bound the iteration by counts: requests take no time in a world, so no timeout would end it.
  constexpr size_t kMostRepeated = 100;
  constexpr size_t kMostKeys = 10'000;
  size_t given = 0;
  while (api_.cmap_iter_next(handle_, iterator, key.data(), nullptr, nullptr) == CS_OK) {
    keys.emplace(key.data());
    if (++given > keys.size() + kMostRepeated || given > kMostKeys) return CS_ERR_TOO_BIG;
  }
  api_.cmap_iter_finalize(handle_, iterator);
  for (const std::string& name : keys) api_.cmap_delete(handle_, name.c_str());
  return CS_OK;
}

cs_error_t Peer::RestoreKey(const std::string& key, const std::optional<Value>& value) {
  if (value) return Read(key) == value ? CS_OK : Write(key, *value);
  const cs_error_t result = Request([&] { return api_.cmap_delete(handle_, key.c_str()); });
  return result == CS_OK || result == CS_ERR_NOT_EXIST || !Read(key) ? CS_OK : result;
}

ErrorOr<void> Peer::CleanUp() {
  const SeparateWakeups as_client(false);
  for (const auto& [key, value] : before_) {
    const cs_error_t result = RestoreKey(key, value);
    // Accept CS_ERR_ACCESS: the case could not write that key either, so the daemon has changed it.
    if (result != CS_OK && result != CS_ERR_ACCESS) {
      return Error("cannot restore key " + key + ": " + CsErrorName(result));
    }
  }
  const auto before = std::exchange(before_, {});
  // This call also detects a dead daemon, which a read cannot tell from an absent key.
  const cs_error_t result = DeleteScratchKeys();
  has_cleaned_ = result == CS_OK;
  if (result != CS_OK) return Error("cannot list keys: " + CsErrorName(result));
  // Check that the deleted keys are gone, because later cases would find them: after an iteration,
  // corosync may answer CS_OK and keep the key (docs/corosync/observed.md, Iterators).
  if (std::ranges::count(steps_, Op::kIterNext, &Step::op) == 0) return {};
  for (const auto& [key, value] : before) {
    if (!value && Read(key)) return Error("key " + key + " still exists after it was deleted");
  }
  return {};
}

int32_t Peer::CarryOut(int32_t id) {
  const SeparateWakeups as_client(false);
  const Step& step = *steps_[static_cast<size_t>(id)];
  const char* key = step.key ? step.key->c_str() : nullptr;
  return Request([&] {
    switch (EffectOf(step.op)) {
      case OpEffect::kSets:
        return api_.cmap_set(
            handle_, key, step.value ? step.value->bytes.c_str() : nullptr,
            step.value ? step.value->bytes.size() : sizeof(uint8_t),
            step.value ? static_cast<cmap_value_types_t>(step.value->type) : CMAP_VALUETYPE_UINT8);
      case OpEffect::kDeletes:
        return api_.cmap_delete(handle_, key);
      case OpEffect::kCounts:
        return step.op == Op::kInc ? api_.cmap_inc(handle_, key) : api_.cmap_dec(handle_, key);
      default:
        return CS_ERR_NOT_SUPPORTED;
    }
  });
}

ErrorOr<void> LoadInstalledLibcmap(CmapApi& api) {
  void* library = dlopen("libcmap.so.4", RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr) {
    return Error(std::string("cannot load the installed libcmap: ") + dlerror() +
                 "; install the package libcmap4");
  }
  const std::vector<std::string> missing = ResolveCmapApi(library, api);
  if (missing.empty()) return {};
  return Error("the installed libcmap does not define " + missing.front());
}

}  // namespace

int RunLivePeer(int fd) {
  const MessageChannel channel(fd);
  const SeparateWakeups aside;
  CmapApi api;
  if (const auto loaded = LoadInstalledLibcmap(api); !loaded) {
    return channel.Send("E" + loaded.error()) ? 0 : 1;
  }
  Peer peer(api);
  std::string message;
  // The answer is empty, or says why the request failed.
  const auto answer = [&channel](char letter, const ErrorOr<void>& done) {
    return channel.Send(letter + (done ? std::string() : done.error()));
  };
  bool going = channel.Send("R");
  while (going && channel.Receive(message) && !message.empty()) {
    if (message[0] == 'P') {
      going = answer('P', peer.Prepare(std::string_view(message).substr(1)));
    } else if (message[0] == 'L') {
      going = answer('L', peer.LoadPlan(std::string_view(message).substr(1)));
    } else if (message[0] == 'C') {
      going = answer('C', peer.CleanUp());
    } else {
      LiveOtherStep done;
      memcpy(&done.step, message.data() + 1, sizeof done.step);
      done.result = peer.CarryOut(done.step);
      going = channel.Send("S" + std::string(reinterpret_cast<const char*>(&done), sizeof done));
    }
  }
  return 0;
}

}  // namespace targets
}  // namespace cmapsim
