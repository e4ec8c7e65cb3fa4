// Records crashes, signals and effects of the processes of a plan's commands, as node events.
// The shell of a command does not see the end of each process, nor who sends a signal.
#pragma once

#include <string_view>

#include "sim/trace/command_effects.h"

namespace cmapsim {
inline namespace kernel {

// This process is about to end by the signal.
void RecordCrash(int signal);
// This process is about to send the signal.
void RecordSignal(int pid, int signal);
// This process has written the bytes to its standard error, wherever that leads.
void RecordErrorOutput(std::string_view bytes);
// This process has opened the file for writing, or has created, renamed or removed it.
void RecordChangeOfFile(std::string_view path);
void RecordEffect(CommandEffect effect, std::string_view key = {});

// A client of libqb puts each request into a ring in shared memory, and then sends one byte on
// a socket. These two see the file of the ring, and that byte.
void WatchRequestsIn(std::string_view path);
void RecordRequests();

}  // namespace kernel
}  // namespace cmapsim
