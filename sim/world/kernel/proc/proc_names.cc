#include "sim/world/kernel/proc/proc_names.h"

#include <cerrno>

#include "sim/core/text.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kProc = "/proc/";
constexpr std::string_view kTask = "task/";

// Changes the numbers of /proc/PID and of its task/TID.
const char* Renumbered(std::string_view path, Path& scratch, int (*change)(int)) {
  if (!path.starts_with(kProc)) return nullptr;
  std::string_view rest = path.substr(kProc.size());
  scratch = Path(kProc);
  bool has_number = false;
  const auto copy_part = [&] {
    const std::string_view part = rest.substr(0, rest.find('/'));
    rest.remove_prefix(part.size());
    has_number = has_number || IsNumber(part);
    IsNumber(part) ? scratch << static_cast<uint64_t>(change(NumberIn(part))) : scratch << part;
  };
  copy_part();
  if (!rest.empty() && rest.substr(1).starts_with(kTask)) {
    scratch << "/" << kTask;
    rest.remove_prefix(1 + kTask.size());
    copy_part();
  }
  scratch << rest;
  return has_number ? scratch.c_str() : nullptr;
}

}  // namespace

const char* ProcFileName(std::string_view path, Path& scratch) {
  // Hide an ended process, because Linux may have reused its pid outside the world.
  return Renumbered(path, scratch, [](int number) {
    const int pid = PidFor(number);
    return IsOwn(Me()) || ProcessExists(pid) ? pid : 0;
  });
}

const char* ProgramsProcName(std::string_view path, Path& scratch) {
  return Renumbered(path, scratch, [](int pid) { return IsProcessOne(pid) ? 1 : NumberOf(pid); });
}

long ReadProcLink(std::string_view path, Path& target) {
  const auto [pid, file] = ProcessFileOf(path);
  if (pid != 0 && file == "exe") {
    target << ProgramOf(pid);
    if (target.size() == 0) return -ENOENT;
  } else if (path == "/proc/self") {
    target << static_cast<uint64_t>(Me().process);
  } else if (path == "/proc/thread-self") {
    target << static_cast<uint64_t>(Me().process) << "/" << kTask;
    target << static_cast<uint64_t>(Me().number);
  }
  return static_cast<long>(target.size());
}

ProcessFile ProcessFileOf(std::string_view path) {
  if (!path.starts_with(kProc)) return {};
  path.remove_prefix(kProc.size());
  std::string_view owner = TakeTo(path, "/");
  if (owner != "self" && owner != "thread-self" && !IsNumber(owner)) return {};
  if (path.starts_with(kTask)) {
    path.remove_prefix(kTask.size());
    owner = TakeTo(path, "/");
  }
  return {owner == "self" ? Me().pid : owner == "thread-self" ? Me().tid : NumberIn(owner), path};
}

}  // namespace kernel
}  // namespace cmapsim
