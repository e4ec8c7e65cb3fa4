#include "sim/preload/driver/driver_case.h"

#include <sys/mman.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>

#include "sim/injection/caller.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/plan/client/tested_library.h"
#include "sim/preload/driver/remote_api.h"

namespace cmapsim {
inline namespace driver {

DriverCase::DriverCase(const Plan& plan, const std::vector<std::string>& lacks, bool talks)
    : api_(RemoteApi(*this, lacks)), case_(plan), talks_(talks) {
  g_tests_library = true;
  // Enough for callbacks within callbacks. Unused pages cost nothing.
  constexpr size_t kStackSize = size_t{8} << 20;
  void* const stack = Real().mmap(nullptr, kStackSize, PROT_READ | PROT_WRITE,
                                  MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK, -1, 0);
  if (stack == MAP_FAILED) std::abort();
  getcontext(&of_plan_);
  of_plan_.uc_stack.ss_sp = stack;
  of_plan_.uc_stack.ss_size = kStackSize;
  const auto self = reinterpret_cast<uintptr_t>(this);
  makecontext(&of_plan_, reinterpret_cast<void (*)()>(&RunPlan), 2,
              static_cast<unsigned>(self >> 32), static_cast<unsigned>(self));
}

void DriverCase::RunPlan(unsigned high, unsigned low) {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): see the constructor
  auto* const self = reinterpret_cast<DriverCase*>((static_cast<uintptr_t>(high) << 32) | low);
  self->case_.Run(self->api_, /*counts_blocks=*/false);
}

std::string_view DriverCase::NextLine() {
  swapcontext(&of_driver_, &of_plan_);
  return line_;
}

std::string_view DriverCase::Ask(std::string_view line) {
  line_.assign(line).append("\n");
  if (talks_) std::fprintf(stderr, "> %s", line_.c_str());
  answer_.clear();
  swapcontext(&of_plan_, &of_driver_);
  if (answer_.empty()) Refuse("the driver tried to read the next line without answering " + line_);
  return answer_;
}

void DriverCase::HandleDriverLine(std::string_view line) {
  if (talks_) std::fprintf(stderr, "< %.*s\n", static_cast<int>(line.size()), line.data());
  if (line.starts_with(R"({"leave")")) {
    if (!in_call_) Refuse("the driver sent \"leave\" without a preceding \"enter\"");
    case_.LeaveClient();
    in_call_ = false;
  } else if (in_call_) {
    // Pass on what the implementation prints during a call.
    std::fprintf(stderr, "%.*s\n", static_cast<int>(line.size()), line.data());
  } else if (line.starts_with(R"({"enter")")) {
    in_call_ = true;
    case_.EnterClient();
  } else if (!answer_.empty()) {
    Refuse("the driver answered twice: " + answer_ + " and " + std::string(line));
  } else {
    answer_ = line;
  }
}

void DriverCase::Refuse(const std::string& why) {
  SetClient(Caller::kHarness);
  std::fprintf(stderr, "%.1000s\n", why.c_str());
  GuestCase::End("crash driver");
}

}  // namespace driver
}  // namespace cmapsim
