#include "sim/world/kernel/proc/process_table.h"

#include <algorithm>
#include <span>

#include "sim/core/text.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool HasName(const Thread& thread, const ProcessName& name) {
  return (thread.pid == name.pid && thread.process == name.number) ||
         (thread.tid == name.pid && thread.number == name.number);
}

bool IsLiving(const ProcessName& name) {
  return std::ranges::any_of(UsedThreads(), [&](const Thread& thread) {
    return thread.state != State::kFree && HasName(thread, name);
  });
}

// Programs see no zombie whose parent is one of the world's own: process 1 would reap it at once.
bool IsZombieOfProgram(const ProcessName& name) {
  if (name.number != name.process || NameOfPid(name.pid) != &name) return false;
  const Contents contents = ContentsOf(FileOfProcess(name.pid, "stat").c_str());
  std::string_view fields = contents.view().substr(contents.view().rfind(')') + 1);
  TakeTo(fields, " ");
  if (TakeTo(fields, " ") != "Z") return false;
  const ProcessName* const parent = NameOfPid(NumberIn(fields));
  return parent != nullptr && (!parent->is_own || IsOwn(Me()));
}

bool Exists(ProcessName& name) {
  if (name.is_gone) return false;
  if (IsLiving(name) || IsZombieOfProgram(name)) return true;
  // A parked process is not gone for good: a snapshot revives it, but does not restore this table.
  name.is_gone = std::ranges::none_of(UsedThreads(), [&](const Thread& thread) {
    return thread.is_parked() && HasName(thread, name);
  });
  return false;
}

// The offset of this name in ProcessTable::programs, where it is added if new. 0: no space.
uint32_t PlaceOfProgram(std::string_view file) {
  ProcessTable& table = TheProcesses();
  for (uint32_t at = 1; at <= table.programs_size;) {
    const std::string_view known = &table.programs[at];
    if (known == file) return at;
    at += static_cast<uint32_t>(known.size()) + 1;
  }
  const uint32_t at = table.programs_size + 1;
  if (at + file.size() >= table.programs.size()) return 0;
  table.programs[at + file.copy(&table.programs[at], file.size())] = '\0';
  table.programs_size += static_cast<uint32_t>(file.size()) + 1;
  return at;
}

uint32_t own_place = 0;  // the offset of OwnProgram() in ProcessTable::programs

}  // namespace

void NameProcess(const Thread& thread, int parent) {
  ProcessTable& table = TheProcesses();
  const auto next = [&]() -> ProcessName& { return table.names[table.named % table.names.size()]; };
  while (table.named >= table.names.size() && IsLiving(next())) ++table.named;
  next() = {.pid = thread.tid,
            .number = thread.number,
            .process = thread.process,
            .parent = parent,
            .node = thread.node,
            .is_own = IsOwn(thread),
            .is_gone = false,
            .program = own_place,
            .uptime = UptimeOf(thread.node),
            .most_resident = 0};
  ++table.named;
}

void NoteProgram() {
  ProcessName& name = *NameOfPid(Me().pid);
  name.program = own_place = PlaceOfProgram(OwnProgram().view());
  name.is_own = IsOwn(Me());
}

Path& OwnProgram() {
  static Path program;
  return program;
}

std::string_view ProgramOf(int pid) {
  if (pid == Me().pid) return OwnProgram().view();
  if (IsProcessOne(pid)) return "/sbin/init";
  const ProcessName* const name = NameOfPid(pid);
  return name != nullptr && IsLiving(*name) ? &TheProcesses().programs[name->program] : "";
}

int PidOf(int number) {
  const auto* const name =
      TheProcesses().Find([=](const ProcessName& one) { return one.number == number; });
  return name == nullptr ? 0 : name->pid;
}

int NumberOf(int pid) {
  const ProcessName* const name = NameOfPid(pid);
  return name == nullptr ? 0 : name->number;
}

ProcessName* NameOfPid(int pid) {
  return TheProcesses().Find([pid](const ProcessName& name) { return name.pid == pid; });
}

int PidFor(int number) {
  if (IsOwn(Me())) return PidOf(number);
  if (number == 1) return ThreadAt(0).pid;
  const auto* const name =
      TheProcesses().Find([=](const ProcessName& one) { return one.number == number; });
  // cmapsim's own processes are visible on all nodes, as they may be clients of any daemon.
  return name != nullptr && (name->is_own || name->node == Me().node) ? name->pid : 0;
}

bool IsProcessOne(int pid) { return pid == ThreadAt(0).pid && !IsOwn(Me()); }

bool IsProtected(int pid) {
  const Thread* const thread = IsOwn(Me()) ? nullptr : LivingThread(pid);
  return thread != nullptr && IsOwn(*thread);
}

Thread* LivingThread(int pid) {
  Thread* found = nullptr;
  for (Thread& thread : UsedThreads()) {
    if (thread.state == State::kFree || pid == 0) continue;
    if (thread.tid == pid) return &thread;
    if (thread.pid == pid) found = &thread;
  }
  return found;
}

bool ProcessExists(int pid) {
  ProcessName* const name = NameOfPid(pid);
  return name != nullptr && Exists(*name);
}

int NextListedProcess(int number) {
  if (number < 1 && !IsOwn(Me())) return 1;
  ProcessTable& table = TheProcesses();
  int next = 0;
  for (ProcessName& name :
       std::span(table.names).first(std::min<size_t>(table.named, table.names.size()))) {
    const bool is_between = name.number > number && (next == 0 || name.number < next);
    const bool is_shown = name.node == Me().node && (!name.is_own || IsOwn(Me()));
    if (is_between && is_shown && name.number == name.process && Exists(name)) next = name.number;
  }
  return next;
}

int ParentOf(int pid, int parent) {
  const ProcessName* const name = NameOfPid(pid);
  const ProcessName* const now = NameOfPid(parent);
  if (name == nullptr || now == nullptr) return 0;
  if (name->is_own || !now->is_own) return now->number;
  // An orphan sees the parent 1, as daemons expect. A program's first process is no orphan.
  const bool is_adopted = now->number == kFirstNumber ? name->process != TheInit().program
                                                      : now->number != name->parent;
  return is_adopted ? 1 : now->number;
}

}  // namespace kernel
}  // namespace cmapsim
