// The devices of the idle machine. None of them is ever opened on Linux. null, zero, full, random
// and urandom work as usual, with the random numbers of the plan. Any other device, and a named
// pipe, is silent: it takes what is written, and never has anything to read.
#pragma once

#include <memory>

#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {

[[nodiscard]] std::unique_ptr<PlainFile> OpenDevice(VirtualHost& host, int flags,
                                                    const struct stat& status);

}  // namespace host
}  // namespace cmapsim
