#include "sim/preload/driver/remote_api.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <nlohmann/json.hpp>

#include "sim/core/lists.h"
#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace driver {
namespace {

// Keeps the order of the manual page's arguments, so that people can read the lines.
using Json = nlohmann::ordered_json;

Exchange* g_exchange = nullptr;
// The notify function of the client task. All its trackers share it.
cmap_notify_fn_t g_notify = nullptr;

// Bytes as JSON text: one character for each byte, U+0000 to U+00FF.
std::string TextOfBytes(std::string_view bytes) {
  std::string text;
  text.reserve(bytes.size());
  for (const char c : bytes) {
    const auto byte = static_cast<uint8_t>(c);
    if (byte < 0x80) {
      text += c;
    } else {
      text += static_cast<char>(0xC0 | (byte >> 6));
      text += static_cast<char>(0x80 | (byte & 0x3F));
    }
  }
  return text;
}

// Returns false if the text has other characters.
bool BytesOfText(std::string_view text, std::string& bytes) {
  bytes.clear();
  for (size_t i = 0; i < text.size(); ++i) {
    const auto first = static_cast<uint8_t>(text[i]);
    if (first < 0x80) {
      bytes += text[i];
    } else if ((first & 0xFC) == 0xC0 && i + 1 < text.size()) {
      bytes += static_cast<char>((first << 6) | (static_cast<uint8_t>(text[++i]) & 0x3F));
    } else {
      return false;
    }
  }
  return true;
}

Json BytesOrNull(const char* text) { return text == nullptr ? Json() : Json(TextOfBytes(text)); }
Json PointerValue(const void* pointer) { return reinterpret_cast<uintptr_t>(pointer); }

// One line to the driver, with its answer. While a RemoteCall exists, its thread counts as the
// harness, so that no fault hits its allocations.
class RemoteCall {
 public:
  explicit RemoteCall(const char* function) : function_(function) {
    SetClient(Caller::kHarness);
    request_["call"] = function;
  }
  RemoteCall(const char* function, cmap_handle_t handle) : RemoteCall(function) {
    With("handle", handle);
  }
  ~RemoteCall() {
    // The JSON library allocates when it destroys an object.
    request_ = answer_ = Json();
    SetClient(before_);
  }
  RemoteCall(const RemoteCall&) = delete;
  RemoteCall& operator=(const RemoteCall&) = delete;

  RemoteCall& With(const char* name, Json value) {
    request_[name] = std::move(value);
    return *this;
  }
  RemoteCall& Key(const char* key) { return With("key_name", BytesOrNull(key)); }
  // A place for an output: true, or null if the client passes NULL.
  RemoteCall& Out(const char* name, const void* place) {
    return With(name, place == nullptr ? Json() : Json(true));
  }

  cs_error_t Make() {
    if (g_exchange->Busy()) return static_cast<cs_error_t>(kCallNotOffered);
    ExchangeLinesUntilReturn();
    if (answer_.contains("not_offered")) return static_cast<cs_error_t>(kCallNotOffered);
    return static_cast<cs_error_t>(Number(answer_, "return"));
  }

  template <typename T>
  void CopyNumberOut(const char* name, T* place) {
    if (place == nullptr || !answer_.contains(name)) return;
    *place = static_cast<T>(Number(answer_, name));
  }
  // Cuts bytes that do not fit. The driver has a buffer of its own, and the client's may be
  // smaller.
  void CopyBytesOut(const char* name, void* place, size_t capacity) {
    if (place == nullptr || !answer_.contains(name)) return;
    const std::string bytes = Bytes(answer_, name);
    std::memcpy(place, bytes.data(), std::min(capacity, bytes.size()));
  }
  // Copies a string into memory that the client frees. Null if the driver returns null.
  void CopyStringOut(const char* name, char** place) {
    if (place == nullptr || !answer_.contains(name)) return;
    *place = answer_[name].is_null() ? nullptr : strdup(Bytes(answer_, name).c_str());
  }

 private:
  [[noreturn]] void Refuse(const std::string& what) const {
    g_exchange->Refuse(std::string(function_) + ": " + what);
    __builtin_unreachable();
  }

  // Talks to the driver until the call returns. Before that, the driver may report notifications.
  void ExchangeLinesUntilReturn() {
    std::string line = request_.dump();
    for (;;) {
      const std::string_view said = g_exchange->Ask(line);
      answer_ = Json::parse(said, nullptr, /*allow_exceptions=*/false);
      if (!answer_.is_object())
        Refuse("the driver's reply is not a JSON object: " + std::string(said));
      if (!answer_.contains("notify")) break;
      Notify(answer_["notify"]);
      line = R"({"continue":true})";
    }
    if (!answer_.contains("return") && !answer_.contains("not_offered")) {
      Refuse("the driver's reply has neither \"return\" nor \"notify\": " + answer_.dump());
    }
  }

  void Notify(const Json& said) const {
    const std::string key = said.contains("key_name") ? Bytes(said, "key_name") : "";
    std::string new_bytes;
    std::string old_bytes;
    const cmap_notify_value new_value = Value(said, "new_value", new_bytes);
    const cmap_notify_value old_value = Value(said, "old_value", old_bytes);
    if (g_notify == nullptr) Refuse("the driver sent a notification, but no key is tracked");
    // Read the fields before client code runs, because looking up a long name allocates.
    const uint64_t handle = Number(said, "cmap_handle");
    const uint64_t track = Number(said, "cmap_track_handle");
    const auto event = static_cast<int32_t>(Number(said, "event"));
    // NOLINTNEXTLINE(performance-no-int-to-ptr): it is the pointer that track_add got
    void* const data = reinterpret_cast<void*>(static_cast<uintptr_t>(Number(said, "user_data")));
    SetClient(before_);  // a notify function must run as client code
    g_notify(handle, track, event, key.c_str(), new_value, old_value, data);
    SetClient(Caller::kHarness);
  }

  [[nodiscard]] cmap_notify_value Value(const Json& said, const char* name,
                                        std::string& bytes) const {
    cmap_notify_value value = {};
    if (!said.contains(name) || !said[name].is_object()) return value;
    const Json& fields = said[name];
    value.type = static_cast<cmap_value_types_t>(Number(fields, "type"));
    value.len = Number(fields, "len");
    if (!fields.contains("data") || fields["data"].is_null()) return value;
    bytes = Bytes(fields, "data");
    value.data = bytes.data();
    if (bytes.size() < value.len)
      Refuse(std::string(name) + ": \"data\" has fewer bytes than \"len\" specifies");
    return value;
  }

  [[nodiscard]] uint64_t Number(const Json& said, const char* name) const {
    if (!said.contains(name) || !said[name].is_number_integer()) {
      Refuse(std::string(name) + " is missing or not an integer: " + said.dump());
    }
    return said[name].is_number_unsigned() ? said[name].get<uint64_t>()
                                           : static_cast<uint64_t>(said[name].get<int64_t>());
  }
  [[nodiscard]] std::string Bytes(const Json& said, const char* name) const {
    std::string bytes;
    if (!said[name].is_string() || !BytesOfText(said[name].get_ref<const std::string&>(), bytes)) {
      Refuse(std::string(name) +
             " is not a string of characters from U+0000 to U+00FF: " + said[name].dump());
    }
    return bytes;
  }

  const Caller before_ = t_client;
  const char* const function_;
  Json request_;
  Json answer_;
};

// The functions of libcmap, under their own names.
namespace remote {

cs_error_t cmap_initialize(cmap_handle_t* handle) {
  RemoteCall call("cmap_initialize");
  const cs_error_t result = call.Out("handle", handle).Make();
  call.CopyNumberOut("handle", handle);
  return result;
}

cs_error_t cmap_initialize_map(cmap_handle_t* handle, cmap_map_t map) {
  RemoteCall call("cmap_initialize_map");
  const cs_error_t result = call.Out("handle", handle).With("map", static_cast<int>(map)).Make();
  call.CopyNumberOut("handle", handle);
  return result;
}

cs_error_t cmap_finalize(cmap_handle_t handle) {
  return RemoteCall("cmap_finalize", handle).Make();
}

cs_error_t cmap_fd_get(cmap_handle_t handle, int* fd) {
  RemoteCall call("cmap_fd_get", handle);
  const cs_error_t result = call.Out("fd", fd).Make();
  call.CopyNumberOut("fd", fd);
  if (fd != nullptr && result == CS_OK) *fd = g_exchange->Import(*fd);
  return result;
}

cs_error_t cmap_dispatch(cmap_handle_t handle, cs_dispatch_flags_t mode) {
  return RemoteCall("cmap_dispatch", handle).With("dispatch_types", static_cast<int>(mode)).Make();
}

cs_error_t cmap_context_get(cmap_handle_t handle, const void** context) {
  RemoteCall call("cmap_context_get", handle);
  const cs_error_t result = call.Out("context", context).Make();
  uintptr_t pointer = 0;
  if (context != nullptr) {
    // Start from the old value, which must stay if the driver's answer has no "context".
    std::memcpy(&pointer, context, sizeof pointer);
    call.CopyNumberOut("context", &pointer);
    std::memcpy(context, &pointer, sizeof pointer);
  }
  return result;
}

cs_error_t cmap_context_set(cmap_handle_t handle, const void* context) {
  return RemoteCall("cmap_context_set", handle).With("context", PointerValue(context)).Make();
}

cs_error_t cmap_set(cmap_handle_t handle, const char* key, const void* value, size_t size,
                    cmap_value_types_t type) {
  return RemoteCall("cmap_set", handle)
      .Key(key)
      .With("value",
            value == nullptr ? Json() : Json(TextOfBytes({static_cast<const char*>(value), size})))
      .With("value_len", size)
      .With("type", static_cast<int>(type))
      .Make();
}

cs_error_t cmap_get(cmap_handle_t handle, const char* key, void* value, size_t* size,
                    cmap_value_types_t* type) {
  RemoteCall call("cmap_get", handle);
  const size_t capacity = size == nullptr ? 0 : *size;
  const cs_error_t result = call.Key(key)
                                .Out("value", value)
                                .With("value_len", size == nullptr ? Json() : Json(capacity))
                                .Out("type", type)
                                .Make();
  call.CopyBytesOut("value", value, capacity);
  call.CopyNumberOut("value_len", size);
  call.CopyNumberOut("type", reinterpret_cast<uint32_t*>(type));
  return result;
}

cs_error_t cmap_delete(cmap_handle_t handle, const char* key) {
  return RemoteCall("cmap_delete", handle).Key(key).Make();
}
cs_error_t cmap_inc(cmap_handle_t handle, const char* key) {
  return RemoteCall("cmap_inc", handle).Key(key).Make();
}
cs_error_t cmap_dec(cmap_handle_t handle, const char* key) {
  return RemoteCall("cmap_dec", handle).Key(key).Make();
}

// Integers are JSON numbers. Other numbers are sent as their bytes, because JSON has no NaN.
template <typename T>
cs_error_t SetNumber(const char* function, cmap_handle_t handle, const char* key, T value) {
  RemoteCall call(function, handle);
  call.Key(key);
  if constexpr (std::is_integral_v<T>) {
    call.With("value", value);
  } else {
    call.With("value", TextOfBytes({reinterpret_cast<const char*>(&value), sizeof value}));
  }
  return call.Make();
}

template <typename T>
cs_error_t GetNumber(const char* function, cmap_handle_t handle, const char* key, T* value) {
  RemoteCall call(function, handle);
  const cs_error_t result = call.Key(key).Out("value", value).Make();
  if constexpr (std::is_integral_v<T>) {
    call.CopyNumberOut("value", value);
  } else {
    call.CopyBytesOut("value", value, sizeof *value);
  }
  return result;
}

#define CMAPSIM_X(enumerator, name, type)                                          \
  cs_error_t cmap_set_##name(cmap_handle_t handle, const char* key, type value) {  \
    return SetNumber("cmap_set_" #name, handle, key, value);                       \
  }                                                                                \
  cs_error_t cmap_get_##name(cmap_handle_t handle, const char* key, type* value) { \
    return GetNumber("cmap_get_" #name, handle, key, value);                       \
  }
CMAPSIM_NUMBERS(CMAPSIM_X)
#undef CMAPSIM_X

cs_error_t cmap_set_string(cmap_handle_t handle, const char* key, const char* value) {
  return RemoteCall("cmap_set_string", handle).Key(key).With("value", BytesOrNull(value)).Make();
}

cs_error_t cmap_get_string(cmap_handle_t handle, const char* key, char** value) {
  RemoteCall call("cmap_get_string", handle);
  const cs_error_t result = call.Key(key).Out("value", value).Make();
  call.CopyStringOut("value", value);
  return result;
}

cs_error_t cmap_iter_init(cmap_handle_t handle, const char* prefix, cmap_iter_handle_t* iterator) {
  RemoteCall call("cmap_iter_init", handle);
  const cs_error_t result =
      call.With("prefix", BytesOrNull(prefix)).Out("cmap_iter_handle", iterator).Make();
  call.CopyNumberOut("cmap_iter_handle", iterator);
  return result;
}

cs_error_t cmap_iter_next(cmap_handle_t handle, cmap_iter_handle_t iterator, char* key,
                          size_t* size, cmap_value_types_t* type) {
  RemoteCall call("cmap_iter_next", handle);
  const cs_error_t result = call.With("iter_handle", iterator)
                                .Out("key_name", key)
                                .Out("value_len", size)
                                .Out("type", type)
                                .Make();
  call.CopyBytesOut("key_name", key, CMAP_KEYNAME_MAXLEN + 1);
  call.CopyNumberOut("value_len", size);
  call.CopyNumberOut("type", reinterpret_cast<uint32_t*>(type));
  return result;
}

cs_error_t cmap_iter_finalize(cmap_handle_t handle, cmap_iter_handle_t iterator) {
  return RemoteCall("cmap_iter_finalize", handle).With("iter_handle", iterator).Make();
}

cs_error_t cmap_track_add(cmap_handle_t handle, const char* key, int32_t track_type,
                          cmap_notify_fn_t notify, void* user_data, cmap_track_handle_t* track) {
  if (notify != nullptr) g_notify = notify;
  RemoteCall call("cmap_track_add", handle);
  const cs_error_t result = call.Key(key)
                                .With("track_type", track_type)
                                .With("notify_fn", notify == nullptr ? Json() : Json(true))
                                .With("user_data", PointerValue(user_data))
                                .Out("cmap_track_handle", track)
                                .Make();
  call.CopyNumberOut("cmap_track_handle", track);
  return result;
}

cs_error_t cmap_track_delete(cmap_handle_t handle, cmap_track_handle_t track) {
  return RemoteCall("cmap_track_delete", handle).With("track_handle", track).Make();
}

}  // namespace remote
}  // namespace

CmapApi RemoteApi(Exchange& exchange, const std::vector<std::string>& lacks) {
  g_exchange = &exchange;
  CmapApi api;
  api.is_driver = true;
#define CMAPSIM_X(name, needed) \
  if (!IsListed(#name, lacks)) api.name = &remote::name;
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  return api;
}

}  // namespace driver
}  // namespace cmapsim
