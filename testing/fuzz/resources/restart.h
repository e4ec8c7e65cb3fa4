// Continues a search in a new process image, before the sanitizer's own memory reaches libFuzzer's
// -rss_limit_mb. AddressSanitizer never frees its record of a finished thread.
//
// The new image gets the rest of -runs and -max_total_time, the counts of the summary, and the
// corpus if that is in no directory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

namespace cmapsim {
inline namespace fuzz {

// Call this when the program is loaded.
void RecordStartOfProcess(std::span<char*> arguments);
// Call this before the first input is counted. It does nothing unless the search was restarted.
void ResumeSearch();
// Call this after each input, with the number of threads that it has started.
void RestartIfMemoryIsShort(uint64_t threads);
// Calls `mutate`, which changes the first `size` bytes of `buffer` and returns their new number.
// After a restart it first returns the inputs of the earlier corpus instead.
size_t MutateAcrossRestarts(std::span<uint8_t> buffer, size_t size,
                            const std::function<size_t()>& mutate);

}  // namespace fuzz
}  // namespace cmapsim
