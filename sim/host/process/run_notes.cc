#include "sim/host/process/run_notes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <csignal>
#include <cstring>
#include <set>
#include <string>
#include <string_view>

#include "sim/host/calls/interpose_paths.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/process/call_stack.h"
#include "sim/host/service/virtual_service.h"
#include "sim/host/snapshot/edges.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline host {
namespace {

constexpr std::array kCrashes = {SIGSEGV, SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
// A fault may strike at every call. Only the first strikes are noted.
constexpr int kStrikesNoted = 4;

int g_fd = -1;
int g_strikes = 0;
alignas(16) std::array<char, 64 << 10> g_stack;

void Note(std::string_view text) { (void)!Real().write(g_fd, text.data(), text.size()); }

void NoteStack(std::string_view word) {
  char line[kCallStackSize + 16];
  std::memcpy(line, word.data(), word.size());
  size_t size = word.size() + WriteCallStack(line + word.size(), kCallStackSize);
  line[size++] = '\n';
  (void)!Real().write(g_fd, line, size);
}

void OnStrike() {
  if (g_strikes++ < kStrikesNoted) NoteStack("struck ");
}

std::string WholePath(int folder, const char* path) {
  if (path[0] == '/') return path;
  char begin[PATH_MAX] = {};
  if (folder == AT_FDCWD) {
    if (getcwd(begin, sizeof begin) == nullptr) return {};
  } else {
    const std::string link = "/proc/self/fd/" + std::to_string(folder);
    if (readlink(link.c_str(), begin, sizeof begin - 1) <= 0) return {};
  }
  return std::string(begin) + "/" + path;
}

std::string ContentOf(const std::string& path, size_t size) {
  std::string content(size, '\0');
  const int fd = Real().open(path.c_str(), O_RDONLY | O_CLOEXEC, 0);
  const ssize_t got = fd < 0 ? 0 : Real().read(fd, content.data(), size);
  if (fd >= 0) Real().close(fd);
  content.resize(got > 0 ? static_cast<size_t>(got) : 0);
  return content;
}

// Notes each file once in a run. Each run is a forked process, and may inherit the set.
void OnWritten(int folder, const char* path, bool replaces) {
  constexpr off_t kLargest = 64 << 10;
  static auto* const noted = new std::set<std::string>;
  static pid_t run = -1;
  if (run != getpid()) noted->clear();
  run = getpid();
  const std::string whole = path == nullptr ? std::string() : WholePath(folder, path);
  const bool of_machine = whole.starts_with("/dev/") || whole.starts_with("/proc/") ||
                          whole.find("/__pycache__/") != whole.npos;
  if (whole.empty() || of_machine || !noted->insert(whole).second) return;
  struct stat status;
  const bool there = Real().stat(whole.c_str(), &status) == 0;
  // Does not note a file that the program only appends to, because others may write to it too.
  if (there && (!replaces || !S_ISREG(status.st_mode) || status.st_size > kLargest)) return;
  std::string text = "wrote ";
  AppendTraceKey(whole, text);
  text += ' ';
  if (there) {
    AppendTraceValue(ValueType::kBinary, ContentOf(whole, static_cast<size_t>(status.st_size)),
                     text);
  } else {
    text += "unset";
  }
  text += '\n';
  (void)!Real().write(g_fd, text.data(), text.size());
}

void OnCrash(int /*signal*/) {
  // SA_RESETHAND: the signal comes again, and then ends the process.
  SetClient(Caller::kNone);
  NoteStack("crashed ");
  WriteEdges(&Note);
}

}  // namespace

void RunNotes::Watch(VirtualHost& host) const {
  g_fd = fd_;
  host.injector().OnStrike(&OnStrike);
  g_write_note = &OnWritten;
  // Installs real handlers. The program's own handlers are on the virtual host. They need a stack
  // of their own, because an overflowed stack has no room.
  const stack_t stack = {g_stack.data(), 0, g_stack.size()};
  sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_handler = &OnCrash;
  action.sa_flags = static_cast<int>(SA_RESETHAND | SA_ONSTACK);
  for (const int signal : kCrashes) Real().sigaction(signal, &action, nullptr);
}

void RunNotes::WriteEnd(VirtualHost& host, bool where) const {
  if (where) NoteStack("ended ");
  WriteEdges(&Note);
  std::string text = "blocks " + std::to_string(g_program_blocks) + "\n";
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    const auto handler = host.signals().action(signal).sa_handler;
    if (handler == SIG_DFL || handler == SIG_IGN) continue;
    text += "handler " + SignalName(signal) + "\n";
  }
  const cmap::Service& map = host.service().map();
  map.ForEachTracker([&text](std::string_view key, int32_t mask) {
    text += "tracker ";
    AppendTraceKey(key, text);
    text += " " + std::to_string(mask) + "\n";
  });
  map.ForEachKey(kIcmap, [&text](std::string_view key, const cmap::ValueView& value) {
    text += "key ";
    AppendTraceKey(key, text);
    text += ' ';
    std::string_view bytes = value.bytes;
    if (value.type == ValueType::kString && bytes.ends_with('\0')) bytes.remove_suffix(1);
    AppendTraceValue(value.type, bytes, text);
    text += '\n';
  });
  (void)!Real().write(fd_, text.data(), text.size());
}

}  // namespace cmapsim::host
