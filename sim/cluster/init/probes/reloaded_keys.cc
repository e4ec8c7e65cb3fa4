#include "sim/cluster/init/probes/reloaded_keys.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <map>
#include <utility>

#include "sim/cluster/init/recorder.h"
#include "sim/core/sha256.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/corosync_library.h"
#include "sim/world/init/corosync_types.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

// The keys that corosync.conf sets, or that follow from it.
constexpr const char* kConfiguredKeys[] = {"logging.",
                                           "nodelist.",
                                           "quorum.",
                                           "totem.",
                                           "uidgid.config.",
                                           "runtime.config.",
                                           "runtime.votequorum.two_node"};

void PrepareReader(CorosyncClient& client) {
  constexpr unsigned kSeconds = 60;
  alarm(kSeconds);
  signal(SIGPIPE, SIG_IGN);
  if (!client.Load()) _exit(0);
}

// Ends the process if the daemon does not answer.
std::map<std::string, std::string> ReadConfiguredKeys(CorosyncClient& client) {
  std::map<std::string, std::string> values;
  for (const char* const prefix : kConfiguredKeys) {
    const auto keys = client.Keys(prefix);
    if (!keys) _exit(0);
    for (const std::string& key : *keys) {
      const std::string answer = client.Get(key);
      if (!answer.starts_with("CS_OK ")) _exit(0);
      const std::string value = answer.substr(answer.find(' ') + 1);
      values[key] = key == "totem.key" ? Sha256Hex(value).substr(0, 8) : value;
    }
  }
  return values;
}

// All are 0 if the daemon has no votequorum.
auto ReadOwnVotes(int node) {
  const CorosyncLibrary votes("libvotequorum.so.8");
  uint64_t handle = 0;
  std::array<void*, 3> callbacks = {};
  VoteInfo info = {};
  if (votes.Insist("votequorum_initialize", &handle, callbacks.data()) == CS_OK) {
    votes.Insist("votequorum_getinfo", handle, MachineAt(node).id, &info);
    votes.Call("votequorum_finalize", handle);
  }
  return std::array{info.votes, info.expected, info.total, info.quorum, info.flags};
}

[[noreturn]] void BecomeReader(int node, int64_t reload, bool has_restarted) {
  CorosyncClient client;
  PrepareReader(client);
  if (has_restarted) client.AwaitDaemon();
  std::string text;
  for (const auto& [key, value] : ReadConfiguredKeys(client))
    text.append(key).append(" ").append(value).append("\t");
  client.Disconnect();
  if (text.size() < kLongestEvent / 2) {
    Note(node, ev::Keys{reload, has_restarted, text});
  }
  _exit(0);
}

}  // namespace

void ReloadedKeys::RecordReloaded(const CorosyncStart& start) {
  if (!std::exchange(is_expected_, false)) return;
  ++reloads_;
  file_ = node_.Configuration();
  start_ = start;
  StartReader(/*has_restarted=*/false);
}

void ReloadedKeys::RecordBadReload() {
  reader_ = node_.Fork();
  if (reader_ != 0) return;
  const int node = node_.index();
  CorosyncClient client;
  PrepareReader(client);
  auto before = ReadConfiguredKeys(client);
  const auto votes = ReadOwnVotes(node);
  const cs_error_t result = CorosyncClient::Reload();
  if (result != CS_OK && result != CS_ERR_INVALID_PARAM) _exit(0);
  Sleep(100 * kMillisecond);  // gives changed votes time to go around the ring
  auto after = ReadConfiguredKeys(client);
  Note(node, ev::BadReload{result == CS_OK, ReadOwnVotes(node) != votes});
  for (const auto& [key, value] : after) before.try_emplace(key);
  for (const auto& [key, value] : before) {
    if (result != CS_OK && value != after[key]) Note(node, ev::KeyChange{key, value, after[key]});
  }
  client.Disconnect();
  _exit(0);
}

void ReloadedKeys::StartReader(bool has_restarted) {
  reader_ = node_.Fork();
  if (reader_ == 0) BecomeReader(node_.index(), reloads_, has_restarted);
}

void ReloadedKeys::NoteChild(pid_t pid) {
  if (pid == reader_) reader_ = -1;
}

void ReloadedKeys::RecordRestarted() {
  node_.machine().down = false;
  node_.Configure(file_);
  start_.log = open("/dev/null", O_WRONLY | O_CLOEXEC);
  node_.StartCorosync(start_);
  close(start_.log);
  StartReader(/*has_restarted=*/true);
  while (is_reading() && node_.corosync().running()) {
    int status = 0;
    const pid_t ended = waitpid(-1, &status, 0);
    if (ended < 0 && errno != EINTR) break;
    NoteChild(ended);
    node_.corosync().Take(ended, status);
  }
  node_.PowerOff();
}

}  // namespace init
}  // namespace cmapsim
