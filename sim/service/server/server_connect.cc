// How clients come and go: who may connect, the set-up of a connection, and its end.
#include <dirent.h>
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <span>
#include <string_view>
#include <utility>

#include "sim/core/real_machine.h"
#include "sim/service/server/server.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::server {
namespace {

// Descriptors that stay free, so that clients get a proper refusal before the process has none
// left.
constexpr size_t kSpareDescriptors = 16;
// The largest message that a client may ask for, in bytes. Rings for it take six times as much.
constexpr uint32_t kLargestMessage = 64U << 20;

// As mkdtemp(3), for a name that ends with six letters. That function takes them from an address on
// its stack, which would reach traces and differ from build to build.
bool MakeDirectoryWithSuffix(char* name) {
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  constexpr uint64_t kSeed = 0x7eeffffeeaf;  // the digests of stored traces depend on it
  constexpr int kTries = 100;
  constexpr size_t kSuffix = 6;
  uint64_t bits =
      (kSeed ^ static_cast<uint64_t>(RealNow() % kSecond)) * 2862933555777941757 + 3037000493;
  for (int i = 0; i < kTries; ++i) {
    for (char& letter : std::span(name + std::strlen(name) - kSuffix, kSuffix)) {
      letter = kLetters[std::exchange(bits, bits / kLetters.size()) % kLetters.size()];
    }
    if (mkdir(name, 0700) == 0) return true;
    if (errno != EEXIST || getrandom(&bits, sizeof bits, 0) < 0) break;
  }
  return false;
}

// The name that the daemon shows in its statistics. The kernel cuts it: "corosync-cmapct".
std::string NameOfProcess(pid_t pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/comm");
  std::string name;
  std::getline(file, name);
  return name;
}

// In pages.
uintmax_t SizeOfDirectory(const std::string& path) {
  constexpr uintmax_t kPage = 4096;
  uintmax_t size = 0;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(path, error)) {
    if (entry.is_regular_file(error)) size += (entry.file_size(error) + kPage - 1) / kPage;
  }
  return size;
}

void RemoveDirectory(const std::string& path) {
  if (path.empty()) return;
  const int directory = open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  DIR* const stream = directory < 0 ? nullptr : fdopendir(directory);
  if (stream != nullptr) {
    while (const dirent* const entry = readdir(stream)) unlinkat(directory, entry->d_name, 0);
    closedir(stream);
  } else if (directory >= 0) {
    close(directory);
  }
  rmdir(path.c_str());
}

OpenedChannel OpenRings(const ChannelOptions& options, SpareRings& spare, ChannelNames& names) {
  const auto open = [&](const RingFiles& files) { return OpenRingChannel(options, files, names); };
  if (const RingFiles* const files = spare.Lend(options)) return open(*files);
  return CreateRingFiles(options).map(open);
}

}  // namespace

size_t Server::DescriptorsLeft() const {
  const size_t each = options_.transport == Transport::kShm ? 1 : 3;
  const size_t used = other_descriptors_ + clients_.size() * each;
  return most_descriptors_ > used ? most_descriptors_ - used : 0;
}

void Server::Accept(int listener, std::optional<model::Service> service) {
  while (true) {
    // A client sends its set-up request at once. If descriptors run short, disconnect the oldest
    // client that has not sent one.
    while (DescriptorsLeft() < kSpareDescriptors / 2 && !setting_up_.empty()) {
      const auto oldest = clients_.find(std::exchange(setting_up_.front(), 0));
      setting_up_.pop_front();
      if (oldest != clients_.end() && oldest->second->channel == nullptr) {
        Disconnect(*oldest->second);
      }
    }
    const int stream = accept4(listener, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (stream < 0) return;
    auto client = std::make_unique<Client>();
    client->id = ++last_id_;
    client->service = service;
    client->stream = stream;
    ucred peer = {};
    socklen_t size = sizeof peer;
    getsockopt(stream, SOL_SOCKET, SO_PEERCRED, &peer, &size);
    client->pid = peer.pid;
    client->owner = {peer.uid, peer.gid};
    AddToEpoll(stream, kStream, client->id);
    while (!setting_up_.empty() && !clients_.contains(setting_up_.front())) setting_up_.pop_front();
    setting_up_.push_back(client->id);
    clients_.emplace(client->id, std::move(client));
    state_.clients = std::ssize(clients_);
  }
}

void Server::ReadSetup(Client& client) {
  std::array<char, wire::kSetupRequestSize> bytes;
  const size_t missing = wire::kSetupRequestSize - client.received.size();
  const ssize_t size = recv(client.stream, bytes.data(), missing, MSG_DONTWAIT);
  if (size == 0 || (size < 0 && errno != EAGAIN)) return Disconnect(client);
  if (size > 0) client.received.append(bytes.data(), static_cast<size_t>(size));
  if (client.received.size() < wire::kSetupRequestSize) return;
  if (wire::ReadSetupRequest(client.received.data()).id != wire::kAuthenticate)
    return Disconnect(client);
  const auto delay_ns = endpoint_.Accept(client.id);
  if (delay_ns) return WakeAt(client.id, now_ns_ + *delay_ns);
  AnswerSetup(client);
}

void Server::AnswerSetup(Client& client) {
  std::string response(wire::kSetupResponseSize, '\0');
  int error = WhyRefused(client);
  if (error == 0) error = Connect(client, response);
  if (error != 0) wire::WriteSetupResponse({.error = -error}, response.data());
  const ssize_t sent =
      send(client.stream, response.data(), response.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
  if (error != 0 || sent != static_cast<ssize_t>(response.size())) Disconnect(client);
}

int Server::WhyRefused(const Client& client) {
  if (const int error = endpoint_.Refusal(client.id)) return error;
  if (DescriptorsLeft() < kSpareDescriptors) return EMFILE;
  if (!MayConnect(client.owner)) return EACCES;
  const uint32_t wanted = wire::ReadSetupRequest(client.received.data()).max_message;
  if (wanted > kLargestMessage) return ENOMEM;
  const int error = client.service ? cluster_.Connect(client.id, *client.service) : 0;
  if (error == 0) return 0;
  options_.environment != nullptr ? options_.environment->OnVotequorumRefused()
                                  : SendNotice(Notice::kLine, kWhyNoVotequorum);
  return error;
}

// As in corosync 3.1.7 (cs_ipcs_connection_accept), root may connect, and the users and groups that
// the map names. The service's own user is its root. A program under `run` and its children may
// always connect.
bool Server::MayConnect(const Owner& owner) const {
  if (options_.serves_all) return true;
  if (owner.uid == 0 || owner.gid == 0 || owner.uid == geteuid()) return true;
  const auto allowed = [this](const char* kind, unsigned number) {
    for (const std::string prefix : {"uidgid.", "uidgid.config."}) {
      const auto value = service_.Peek(prefix + kind + "." + std::to_string(number));
      if (value && value->type == ValueType::kUInt8 && value->bytes == "\x01") return true;
    }
    return false;
  };
  return allowed("uid", owner.uid) || allowed("gid", owner.gid);
}

int Server::Connect(Client& client, std::string& response) {
  std::array<char, 96> directory;
  std::snprintf(directory.data(), directory.size(), "/dev/shm/qb-%d-%d-%d-XXXXXX", getpid(),
                client.pid, client.stream);
  if (!MakeDirectoryWithSuffix(directory.data())) return errno;
  client.directory = directory.data();
  client.max_message = wire::ReadSetupRequest(client.received.data()).max_message;
  const bool is_of_cmap = !client.service;
  const ChannelOptions options = {
      .directory = client.directory,
      .service = is_of_cmap ? options_.name : std::string(NameOf(*client.service)),
      .max_message = client.max_message,
      .owner = client.owner,
      .corrupts_chunk = [this, is_of_cmap] { return is_of_cmap && endpoint_.CorruptsChunk(); },
      .is_of_cmap = is_of_cmap};
  const bool shm = options_.transport == Transport::kShm;
  ChannelNames names;
  auto channel = shm ? OpenRings(options, spare_, names) : OpenSocketChannel(options, names);
  if (!channel) return channel.error();
  // Give the directory to the client only now. This process may be root, so it must not create
  // files by name in a directory that the client can change.
  if (chmod(client.directory.c_str(), 0770) != 0) return errno;
  ChangeOwnerIfPermitted(client.owner, AT_FDCWD, client.directory.c_str());
  client.channel = std::move(*channel);
  // Record the size, so that Disconnect can check whether the files have shrunk. Do not record it
  // over sockets, where a correct client removes the only file when it finalizes.
  if (options_.has_guest && shm) client.directory_size = SizeOfDirectory(client.directory);
  if (sync_until_ns_ != 0 || is_cluster_synchronising_) SetFlowControl(client);
  client.received = {};
  const int requests = client.channel->request_fd();
  if (requests >= 0) AddToEpoll(requests, kRequestSocket, client.id);
  if (is_of_cmap && options_.has_plan_client) {
    service_.Connect(client.id, options_.transport);
  } else if (is_of_cmap) {
    service_.Connect(client.id, options_.transport, {client.pid, NameOfProcess(client.pid)});
  }
  wire::WriteSetupResponse({.type = shm ? wire::kTypeShm : wire::kTypeSocket,
                            .max_message = client.max_message,
                            .connection = static_cast<uint64_t>(client.id),
                            .request = names.request,
                            .response = names.response,
                            .event = names.event},
                           response.data());
  return 0;
}

void Server::Disconnect(Client& client) {
  const std::unique_ptr<Client> gone = std::move(clients_.extract(client.id).mapped());
  state_.clients = std::ssize(clients_);
  if (gone->directory_size != 0 && SizeOfDirectory(gone->directory) < gone->directory_size)
    ++state_.damaged;
  full_.erase(gone->id);
  unsynced_.erase(gone->id);
  endpoint_.Forget(gone->id);
  close(gone->stream);
  if (gone->channel != nullptr && !gone->service) service_.Disconnect(gone->id);
  cluster_.Disconnect(gone->id);
  gone->channel.reset();
  if (!spare_.TakeBack(gone->directory)) RemoveDirectory(gone->directory);
}

void Server::DisconnectSlowClients() {
  for (const cmap::ConnectionId id : std::exchange(slow_clients_, {})) {
    const auto found = clients_.find(id);
    if (found != clients_.end()) Disconnect(*found->second);
  }
}

}  // namespace cmapsim::server
