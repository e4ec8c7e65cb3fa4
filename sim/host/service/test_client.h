// A client of the virtual service for unit tests. It builds its messages itself, without libqb.
//
//   class VirtualServiceTest : public ServiceTest {};
//   Run([&] {
//     TestClient client(*host_);
//     EXPECT_EQ(client.SetUp(), 0);
//     EXPECT_EQ(client.Call(SetMessage("test.a", "x")), kOk);
//     EXPECT_EQ(client.EventText(), "4 test.a");
//   });
#pragma once

#include <gtest/gtest.h>

#include <cerrno>
#include <functional>
#include <list>
#include <string>
#include <string_view>

#include "sim/host/machine/test_host.h"
#include "sim/host/service/virtual_service.h"
#include "sim/service/wire/setup.h"

namespace cmapsim {
inline namespace host {

// Builds a CMAP request of `size` bytes, with its header and key. The rest is zero.
inline std::string Message(wire::Operation operation, size_t size, std::string_view key) {
  std::string bytes(size, '\0');
  wire::Store<int32_t>(bytes.data(), 0, static_cast<int32_t>(operation));
  wire::Store<int32_t>(bytes.data(), 8, static_cast<int32_t>(size));
  wire::Store<uint16_t>(bytes.data(), 16, static_cast<uint16_t>(key.size()));
  wire::CopyBytes(bytes.data() + 24, key);
  return bytes;
}
// Builds the request of cmap_set for a binary value.
inline std::string SetMessage(std::string_view key, std::string_view value) {
  std::string bytes = Message(wire::Operation::kSet, 296 + value.size(), key);
  wire::CopyBytes(bytes.data() + 296, value);
  wire::Store<uint64_t>(bytes.data(), 280, value.size());
  wire::Store<uint8_t>(bytes.data(), 288, static_cast<uint8_t>(ValueType::kBinary));
  return bytes;
}
// Builds the request of cmap_get for a buffer of `length` bytes.
inline std::string GetMessage(std::string_view key, uint64_t length) {
  std::string bytes = Message(wire::Operation::kGet, 288, key);
  wire::Store<uint64_t>(bytes.data(), 280, length);
  return bytes;
}
// Builds the request of cmap_track_add for all changes of keys with the prefix `key`.
inline std::string TrackMessage(std::string_view key, uint64_t instance) {
  std::string bytes = Message(wire::Operation::kTrackAdd, 296, key);
  wire::Store<int32_t>(bytes.data(), 280, kTrackAdd | kTrackModify | kTrackDelete | kTrackPrefix);
  wire::Store<uint64_t>(bytes.data(), 288, instance);
  return bytes;
}

class TestClient {
 public:
  static constexpr uint32_t kMaxMessage = 1 << 20;  // as libcmap

  explicit TestClient(VirtualHost& host) : host_(host) {
    stream_ = Open<ServiceStream>(stream_fd_);
    if (stream_->Connect() != 0) return;
    while (c().stream != stream_) ++connection_;
  }

  // Asks for a connection, and joins it if the service accepts. Returns the error in the answer.
  int SetUp(uint32_t max_message = kMaxMessage) {
    SendSetup(wire::kAuthenticate, max_message);
    host_.Sleep(0);
    return Join();
  }
  void SendSetup(int32_t id = wire::kAuthenticate, uint32_t max_message = kMaxMessage) {
    std::string bytes(wire::kSetupRequestSize, '\0');
    wire::Store<int32_t>(bytes.data(), 0, id);
    wire::Store<uint32_t>(bytes.data(), 16, max_message);
    service().OnStreamBytes(connection_, bytes);
  }
  int Join() {
    answer_ = ReadStream();
    if (answer_.size() != wire::kSetupResponseSize) return 1;
    const auto error = wire::Load<int32_t>(answer_.data(), 16);
    if (error == 0 && !c().shm) {
      response_ = Bound("-cmap-response");
      event_ = Bound("-cmap-event");
    }
    return error;
  }
  // Returns 0 or an errno of writev.
  int Send(const std::string& message) {
    if (!c().shm) return service().OnDatagram(connection_, message, SocketOptions().send_buffer);
    wire::Ring ring = Ring(kRequestRing);
    if (!ring.Write({message})) return EAGAIN;
    ring.Post();
    service().OnStreamBytes(connection_, std::string_view("\0", 1));
    return 0;
  }
  // Returns the next reply or event that has arrived, or an empty string.
  std::string Reply() { return Next(kResponseRing, response_); }
  std::string Event() { return Next(kEventRing, event_); }
  // Sends the message. Returns the error in the reply, or 0 if no reply comes.
  int Call(const std::string& message) {
    EXPECT_EQ(Send(message), 0);
    host_.Sleep(0);
    return ReplyError();
  }
  int ReplyError() {
    const std::string reply = Reply();
    return reply.size() < 24 ? 0 : wire::Load<int32_t>(reply.data(), 16);
  }
  // "4 test.a" of a notification.
  std::string EventText() {
    const std::string event = Event();
    if (event.size() < wire::kNotificationHead) return event.empty() ? "" : "short";
    return std::to_string(wire::Load<int32_t>(event.data(), 296)) + " " + (event.c_str() + 40);
  }
  std::string ReadStream() { return Take(*stream_); }
  void Close() { host_.descriptors().Close(stream_fd_); }

  [[nodiscard]] int connection() const { return connection_; }
  [[nodiscard]] VirtualConnection& c() { return service().connection(connection_); }
  [[nodiscard]] ServiceStream& stream() { return *stream_; }
  [[nodiscard]] const std::string& answer() const { return answer_; }
  [[nodiscard]] wire::Ring Ring(RingIndex ring) {
    return {c().block->client.header(ring), c().block->client.data(ring), c().block->data_size()};
  }

 private:
  VirtualService& service() { return host_.service(); }
  template <typename Socket>
  Socket* Open(int& fd) {
    fd = host_.descriptors().Open(std::make_unique<Socket>(service()));
    return host_.descriptors().Find(fd)->As<Socket>();
  }
  ServiceDatagrams* Bound(const char* name) {
    int fd = -1;
    auto* const socket = Open<ServiceDatagrams>(fd);
    socket->Bind(c().base + name);
    return socket;
  }
  static std::string Take(ServiceSocket& socket) {
    std::string bytes(static_cast<size_t>(socket.BytesToRead()), '\0');
    if (!bytes.empty()) socket.Read(bytes.data(), bytes.size(), false);
    return bytes;
  }
  std::string Next(RingIndex index, ServiceDatagrams* socket) {
    if (!c().shm) return Take(*socket);
    wire::Ring ring = Ring(index);
    const auto chunk = ring.Peek();
    if (!chunk) return {};
    std::string bytes(*chunk);
    ring.Take();
    ring.Reclaim();
    return bytes;
  }

  VirtualHost& host_;
  int stream_fd_ = -1;
  int connection_ = 0;
  ServiceStream* stream_ = nullptr;
  ServiceDatagrams* response_ = nullptr;
  ServiceDatagrams* event_ = nullptr;
  std::string answer_;
};

inline constexpr int kOk = static_cast<int>(cmap::CsError::kOk);
inline constexpr int kNotExist = static_cast<int>(cmap::CsError::kNotExist);

// A fixture that runs test clients against the virtual service. The parameter is the transport.
class ServiceTest : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override { plan_.transport = GetParam(); }

  void Run(const std::function<void()>& client) {
    EXPECT_EQ(host_.Run(plan_, client), EndingKind::kFinished) << host_.ending();
  }
  // The same, with one client that is connected already.
  void RunConnected(const std::function<void(TestClient&)>& body) {
    Run([&] {
      TestClient client(*host_);
      ASSERT_EQ(client.SetUp(), 0);
      body(client);
    });
  }
  VirtualService& service() { return host_->service(); }
  ShmEntry Entry(std::string_view name) {
    VirtualPath path;
    EXPECT_TRUE(path.Append(name));
    return {service(), path};
  }
  void PeerSets(const std::string& key, std::string_view bytes = "x") {
    Step step;
    step.op = Op::kSet;
    step.key = key;
    step.value = Value{ValueType::kBinary, std::string(bytes)};
    EXPECT_EQ(service().CarryOut(step), cmap::CsError::kOk);
  }

  // More than any connection has space for.
  static constexpr int kManyEvents = 150;
  static constexpr size_t kLongValue = 16'000;
  void Fill() {
    const std::string value(kLongValue, 'x');
    for (int i = 0; i < kManyEvents; ++i) PeerSets("test." + std::to_string(100 + i), value);
  }
  // How many of these wait for space.
  [[nodiscard]] size_t Queued() {
    return service().endpoint().queued_bytes() / (wire::kNotificationHead + kLongValue);
  }

  TestHost& host_ = TestHost::Get();
  Plan plan_;
};

// Names an instance of a ServiceTest after its transport.
[[nodiscard]] inline std::string TransportOf(const testing::TestParamInfo<Transport>& info) {
  return info.param == Transport::kShm ? "Shm" : "Socket";
}

}  // namespace host
}  // namespace cmapsim
