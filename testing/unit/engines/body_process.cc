#include "testing/unit/engines/body_process.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

#include "sim/core/error_or.h"
#include "sim/core/machine/sizes.h"
#include "sim/core/process/process.h"
#include "sim/plan/yaml/duration_problem.h"
#include "sim/world/bounds.h"
#include "sim/world/memory/memory_limit.h"
#include "testing/unit/leaks/body_leaks.h"
#include "testing/unit/refusal.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr off_t kMostCaptured = off_t{16} << 20;

off_t SizeOf(int fd) {
  struct stat status = {};
  return fstat(fd, &status) == 0 ? status.st_size : 0;
}

void* MapReports() {
  void* const memory = mmap(nullptr, kReportsSize, PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED)
    RefuseTests(SystemError("cannot allocate memory for failure reports").value());
  return memory;
}

}  // namespace

std::string PathOfTestHost() {
  Dl_info own = {};
  dladdr(&kMostCaptured, &own);
  return own.dli_fname;
}

SharedReports::SharedReports() : Reports(MapReports()) {}

SharedReports::~SharedReports() { munmap(memory(), kReportsSize); }

void SharedReports::CopyTo(BodyEnd& end) const {
  end.reports = Read();
  for (Report& report : end.reports) report.message += SentencesOnOrigins(report.origin_notes);
  end.notes = ReadNotes();
  end.has_copy = has_copy();
  end.is_refused = is_refused();
  end.allowed_exits = allowed_exits();
}

CapturedStream::CapturedStream() : fd_(memfd_create("cmapsim-output", MFD_CLOEXEC)) {
  if (fd_ < 0) RefuseTests(SystemError("cannot allocate memory for the test's output").value());
}

CapturedStream::~CapturedStream() { close(fd_); }

void CapturedStream::Replace(int stream) const {
  dup2(fd_, stream);
  close(fd_);
}

bool CapturedStream::IsTooLong() const { return SizeOf(fd_) > kMostCaptured; }

std::string CapturedStream::Read() const {
  std::string bytes(static_cast<size_t>(std::min(SizeOf(fd_), kMostCaptured)), '\0');
  const ssize_t size = pread(fd_, bytes.data(), bytes.size(), 0);
  bytes.resize(size > 0 ? static_cast<size_t>(size) : 0);
  return bytes;
}

void RemoveTestHostFromEnvironment() {
  const char* const preload = std::getenv("LD_PRELOAD");
  const std::string libraries = preload == nullptr ? "" : preload;
  const std::string path = PathOfTestHost();
  if (const size_t own = libraries.find(path); own != libraries.npos) {
    // Drop this library and what is listed before it, which is the test program's sanitizer.
    setenv("LD_PRELOAD", libraries.substr(own + path.size()).c_str(), 1);
  }
}

void PrepareProcessOfBody(const CapturedStream& errors) {
  errors.Replace(STDERR_FILENO);
  // Remove the test framework's crash handlers, which would run the next test in this child.
  for (const int crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS, SIGTRAP}) {
    std::signal(crash, SIG_DFL);
  }
  RemoveTestHostFromEnvironment();
}

uint64_t MemoryLimitOfTests() {
  const std::string text = OwnVariable(kMemoryLimitVariable);
  const auto bytes = ParseSize(text.empty() ? kDefaultMemoryLimit : text);
  if (!bytes) RefuseTests(std::string(kMemoryLimitVariable) + ": " + SizeProblem(text));
  return *bytes;
}

Nanos CpuLimitOfTests() {
  const std::string text = OwnVariable(kCpuLimitVariable);
  const auto limit_ns = text.empty() ? 20 * kSecond : ParseDuration(text);
  if (!limit_ns)
    RefuseTests(std::string(kCpuLimitVariable) + ": \"" + text + "\" " + DurationProblem(text));
  return *limit_ns;
}

}  // namespace unit
}  // namespace cmapsim
