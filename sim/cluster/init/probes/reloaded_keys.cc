#include "sim/cluster/init/probes/reloaded_keys.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

#include "sim/cluster/init/recorder.h"
#include "sim/core/sha256.h"
#include "sim/init/corosync_client.h"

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

[[noreturn]] void BecomeReader(int node, int64_t reload, bool has_restarted) {
  constexpr unsigned kSeconds = 60;
  alarm(kSeconds);
  signal(SIGPIPE, SIG_IGN);
  CorosyncClient client;
  if (!client.Load()) _exit(0);
  if (has_restarted) client.AwaitDaemon();
  std::string text;
  for (const char* const prefix : kConfiguredKeys) {
    const auto keys = client.Keys(prefix);
    if (!keys) _exit(0);
    for (const std::string& key : *keys) {
      const std::string answer = client.Get(key);
      if (!answer.starts_with("CS_OK ")) _exit(0);
      const std::string value = answer.substr(answer.find(' ') + 1);
      text += key + " " + (key == "totem.key" ? Sha256Hex(value).substr(0, 8) : value) + "\t";
    }
  }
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
