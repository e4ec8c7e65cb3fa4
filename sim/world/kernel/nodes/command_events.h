// Records crashes, signals and effects of the processes of a plan's commands, as node events.
// The shell of a command does not see the end of each process, nor who sends a signal.
#pragma once

#include <string_view>

#include "sim/plan/trace/command_effects.h"

namespace cmapsim {
inline namespace kernel {

// Records that this process is about to end by the signal.
void RecordCrash(int signal);
// Records a signal that this process is about to send, if it hits another command or a daemon.
void RecordSignal(int pid, int signal);
// Scans what this process has written to standard error, and records each line that says why a
// program could not be started.
void RecordErrorOutput(std::string_view bytes);
// Records the CommandEffect, if there is one, of writing, creating, renaming or removing this file.
void RecordChangeOfFile(std::string_view path);
// Records what this process has done to its node. `key`: the CMAP key or setting, if there is one.
void RecordEffect(CommandEffect effect, std::string_view key = {});

// If `path` is the file of a libqb request ring, remembers it for RecordRequests.
void WatchRequestsIn(std::string_view path);
// Records the effects of the requests that wait in this process's libqb rings, such as setting a
// key. Call it when the process sends the one byte with which libqb announces a request.
void RecordRequests();

}  // namespace kernel
}  // namespace cmapsim
