// Records the call stack at which a test creates each descriptor and thread, and decides from that
// stack whose they are.
//
//   BeginOrigins(frame);                                  // in the body's process
//   RecordOrigin(Resource::kDescriptor, fd, "socket");    // by the engine, in the creating thread
//   OwnerOf(Resource::kDescriptor, fd).kind == Owner::kTest
//
// The owner is the first caller outside the C and C++ libraries, the sanitizers and cmapsim. An
// installed library that does not use corosync may keep what it creates, as GLib does with its
// default context. The Python interpreter acts for the test.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {

// `body_frame` is the frame address of the function that calls the body. Stacks end there.
void BeginOrigins(uintptr_t body_frame);
// The upper end of a stack on which RecordOrigin can run. LeakSanitizer does not scan it.
[[nodiscard]] void* EndOfSpareStack();
// These two allocate nothing, because malloc itself opens files. `call` must be a constant.
void RecordOrigin(Resource kind, int number, std::string_view call);
// For a descriptor that cannot be a leak, and that may have the number of an earlier one.
void ForgetOrigin(int fd);

struct Owner {
  enum Kind : uint8_t { kOther, kTest, kConnection };

  Kind kind = kOther;
  std::string_view call = {};
  std::vector<std::string> frames = {};  // from the owner outwards, as "0x11a9 /path/program"
};
[[nodiscard]] Owner OwnerOf(Resource kind, int number);
// The descriptors that have an origin. Some may have been closed since.
[[nodiscard]] std::vector<int> RecordedDescriptors();

}  // namespace unit
}  // namespace cmapsim
