// libqb's connection set-up on the stream socket, as bytes (libqb 2.0.6, native endian, x86-64).
//
// The client sends a request of kSetupRequestSize bytes. The server answers with kSetupResponseSize
// bytes and its credentials. In headers, numbers of 4 bytes take fields of 8 bytes.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>

namespace cmapsim::wire {

inline constexpr int32_t kAuthenticate = -1;  // the id of both messages
inline constexpr int32_t kDisconnect = -3;    // the id of a request that ends the connection
inline constexpr size_t kSetupRequestSize = 24;
inline constexpr size_t kSetupResponseSize = 12328;
inline constexpr size_t kPathSize = 4096;
inline constexpr int32_t kTypeSocket = 0;
inline constexpr int32_t kTypeShm = 1;
// Where the flow control of requests stands: in a ring's header, and in the control file.
inline constexpr size_t kRingFlowOffset = 8240;
inline constexpr size_t kControlFlowOffset = 4;
// corosync sets this while its members synchronise. libqb's client refuses to send at 1 only.
inline constexpr int32_t kReadsNoRequests = 2;

// Reads a T at `offset` bytes from `base`, at any alignment.
template <typename T>
[[nodiscard]] inline T Load(const void* base, size_t offset) {
  T value;
  std::memcpy(&value, static_cast<const char*>(base) + offset, sizeof value);
  return value;
}

// Writes a T at `offset` bytes from `base`, at any alignment.
template <typename T>
inline void Store(void* base, size_t offset, T value) {
  std::memcpy(static_cast<char*>(base) + offset, &value, sizeof value);
}

// Like memcpy, but `from` may be empty and have a null address.
inline void CopyBytes(void* to, std::string_view from) {
  if (!from.empty()) std::memcpy(to, from.data(), from.size());
}

struct SetupRequest {
  int32_t id = 0;
  uint32_t max_message = 0;  // bytes. The service has no limit of its own.
};
[[nodiscard]] inline SetupRequest ReadSetupRequest(const void* bytes) {
  return {Load<int32_t>(bytes, 0), Load<uint32_t>(bytes, 16)};
}

struct SetupResponse {
  int32_t error = 0;  // 0 or -errno
  int32_t type = kTypeShm;
  uint32_t max_message = 0;
  uint64_t connection = 0;  // opaque to the client
  // Over shm, the names of the rings. Over sockets, the control file, the base name, and nothing.
  std::string_view request = {}, response = {}, event = {};
};
// Encodes the response into `bytes`, which has space for kSetupResponseSize bytes. It must be all
// zeros or contain an earlier response: only the first kNameMax bytes of each name are cleared,
// which is the most that a name takes.
inline void WriteSetupResponse(const SetupResponse& r, void* bytes) {
  constexpr size_t kNameMax = 160;
  std::memset(bytes, 0, 40 + kNameMax);
  std::memset(static_cast<char*>(bytes) + 40 + kPathSize, 0, kNameMax);
  std::memset(static_cast<char*>(bytes) + 40 + 2 * kPathSize, 0, kNameMax);
  Store<int32_t>(bytes, 0, kAuthenticate);
  Store<int32_t>(bytes, 8, kSetupResponseSize);
  Store<int32_t>(bytes, 16, r.error);
  if (r.error != 0) return;
  Store<int32_t>(bytes, 24, r.type);
  Store<uint32_t>(bytes, 28, r.max_message);
  Store<uint64_t>(bytes, 32, r.connection);
  char* text = static_cast<char*>(bytes);
  CopyBytes(text + 40, r.request);
  CopyBytes(text + 40 + kPathSize, r.response);
  CopyBytes(text + 40 + 2 * kPathSize, r.event);
}

}  // namespace cmapsim::wire
