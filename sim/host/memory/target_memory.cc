#include "sim/host/memory/target_memory.h"

#include <sys/mman.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstring>

#include "sim/host/calls/real_calls.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kPage = 4096;
constexpr size_t kMostWritten = 1024;

// The target's files that have thread_local variables.
std::vector<LoadedFile> g_files_with_locals;

// Notes a write to a watched page, and lets it go on. Any other fault is a crash of the target, and
// kills the worker.
void OnFault(int signal, siginfo_t* info, void*) {
  if (g_target_memory != nullptr && info->si_code == SEGV_ACCERR &&
      g_target_memory->OnWrite(info->si_addr))
    return;
  Real().signal(signal, SIG_DFL);  // the real call, even while client code runs
}

}  // namespace

void TouchTargetLocals() {
  for (const LoadedFile& file : g_files_with_locals) static_cast<void>(file.ThreadData());
}

TargetLocals::TargetLocals() {
  for (const LoadedFile& file : g_files_with_locals) {
    const Memory data = file.ThreadData();
    blocks_.push_back({data.data(), std::string(data.data(), data.size())});
  }
}

void TargetLocals::Restore() const {
  for (const Block& block : blocks_) {
    std::memcpy(block.begin, block.content.data(), block.content.size());
  }
}

TargetMemory::TargetMemory() {
  g_target_memory = this;
  static char stack[65536];
  stack_t alternative = {};
  alternative.ss_sp = stack;
  alternative.ss_size = sizeof stack;
  sigaltstack(&alternative, nullptr);
  struct sigaction action = {};
  action.sa_sigaction = OnFault;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  sigaction(SIGSEGV, &action, nullptr);
}

TargetMemory::~TargetMemory() { g_target_memory = nullptr; }

void TargetMemory::Watch(const std::vector<std::string>& files) {
  for (const LoadedFile& file : LoadedFile::All()) {
    if (std::ranges::count(files, file.path()) == 0) continue;
    if (!file.ThreadData().empty()) g_files_with_locals.push_back(file);
    for (const Memory pages : file.WritablePages()) {
      segments_.push_back({pages.data(), pages.size(), std::vector<bool>(pages.size() / kPage)});
      mprotect(pages.data(), pages.size(), PROT_READ);
    }
  }
  written_.reserve(kMostWritten);
  locals_ = TargetLocals();
}

bool TargetMemory::OnWrite(const void* address) {
  if (arena_.OnWrite(address)) return true;
  if (StackMemory* const stack = StackOf(address); stack != nullptr && stack->OnWrite(address)) {
    return true;
  }
  const char* at = static_cast<const char*>(address);
  for (Segment& s : segments_) {
    if (at < s.begin || at >= s.begin + s.size) continue;
    const size_t page = static_cast<size_t>(at - s.begin) / kPage;
    if (s.writable[page] || written_.size() == written_.capacity()) return false;
    s.writable[page] = true;
    char* begin = s.begin + page * kPage;
    Page& kept = written_.emplace_back();
    kept.at = begin;
    std::memcpy(kept.content.data(), begin, kPage);
    return mprotect(begin, kPage, PROT_READ | PROT_WRITE) == 0;
  }
  return false;
}

void TargetMemory::Restore() {
  for (const Page& page : written_) std::memcpy(page.at, page.content.data(), kPage);
  locals_.Restore();
  arena_.Reset();
}

}  // namespace host
}  // namespace cmapsim
