// The processes of a world: their numbers, and which of them a program can see and reach.
//
//   const int pid = PidFor(number);          // Linux's; 0: no such process on this node
//   if (IsProtected(pid)) ...                // a signal must not reach it
//
// The first process and what it forks are the world's own, until they execute another program. They
// reach every process. Programs reach those of their node. For them the first process is process 1,
// and the other own ones are in no list.
//
// Process 1 adopts orphans. kill(2) of a protected process has no effect: it returns 0 for root,
// and EPERM for other users. Under `run`, kill(-1) also skips corosync.
#pragma once

#include <string_view>

#include "sim/world/kernel/shared/memory.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Whether the thread runs cmapsim's own code: that of the first process, or of a fork of it.
[[nodiscard]] inline bool IsOwn(const Thread& thread) {
  return thread.runs_init && !thread.of_program;
}

// Whether the thread belongs to a helper: a fork of the first process that has not executed another
// program, in a world of several nodes. Nothing outside the world knows a helper.
[[nodiscard]] inline bool IsHelper(const Thread& thread) {
  return thread.of_init && !thread.of_program && thread.process != kFirstNumber &&
         TheNodes().count > 1;
}

// Adds a new process or thread to the table. `parent`: the number of the process that started it.
void NameProcess(const Thread& thread, int parent);
// Records in the table that this process now runs OwnProgram().
void NoteProgram();
// The file of this process's program, as programs name it.
[[nodiscard]] Path& OwnProgram();
// The file of any process's program. Empty: the process has ended.
[[nodiscard]] std::string_view ProgramOf(int pid);

// Translate between the world's numbers and Linux's pids, for all nodes. 0 or null: unknown.
[[nodiscard]] int PidOf(int number);
[[nodiscard]] int NumberOf(int pid);
// The table's entry for this Linux pid, or null.
[[nodiscard]] ProcessName* NameOfPid(int pid);
// As NumberOf, for the result of a call: 0 and -errno stay as they are.
[[nodiscard]] inline long NumberOrError(long pid) {
  return pid > 0 ? NumberOf(static_cast<int>(pid)) : pid;
}

// As PidOf, for a number in a call: 1 is the first process, and one out of reach gives 0.
[[nodiscard]] int PidFor(int number);
// Whether this thread sees `pid` as process 1.
[[nodiscard]] bool IsProcessOne(int pid);
// Whether `pid` is one of the world's own processes, which this thread must not signal or change.
[[nodiscard]] bool IsProtected(int pid);
// A thread that has not ended: the one with this tid, or any of this process. Or null.
[[nodiscard]] Thread* LivingThread(int pid);
// Whether the process is alive, or is a zombie that a program has yet to reap.
[[nodiscard]] bool ProcessExists(int pid);
// The lowest number above `number` of a process that this thread finds in /proc, or 0.
[[nodiscard]] int NextListedProcess(int number);
// The number of a process's parent, as getppid(2) gives it. `parent` is Linux's.
[[nodiscard]] int ParentOf(int pid, int parent);

}  // namespace kernel
}  // namespace cmapsim
