#include "testing/fuzz/process/fresh_process.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>

#include "sim/runtime/calls/wrapper.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/memory/connection_heap.h"
#include "testing/fuzz/process/profiles.h"
#include "testing/fuzz/process/program_heap.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

bool IsOneOf(const LoadedFile& file, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(names, [&file](auto name) { return file.IsNamed(name); });
}

// These libraries are not restored, because the fuzzer and cmapsim use them between two inputs.
bool IsUsedBetweenInputs(const LoadedFile& file) {
  return IsOneOf(file,
                 {"ld-linux", "libc.so", "libm.so", "libgcc_s.so", "libunwind.so", "libcmapsim_"});
}

void AddStringArray(char** list, std::vector<Memory>& parts) {
  size_t count = 0;
  for (; list[count] != nullptr; ++count) parts.emplace_back(list[count], std::strlen(list[count]));
  parts.push_back(MemoryOf(list, count + 1));
}

// The last input may have ended within a word such as -ab, whose rest getopt(3) would return next,
// so the loop consumes that rest. It is skipped while optopt still has its initial '?', which shows
// that getopt was never called. The first call must be the program's, because that call decides
// whether arguments are permuted.
void ResetGetopt(char** arguments) {
  opterr = 0;
  for (optind = 1; optopt != '?' && getopt(1, arguments, "") != -1;) optind = 1;
  optind = opterr = 1;
  optarg = nullptr;
}

}  // namespace

bool IsInstrumented(const LoadedFile& file) {
  return *file.path() == '\0' || file.Imports().contains("__asan_init");
}

bool IsOwnCode(const LoadedFile& file) {
  return !IsOneOf(file, {"libcmap.so", "libqb.so"}) && IsInstrumented(file);
}

bool MustBeRestored(const LoadedFile& file) {
  return IsInstrumented(file) || file.HasImportWithPrefix("qb_ipcc_connect") ||
         file.HasImportWithPrefix("cmap_");
}

void FreshProcess::Make(std::vector<Memory> kept, char** arguments) {
  current_ = new FreshProcess;
  current_->kept_ = std::move(kept);
  for (const LoadedFile& file : LoadedFile::All()) current_->KeepProfile(file);
  current_->arguments_ = arguments;
  current_->RecordInheritedDescriptors();
  // Lower the limit of open files, because a daemon may close each descriptor up to that limit,
  // which can be a billion.
  rlimit files = {};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = std::min<rlim_t>(files.rlim_cur, Descriptors::kFirst + Descriptors::kMost);
  setrlimit(RLIMIT_NOFILE, &files);
}

std::vector<Memory> FreshProcess::KeepProfile(const LoadedFile& file) {
  std::vector<Memory> variables = file.Data();
  for (const Memory counters : KeepProfileOf(file)) {
    if (!counters.empty()) ExcludeRange(kept_.emplace_back(counters), variables);
  }
  return variables;
}

void FreshProcess::RecordInheritedDescriptors() {
  for (size_t fd = 0; fd < inherited_.size(); ++fd)
    inherited_[fd] = fcntl(static_cast<int>(fd), F_GETFD) >= 0;
}

void FreshProcess::Save() {
  mapped_files_ = MakeFileMappingsPrivate();
  std::vector<Memory> roots = {MemoryOf(&specifics_)};
  for (const LoadedFile& file : LoadedFile::All()) {
    ++files_;
    std::ranges::copy(file.Data(),
                      std::back_inserter(IsUsedBetweenInputs(file) ? unrestored_ : restored_));
    unrestored_.push_back(file.ThreadData());
    if (!IsUsedBetweenInputs(file)) roots.push_back(file.ThreadData());
  }
  for (const Memory part : kept_) ExcludeRange(part, restored_);
  restored_.push_back(MemoryOf(&environ));
  AddStringArray(environ, restored_);
  AddStringArray(arguments_, restored_);
  for (pthread_key_t each = 0; each < specifics_.size(); ++each)
    specifics_[each] = pthread_getspecific(each);
  // glibc's struct pthread holds pointers to the heap too, so scan it, but do not restore it.
  unrestored_.push_back(DescriptorOf(pthread_self()));

  roots.insert(roots.end(), restored_.begin(), restored_.end());
  for (const Memory block : ProgramHeap::Get().MakeLasting(roots)) saved_.Add(block);
  for (const Memory part : restored_) saved_.Add(part);
}

void FreshProcess::Restore() {
  if (files_ == 0) Save();
  ProgramHeap& heap = ProgramHeap::Get();
  heap.BeginInput();
  ResetGetopt(arguments_);
  saved_.Restore();
  for (const FileMapping& mapping : mapped_files_) RestoreFileMapping(mapping);
  RestoreThread();
  for (pthread_key_t each = 0; each < specifics_.size(); ++each) {
    if (pthread_getspecific(each) != specifics_[each]) pthread_setspecific(each, specifics_[each]);
  }
  ConnectionHeap::Get().Clear();
  if (heap.HasMuchGarbage()) heap.FreeUnreachableBlocks(unrestored_);
}

void FreshProcess::RestoreThread() {
  static thread_local Snapshot* saved = nullptr;
  t_running_call = {};
  if (saved != nullptr) return saved->Restore();
  saved = new Snapshot;
  for (const LoadedFile& file : LoadedFile::All()) {
    if (!IsOneOf(file, {"libc.so", "libcmapsim_"})) saved->Add(file.ThreadData());
  }
}

std::vector<LoadedFile> FreshProcess::NewlyLoadedFiles() const {
  const std::vector<LoadedFile> files = LoadedFile::All();
  return {files.begin() + static_cast<ptrdiff_t>(std::min(files_, files.size())), files.end()};
}

// A new file that need not be restored is only noted, and not refused, because the C library itself
// loads modules for name lookups and character sets.
void FreshProcess::CheckNewlyLoadedFiles() {
  for (const LoadedFile& file : NewlyLoadedFiles()) {
    ++files_;
    const std::string problem = "the program loaded " + std::string(file.path()) +
                                " with dlopen while an input was running, and cmapsim cannot reset "
                                "that library's variables between inputs";
    if (MustBeRestored(file))
      Refuse(problem + "; add the library to the program's link line, after -Wl,--no-as-needed");
    Say("note: " + problem);
    dlopen(file.path(), RTLD_LAZY | RTLD_NOLOAD | RTLD_NODELETE);
    std::ranges::copy(file.Data(), std::back_inserter(unrestored_));
    ProgramHeap::Get().ExemptInputBlocksFromFreeing();
  }
}

std::vector<Memory> FreshProcess::AllVariables() const {
  std::vector<Memory> all = unrestored_;
  all.insert(all.end(), restored_.begin(), restored_.end());
  return all;
}

std::vector<Memory> FreshProcess::OwnVariables() const {
  std::vector<Memory> own;
  for (const LoadedFile& file : LoadedFile::All()) {
    if (IsOwnCode(file)) std::ranges::copy(file.Data(), std::back_inserter(own));
  }
  for (const Memory part : kept_) ExcludeRange(part, own);
  return own;
}

}  // namespace fuzz
}  // namespace cmapsim
