// Records what happens to the processes of a plan's commands, as events of their nodes.
// The shell of a command does not see the end of each process, nor who sends a signal.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace kernel {

// This process is about to end by the signal.
void RecordCrash(int signal);
// This process is about to send the signal.
void RecordSignal(int pid, int signal);
// This process has written the bytes to its standard error, wherever that leads.
void RecordErrorOutput(std::string_view bytes);

}  // namespace kernel
}  // namespace cmapsim
