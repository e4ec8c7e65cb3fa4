// Carries messages between the service and one client after the set-up of the connection: over
// shared memory or over sockets, like libqb 2.0.6's server (docs/corosync/wire.md).
//
//   auto channel = OpenSocketChannel({.directory = directory, .service = "cmap", ...}, names);
//   std::string request;
//   if ((*channel)->Receive(request) == Received::kMessage) (*channel)->Reply(reply);
//   if (!(*channel)->SendEvent({head, new_value, old_value})) ...   // no space now: retry later
//
// The client is not trusted. So Receive returns a copy.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <tl/expected.hpp>

#include "sim/service/server/endpoint.h"
#include "sim/service/server/shared_file.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::server {

// The result of Channel::Receive. kNonsense: the client has sent invalid data.
enum class Received : uint8_t { kNothing, kMessage, kNonsense };

class Channel {
 public:
  virtual ~Channel() = default;

  // Takes the oldest request.
  [[nodiscard]] virtual Received Receive(std::string& message) = 0;
  // A reply that cannot be sent is lost: corosync does not check either.
  virtual void Reply(std::string_view bytes) = 0;
  // Returns false if there is no space now.
  [[nodiscard]] virtual bool SendEvent(Parts parts) = 0;

  // A descriptor that becomes readable when requests come. -1: the stream gets a byte for each
  // request.
  [[nodiscard]] virtual int request_fd() const { return -1; }
  // Whether the client must get a byte on the stream for each event.
  [[nodiscard]] virtual bool wakes_by_stream() const { return false; }
  // Whether the client truncated the shared memory.
  [[nodiscard]] virtual bool broken() const = 0;
  // The largest message that the service can send, in bytes.
  [[nodiscard]] virtual size_t largest_message() const = 0;
  // What the client sees before it sends a request: kReadsNoRequests (setup.h) or 0.
  virtual void SetFlowControl(int32_t flow) = 0;
};

struct ChannelOptions {
  std::string directory;  // exists, below /dev/shm
  std::string service;    // "cmap"
  uint32_t max_message = 0;
  Owner owner;                           // the client
  std::function<bool()> corrupts_chunk;  // asked for each chunk in a ring (endpoint.h)
  bool is_of_cmap = true;                // see wire/inbox.h
};

// The names of a channel's files or sockets, for the set-up response to the client. OpenRingChannel
// and OpenSocketChannel fill them in.
struct ChannelNames {
  std::string request, response, event;
};
// The error is an errno.
using OpenedChannel = tl::expected<std::unique_ptr<Channel>, int>;
// Header and data of each ring: for requests, responses and events.
using RingFiles = std::array<std::shared_ptr<SharedFile>, 6>;
// Creates and maps the files of a shared-memory channel. The error is an errno.
[[nodiscard]] tl::expected<RingFiles, int> CreateRingFiles(const ChannelOptions& options);
// Opens a channel over shared memory. `files` must be unused, and in the directory of `options`.
[[nodiscard]] std::unique_ptr<Channel> OpenRingChannel(const ChannelOptions& options,
                                                       const RingFiles& files, ChannelNames& names);
[[nodiscard]] OpenedChannel OpenSocketChannel(const ChannelOptions& options, ChannelNames& names);

}  // namespace cmapsim::server
