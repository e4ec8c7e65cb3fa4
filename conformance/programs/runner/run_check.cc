#include "conformance/programs/runner/run_check.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <vector>

#include "sim/core/machine/memory_file.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

// A check that hangs must not hang the search.
constexpr int kCheckSeconds = 60;
constexpr char kNoMemoryForCheck[] = "there is no memory for the files of the check";
constexpr char kCheckHangs[] = "the check did not end within 60 s";

class CheckFiles {
 public:
  [[nodiscard]] bool Fill(const ProgramOutcome& run) {
    ending_ = run.ending;
    return files_[0].Fill(run.output) && files_[1].Fill(run.errors) && files_[2].Fill(run.keys) &&
           files_[3].Fill(run.trace);
  }
  // `path(fd)`: where any process of the check can open that file.
  template <typename Path>
  [[nodiscard]] std::vector<std::string> Variables(Path path) const {
    std::vector<std::string> variables = {
        "CMAPSIM_OUTPUT=", "CMAPSIM_ERRORS=", "CMAPSIM_KEYS=", "CMAPSIM_TRACE="};
    for (size_t i = 0; i < files_.size(); ++i) variables[i] += path(files_[i].fd());
    variables.push_back("CMAPSIM_ENDING=" + ending_);
    return variables;
  }

 private:
  std::array<MemoryFile, 4> files_ = {MemoryFile("cmapsim-output"), MemoryFile("cmapsim-errors"),
                                      MemoryFile("cmapsim-keys"), MemoryFile("cmapsim-trace")};
  std::string ending_;
};

// `how`: "status 1"
std::string FailureOf(const std::string& how, std::string output) {
  while (output.ends_with('\n')) output.pop_back();
  output.erase(0, output.rfind('\n') + 1);
  return "the check ended with " + how + (output.empty() ? "" : ": " + output);
}

}  // namespace

std::string CheckRun(const std::string& command, const ProgramOutcome& run,
                     const std::string& directory, const std::shared_ptr<SandboxHost>& host) {
  CheckFiles files;
  const MemoryFile output("cmapsim-check");
  if (!files.Fill(run)) return kNoMemoryForCheck;
  fcntl(output.fd(), F_SETFL, O_APPEND);
  WorldSpec spec = {.entry = ExecEntry{"/bin/sh", {"sh", "-c", command}, /*own_input=*/true},
                    .files = {.changes = FileSpec::kPrivate, .earlier = directory},
                    .bounds = {.until_ns = kDay, .real_limit_ns = kCheckSeconds * kSecond},
                    .output = output.fd(),
                    .errors = output.fd()};
  // The first process of the world keeps these descriptors, whatever the check's processes close.
  spec.variables = OwnVariables(files.Variables([&](int fd) {
    constexpr int kFirstOfCheck = 100;
    spec.descriptors.emplace_back(fd, kFirstOfCheck + static_cast<int>(spec.descriptors.size()));
    return "/proc/" + std::to_string(kFirstNumber) + "/fd/" +
           std::to_string(spec.descriptors.back().second);
  }));
  const Plan none;
  const auto world = World::Start(host, spec, std::cref(none));
  const auto ended = world ? (*world)->Run() : Error(world.error());
  if (!ended) return "the check cannot be run: " + ended.error();
  std::string_view how = ended->ending;
  if (how == "exit 0") return {};
  if (TakeTo(how, " ") == "exit") return FailureOf("status " + std::string(how), output.Read());
  return ended->ending == "limit real-time" ? kCheckHangs : FailureOf(ended->ending, output.Read());
}

}  // namespace programs
}  // namespace cmapsim
