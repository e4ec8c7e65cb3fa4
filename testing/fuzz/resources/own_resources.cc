#include "testing/fuzz/resources/own_resources.h"

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <string>

#include "testing/fuzz/engine.h"
#include "testing/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The client's own files are simulated, so this limit has hit the fuzzer, often at a memfd.
void RefuseFileSizeLimit(int /*signal*/, siginfo_t* /*info*/, void* /*context*/) {
  Refuse(
      "the fuzzer has reached the file size limit, which also applies to its shared memory; "
      "expected `ulimit -f unlimited`");
}

void RequireWritable(const std::string& path, std::string_view purpose) {
  if (access(path.c_str(), W_OK) == 0) return;
  Refuse("libFuzzer cannot write to " + path + " (" + std::strerror(errno) + "); expected " +
         std::string(purpose));
}

}  // namespace

void GuardOwnResources() {
  // libFuzzer installs no handler for a signal that has one.
  struct sigaction action = {};
  action.sa_sigaction = &RefuseFileSizeLimit;
  action.sa_flags = SA_SIGINFO;
  sigaction(SIGXFSZ, &action, nullptr);
  for (int64_t job = 0; job < TheEngine().jobs; ++job) {
    const std::string log = "fuzz-" + std::to_string(job) + ".log";
    RequireWritable(access(log.c_str(), F_OK) == 0 ? log : ".",
                    "a writable working directory for the logs of -jobs");
  }
  if (TheEngine().has_temporary_files) {
    const char* const chosen = std::getenv("TMPDIR");
    RequireWritable(chosen != nullptr ? chosen : "/tmp", "a writable directory in TMPDIR");
  }
}

void RefuseForResource(std::string_view resource, int error) {
  Refuse("the machine denies cmapsim " + std::string(resource) + " (" + std::strerror(error) +
         "); expected higher limits, which `ulimit -a` shows");
}

}  // namespace fuzz
}  // namespace cmapsim
