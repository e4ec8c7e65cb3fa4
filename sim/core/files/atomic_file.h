// Writes a file completely or not at all.
//
//   if (auto written = WriteFileAtomically("report.json", text); !written) ...
//
// The text goes into a new file beside `path`, which is then renamed to `path`. There is no
// fsync(2), because a check can write hundreds of findings. After a power cut, run the check again.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

[[nodiscard]] ErrorOr<void> WriteFileAtomically(const std::string& path, std::string_view text);

// Creates a directory and its missing parents with `mode`. The umask does not remove the bits of
// `always`. Returns false on an error, which is in errno.
bool MakeDirectories(const std::string& path, mode_t mode, mode_t always);

// Returns the descriptor, 0 to 2, that has this file open, as for /dev/stdout. -1: none has.
[[nodiscard]] int StandardStreamAt(const std::string& path);

// Remembers the first failed write of the process for its exit status, and returns `error`. A
// command goes on after such a failure, to save what it can.
std::string NoteWriteError(const std::string& error);
// Returns the first error that NoteWriteError got. Empty: there was none.
[[nodiscard]] std::string FirstWriteError();

}  // namespace core
}  // namespace cmapsim
