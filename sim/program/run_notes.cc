#include "sim/program/run_notes.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <climits>
#include <csignal>
#include <cstring>
#include <set>
#include <string>
#include <string_view>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/virtual_service.h"
#include "sim/plan/host_calls.h"
#include "sim/process/facts/call_stack.h"
#include "sim/process/facts/crash_record.h"
#include "sim/process/facts/edges.h"
#include "sim/program/files/own_files.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline program {
namespace {

// A fault may strike at every call. Only the first strikes are noted.
constexpr int kStrikesNoted = 4;

int g_fd = -1;
int g_strikes = 0;

void Note(std::string_view text) { (void)!Real().write(g_fd, text.data(), text.size()); }

void OnStrike() {
  if (g_strikes++ < kStrikesNoted) NoteCallStack("struck ", &Note);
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
  Note(text);
}

void NoteCrash(int /*signal*/, siginfo_t* /*information*/, void* /*context*/) {
  SetClient(Caller::kNone);
  NoteCallStack("crashed ", &Note);
  WriteEdges(&Note);
}

}  // namespace

void RunNotes::Watch(VirtualHost& host) const {
  g_fd = fd_;
  host.injector().OnStrike(&OnStrike);
  g_write_note = &OnWritten;
  CatchCrashes(&NoteCrash);
}

void RunNotes::WriteEnd(VirtualHost& host, bool where) const {
  if (where) NoteCallStack("ended ", &Note);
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
  Note(text);
}

}  // namespace cmapsim::program
