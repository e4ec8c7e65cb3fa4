// Tells libqb's calls of the C library from those of the libcmap under test. A known departure of
// libqb must not excuse the same mistake in libcmap.
#pragma once

namespace cmapsim {
inline namespace injection {

// Whether a libcmap is under test, and no function of libqb is on this thread's stack.
[[nodiscard]] bool IsOwnCallOfLibcmap();

}  // namespace injection
}  // namespace cmapsim
