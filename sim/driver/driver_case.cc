#include "sim/driver/driver_case.h"

#include <cstdio>

#include "sim/calls/caller.h"
#include "sim/driver/remote_api.h"

namespace cmapsim {
inline namespace driver {

DriverCase::DriverCase(const Plan& plan, const std::vector<std::string>& lacks, bool talks)
    : api_(RemoteApi(*this, lacks)),
      case_(plan),
      stacks_([this] { case_.Run(api_, /*counts_blocks=*/false); }),
      talks_(talks) {}

std::string_view DriverCase::NextLine() {
  stacks_.ToPlan();
  return line_;
}

std::string_view DriverCase::Ask(std::string_view line) {
  line_.assign(line).append("\n");
  if (talks_) std::fprintf(stderr, "> %s", line_.c_str());
  answer_.clear();
  stacks_.ToDriver();
  if (answer_.empty()) Refuse("the driver reads on and has not answered " + line_);
  return answer_;
}

void DriverCase::Take(std::string_view line) {
  if (talks_) std::fprintf(stderr, "< %.*s\n", static_cast<int>(line.size()), line.data());
  if (line.starts_with(R"({"leave")")) {
    if (!in_call_) Refuse("the driver says \"leave\" without \"enter\"");
    case_.LeaveClient();
    in_call_ = false;
  } else if (in_call_) {
    // Pass on what the implementation prints during a call.
    std::fprintf(stderr, "%.*s\n", static_cast<int>(line.size()), line.data());
  } else if (line.starts_with(R"({"enter")")) {
    in_call_ = true;
    case_.EnterClient();
  } else if (!answer_.empty()) {
    Refuse("the driver answers twice: " + answer_ + " and " + std::string(line));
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
