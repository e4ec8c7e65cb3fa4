// The processes of a world: their numbers, and which of them a program can see and reach.
//
//   const int pid = PidFor(number);          // Linux's; 0: no such process on this node
//   if (IsProtected(pid)) ...                // a signal must not reach it
//
// The first process and what it forks are the world's own, until they execute another program. They
// reach every process. Programs reach those of their node. For them the first process is process 1,
// and the other own ones are in no list.
#pragma once

#include <string_view>

#include "sim/kernel/shared/memory.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] inline bool IsOwn(const Thread& thread) {
  return thread.runs_init && !thread.of_program;
}

// Whether it is of a child of the first process that runs the same program, in a world of several
// nodes. The outside does not know such a process.
[[nodiscard]] inline bool IsHelper(const Thread& thread) {
  return thread.of_init && !thread.of_program && thread.process != kFirstNumber &&
         TheNodes().count > 1;
}

// Enters a new process or thread. `parent`: the number of the process that has started it.
void NameProcess(const Thread& thread, int parent);
// This process runs OwnProgram() now.
void NoteProgram();
// The file of this process's program, as programs name it.
[[nodiscard]] Path& OwnProgram();
// The same for any process. Empty: it has ended.
[[nodiscard]] std::string_view ProgramOf(int pid);

// In the whole world. 0, or null: nobody has had that number.
[[nodiscard]] int PidOf(int number);
[[nodiscard]] int NumberOf(int pid);
[[nodiscard]] const ProcessName* NameOfPid(int pid);

// As PidOf, for a number that this thread has named in a call.
[[nodiscard]] int PidFor(int number);
// Whether this thread knows it as process 1.
[[nodiscard]] bool IsProcessOne(int pid);
// Whether this thread must not signal or change it.
[[nodiscard]] bool IsProtected(int pid);
// A thread that has not ended: the one with this tid, or any of this process. Or null.
[[nodiscard]] Thread* LivingThread(int pid);
// Whether it runs, or is a zombie for which a program has to wait.
[[nodiscard]] bool ProcessExists(int pid);
// The lowest number above `number` of a process that this thread finds in /proc, or 0.
[[nodiscard]] int NextListed(int number);
// The number of a process's parent, as getppid(2) gives it. `parent` is Linux's.
[[nodiscard]] int ParentOf(int pid, int parent);

}  // namespace kernel
}  // namespace cmapsim
