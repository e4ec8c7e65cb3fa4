#include "conformance/debug/unwind.h"

#include <cxxabi.h>
#include <dwarf.h>
#include <elfutils/libdwfl.h>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/machine/packages.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace debug {

namespace {

using Session = std::unique_ptr<Dwfl, decltype(&dwfl_end)>;

// Demangles only C++ names, because a C name such as f would be read as a type.
std::string Demangled(std::string_view symbol) {
  std::string name(symbol.substr(0, symbol.find('@')));
  if (!name.starts_with("_Z")) return name;
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> text(
      abi::__cxa_demangle(name.c_str(), nullptr, nullptr, &status), &std::free);
  return status == 0 && text ? text.get() : name;
}

// libdw keeps its files open, and programs that the command starts are not to inherit them.
int SetCloseOnExec(int fd) {
  if (fd >= 0) fcntl(fd, F_SETFD, FD_CLOEXEC);
  return fd;
}

int FindFileOfProcess(Dwfl_Module* module, void** data, const char* name, Dwarf_Addr base,
                      char** found, Elf** elf) {
  return SetCloseOnExec(dwfl_linux_proc_find_elf(module, data, name, base, found, elf));
}

// Whether dwfl_standard_find_debuginfo has a file to try, apart from that of the build id.
bool HasDebugFile(const std::filesystem::path& file, const char* link) {
  const std::string name = link != nullptr ? link : file.filename().string() + ".debug";
  if (IsFile(file.parent_path() / name) || IsFile(file.parent_path() / ".debug" / name))
    return true;
  const std::filesystem::path global = "/usr/lib/debug";
  for (std::string below = file.parent_path().string() + "/"; !below.empty();) {
    below.erase(0, below.find('/') + 1);
    if (IsFile(global / below / name) || IsFile(global / below / file.filename())) return true;
  }
  return false;
}

// Skips the debugging information of the C library, which takes longer to unpack than a sweep
// takes, and explains no finding.
int FindDebugInformation(Dwfl_Module* module, void** data, const char* name, Dwarf_Addr base,
                         const char* file, const char* link, GElf_Word sum, char** found) {
  if (IsSystemLibrary(BaseNameOf(name))) return -1;
  // Avoid the standard search if it cannot succeed. When it finds no file, it loads the client of
  // debuginfod and the 30 libraries of curl, even if no server is set.
  const bool searches =
      !OwnVariable("DEBUGINFOD_URLS").empty() || file == nullptr || HasDebugFile(file, link);
  const auto find = searches ? dwfl_standard_find_debuginfo : dwfl_build_id_find_debuginfo;
  return SetCloseOnExec(find(module, data, name, base, file, link, sum, found));
}

Dwarf_Word UnsignedAttribute(Dwarf_Die& entry, unsigned name) {
  Dwarf_Attribute attribute;
  Dwarf_Word number = 0;
  dwarf_formudata(dwarf_attr(&entry, name, &attribute), &number);
  return number;
}

std::string PathOfSource(Dwarf_Die* unit, const char* file) {
  Dwarf_Attribute attribute;
  const char* const directory = dwarf_formstring(dwarf_attr(unit, DW_AT_comp_dir, &attribute));
  if (file == nullptr) return {};
  // Normalise the path, because clang names its headers as /usr/bin/../lib/gcc/...
  return (std::filesystem::path(directory == nullptr ? "" : directory) / file).lexically_normal();
}

// From the innermost. dwarf_getscopes looks neither into namespaces, where clang and rustc put
// their functions, nor into the classes of lambdas.
void FindScopes(Dwarf_Die& parent, Dwarf_Addr instruction, std::vector<Dwarf_Die>& scopes) {
  Dwarf_Die child;
  for (int end = dwarf_child(&parent, &child); end == 0 && scopes.empty();
       end = dwarf_siblingof(&child, &child)) {
    FindScopes(child, instruction, scopes);
    if (dwarf_haspc(&child, instruction) > 0) scopes.push_back(child);
  }
}

// Adds a frame for each inlined function at the instruction, and leaves the place of its call in
// `frame`.
void AddInlinedFrames(Dwarf_Die& unit, Dwarf_Addr instruction, CallFrame& frame, CallStack& stack) {
  std::vector<Dwarf_Die> scopes;
  FindScopes(unit, instruction, scopes);
  Dwarf_Files* files = nullptr;
  dwarf_getsrcfiles(&unit, &files, nullptr);
  for (Dwarf_Die& scope : scopes) {
    const char* const name = dwarf_diename(&scope);
    // Use the DWARF name for a Rust symbol, because the C++ library cannot demangle it.
    const bool is_mangled =
        frame.function.starts_with("_R") || frame.function.find('$') != std::string::npos;
    if (dwarf_tag(&scope) == DW_TAG_subprogram && is_mangled && name != nullptr)
      frame.function = name;
    if (dwarf_tag(&scope) != DW_TAG_inlined_subroutine) continue;
    CallFrame& inlined = stack.frames.emplace_back(frame);
    inlined.function = name == nullptr ? "" : ShortNameOf(name);
    frame.source = PathOfSource(
        &unit, dwarf_filesrc(files, UnsignedAttribute(scope, DW_AT_call_file), nullptr, nullptr));
    frame.line = static_cast<int>(UnsignedAttribute(scope, DW_AT_call_line));
  }
}

// Programs that clang has built lack the index by which libdw finds a unit.
Dwarf_Die* FindCompilationUnit(Dwfl_Module* module, Dwarf_Addr instruction, Dwarf_Addr& bias) {
  Dwarf_Die* unit = dwfl_module_addrdie(module, instruction, &bias);
  if (unit != nullptr && dwarf_haspc(unit, instruction - bias) > 0) return unit;
  for (unit = nullptr; (unit = dwfl_module_nextcu(module, unit, &bias)) != nullptr;) {
    if (dwarf_haspc(unit, instruction - bias) > 0) break;
  }
  return unit;
}

void AddFrames(Dwfl_Module* module, Dwarf_Addr instruction, uint64_t address, CallStack& stack) {
  Dwarf_Addr start = 0;
  CallFrame frame;
  frame.module =
      dwfl_module_info(module, nullptr, &start, nullptr, nullptr, nullptr, nullptr, nullptr);
  frame.offset = instruction - start;
  frame.address = address;
  GElf_Off inside = 0;
  GElf_Sym symbol = {};
  const char* const name =
      dwfl_module_addrinfo(module, instruction, &inside, &symbol, nullptr, nullptr, nullptr);
  if (name != nullptr && inside < symbol.st_size) frame.function = ShortNameOf(Demangled(name));
  Dwarf_Addr bias = 0;
  Dwarf_Die* const unit = FindCompilationUnit(module, instruction, bias);
  if (Dwarf_Line* const line =
          unit == nullptr ? nullptr : dwarf_getsrc_die(unit, instruction - bias)) {
    frame.source = PathOfSource(unit, dwarf_linesrc(line, nullptr, nullptr));
    dwarf_lineno(line, &frame.line);
    AddInlinedFrames(*unit, instruction - bias, frame, stack);
  }
  stack.frames.push_back(std::move(frame));
}

// A sentence that names the -dbgsym package, if the file is of a Debian package.
std::string AdviceOnDebugSymbols(const std::string& path) {
  static std::mutex mutex;
  static std::map<std::string, std::string> packages;
  const std::scoped_lock lock(mutex);
  if (!packages.contains(path)) {
    const std::string package = PackageOf(path);
    packages[path] = package.substr(0, package.find(':'));
  }
  const std::string& package = packages[path];
  return path.substr(path.rfind('/') + 1) + " has no debugging information; " +
         (package.empty() ? "build it with -g, and do not strip it"
                          : "install the package " + package + "-dbgsym");
}

// Says how to get source lines, if the frame that a reader wants first has none.
void AddAdvice(CallStack& stack) {
  const CallFrame* const own = stack.OwnFrame();
  if (own != nullptr && own->source.empty()) stack.advice = AdviceOnDebugSymbols(own->module);
}

// The lines of /proc/PID/maps that have code. Only the process itself has a deleted file.
std::string ExecutableMappingsOf(pid_t pid) {
  std::string code;
  const std::string maps = ReadWhole(ProcOf(pid) + "/maps").value_or("");
  for (std::string_view rest = maps; !rest.empty();) {
    const std::string_view line = TakeTo(rest, "\n");
    if (line.find("xp ") != line.npos) code += line;
  }
  return code.find("(deleted)") == code.npos ? code : code + ProcOf(pid);
}

// Reads the stacks of processes that have the same code at the same addresses, as the runs of one
// program have. libdw takes longer to open their files than to unwind.
class Unwinder {
 public:
  explicit Unwinder(pid_t pid) : code_(ExecutableMappingsOf(pid)) {
    if (dwfl_linux_proc_report(session_.get(), pid) != 0) return;
    dwfl_report_end(session_.get(), nullptr, nullptr);
    static constexpr Dwfl_Thread_Callbacks kThreads = {
        .next_thread = [](Dwfl*, void* self, void** thread) -> pid_t {
          return std::exchange(*thread, self) == nullptr ? 1 : 0;
        },
        .get_thread = nullptr,
        .memory_read =
            [](Dwfl*, Dwarf_Addr address, Dwarf_Word* word, void* self) {
              return static_cast<Unwinder*>(self)->ReadWord(address, *word);
            },
        .set_initial_registers =
            [](Dwfl_Thread* thread, void* self) {
              return static_cast<Unwinder*>(self)->SetInitialRegisters(thread);
            },
        .detach = nullptr,
        .thread_detach = nullptr};
    is_attached_ = dwfl_attach_state(session_.get(), nullptr, pid, &kThreads, this);
  }
  Unwinder(const Unwinder&) = delete;
  Unwinder& operator=(const Unwinder&) = delete;

  [[nodiscard]] bool Fits(pid_t pid) const {
    return is_attached_ && code_ == ExecutableMappingsOf(pid);
  }

  CallStack Read(const StuckThread& thread) {
    thread_ = thread;
    stack_ = {};
    stack_.program = BaseNameOf(thread_.program);
    frames_ = 0;
    read_.clear();
    has_returned_ = false;
    if (!is_attached_) return stack_;
    memory_ = thread.memory >= 0
                  ? dup(thread.memory)
                  : open((ProcOf(thread.pid) + "/mem").c_str(), O_RDONLY | O_CLOEXEC);
    dwfl_getthread_frames(
        session_.get(), 1,
        [](Dwfl_Frame* frame, void* self) -> int {
          return static_cast<Unwinder*>(self)->AddUnwoundFrame(frame) ? DWARF_CB_OK
                                                                      : DWARF_CB_ABORT;
        },
        this);
    close(memory_);
    if (stack_.has_left_main) AddFrameOfMain();
    AddAdvice(stack_);
    return stack_;
  }

 private:
  void AddFrameOfMain() {
    const auto add = [](Dwfl_Module* module, void**, const char* file, Dwarf_Addr,
                        void* given) -> int {
      auto& self = *static_cast<Unwinder*>(given);
      if (BaseNameOf(file) != BaseNameOf(self.thread_.program)) return DWARF_CB_OK;
      for (int i = dwfl_module_getsymtab(module); i-- > 0;) {
        GElf_Sym symbol = {};
        GElf_Addr address = 0;
        const char* const name =
            dwfl_module_getsym_info(module, i, &symbol, &address, nullptr, nullptr, nullptr);
        if (name != nullptr && name == std::string_view("main"))
          AddFrames(module, address, 0, self.stack_);
      }
      return DWARF_CB_ABORT;
    };
    dwfl_getmodules(session_.get(), add, this, 0);
  }

  // Reads a page's worth at once, because libdw asks for each saved register of each frame.
  bool ReadWord(Dwarf_Addr address, Dwarf_Word& word) {
    if (thread_.stack_end != 0 && address >= thread_.stack_end) return false;
    const auto is_read = [&] {
      return read_.size() >= sizeof word && address - read_at_ <= read_.size() - sizeof word;
    };
    if (!is_read()) {
      constexpr size_t kPage = 4096;
      read_at_ = address - address % kPage;
      read_.resize(kPage + sizeof word);
      const ssize_t size = pread(memory_, read_.data(), read_.size(), static_cast<off_t>(read_at_));
      read_.resize(static_cast<size_t>(std::max<ssize_t>(size, 0)));
      if (!is_read()) return false;
    }
    read_.copy(reinterpret_cast<char*>(&word), sizeof word, address - read_at_);
    return true;
  }

  bool SetInitialRegisters(Dwfl_Thread* thread) {
    constexpr int kInOrderOfDwarf[] = {REG_RAX, REG_RDX, REG_RCX, REG_RBX, REG_RSI, REG_RDI,
                                       REG_RBP, REG_RSP, REG_R8,  REG_R9,  REG_R10, REG_R11,
                                       REG_R12, REG_R13, REG_R14, REG_R15, REG_RIP};
    std::vector<Dwarf_Word> words;
    for (const int name : kInOrderOfDwarf)
      words.push_back(static_cast<Dwarf_Word>(thread_.registers[static_cast<size_t>(name)]));
    // If no module has the instruction, the program has called a wrong address or the world's code
    // for clocks. Neither can be unwound, so pop the return address and begin at the caller.
    Dwarf_Word& stack_pointer = words[7];
    if (dwfl_addrmodule(session_.get(), words.back()) == nullptr &&
        ReadWord(stack_pointer, words.back())) {
      stack_pointer += sizeof(Dwarf_Word);
      has_returned_ = true;
    }
    return dwfl_thread_state_registers(thread, 0, static_cast<unsigned>(words.size()),
                                       words.data());
  }

  bool AddUnwoundFrame(Dwfl_Frame* frame) {
    constexpr int kMostFrames = 100;
    Dwarf_Addr address = 0;
    bool is_exact = false;  // false: `address` is a return address, which is after the call
    if (!dwfl_frame_pc(frame, &address, &is_exact)) return false;
    const Dwarf_Addr instruction =
        address - (is_exact && !std::exchange(has_returned_, false) ? 0 : 1);
    Dwfl_Module* const module = dwfl_addrmodule(session_.get(), instruction);
    if (module == nullptr) return ++frames_ < kMostFrames;
    const std::string_view file = BaseNameOf(
        dwfl_module_info(module, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr));
    if (file != BaseNameOf(thread_.kernel) && file != BaseNameOf(thread_.preload)) {
      const auto [known, is_new] = known_.try_emplace({instruction, address});
      if (is_new) AddFrames(module, instruction, address, known->second);
      std::ranges::copy(known->second.frames, std::back_inserter(stack_.frames));
    }
    const bool is_main = !stack_.frames.empty() && stack_.frames.back().function == "main";
    if (!stack_.frames.empty() && stack_.frames.back().function == "__libc_start_main") {
      const bool exits = std::ranges::count(stack_.frames, "exit", &CallFrame::function) != 0;
      // Without symbols the walk misses `main` and goes on into libc's start-up. Drop those frames.
      while (!stack_.frames.empty() && IsSystemLibrary(BaseNameOf(stack_.frames.back().module)))
        stack_.frames.pop_back();
      stack_.has_left_main = exits && stack_.frames.empty();
      return false;
    }
    return !is_main && ++frames_ < kMostFrames;
  }

  static constexpr Dwfl_Callbacks kFiles = {.find_elf = &FindFileOfProcess,
                                            .find_debuginfo = &FindDebugInformation,
                                            .section_address = nullptr,
                                            .debuginfo_path = nullptr};

  const std::string code_;
  Session session_{dwfl_begin(&kFiles), &dwfl_end};
  bool is_attached_ = false;
  // The frames of each instruction and return address so far. To name one, libdw reads all symbols
  // of its file.
  std::map<std::pair<Dwarf_Addr, Dwarf_Addr>, CallStack> known_;
  // The members below belong to the stack that is being read.
  StuckThread thread_;
  int memory_ = -1;
  Dwarf_Addr read_at_ = 0;
  std::string read_;  // the bytes of `memory_` at `read_at_`
  CallStack stack_;
  int frames_ = 0;
  bool has_returned_ = false;
};

CallStack Unwind(const StuckThread& thread) {
  thread_local std::optional<Unwinder> t_last;
  if (!t_last || !t_last->Fits(thread.pid)) t_last.emplace(thread.pid);
  return t_last->Read(thread);
}

// Drops the frames of the language's libraries at both ends, unless the stack has no others. The
// thread's title names its call.
void TrimRuntimeFrames(std::vector<CallFrame>& frames) {
  if (std::ranges::all_of(frames, &IsRuntimeFrame)) return;
  while (IsRuntimeFrame(frames.back())) frames.pop_back();
  frames.erase(frames.begin(), std::ranges::find_if_not(frames, &IsRuntimeFrame));
}

}  // namespace

CallStack StackOf(const ProcessView& view) {
  return Unwind({{}, view.pid, view.program, view.kernel, view.preload, view.threads[0].values});
}

std::vector<std::string> LinesOf(const std::vector<StuckThread>& threads) {
  std::vector<std::string> lines;
  std::vector<std::string> advice;
  std::vector<std::string> above;
  for (const StuckThread& thread : threads) {
    lines.push_back(thread.title);
    CallStack stack = thread.pid == 0 ? CallStack() : Unwind(thread);
    if (!stack.advice.empty()) AddIfNew(std::exchange(stack.advice, {}), advice);
    TrimRuntimeFrames(stack.frames);
    std::vector<std::string> frames = LinesOf(stack);
    // A pool may have hundreds of threads that wait at one place.
    if (std::exchange(above, frames) == frames && frames.size() > 1) frames = {"as above"};
    for (const std::string& frame : frames) lines.push_back("  " + frame);
  }
  lines.insert(lines.end(), advice.begin(), advice.end());
  return lines;
}

CallStack StackOf(const WorldStop& stop, const StoppedThread& thread) {
  const auto view = stop.View(thread);
  CallStack stack = view ? StackOf(*view) : CallStack();
  stack.program = thread.program.size() < 15 || !view ? thread.program : stack.program;
  return stack;
}

CallStack StackOf(const std::vector<std::string>& frames) {
  static constexpr Dwfl_Callbacks kFiles = {.find_elf = &dwfl_build_id_find_elf,
                                            .find_debuginfo = &FindDebugInformation,
                                            .section_address = &dwfl_offline_section_address,
                                            .debuginfo_path = nullptr};
  const Session session(dwfl_begin(&kFiles), &dwfl_end);
  std::map<std::string, Dwfl_Module*> modules;
  CallStack stack;
  for (std::string_view frame : frames) {
    const auto offset = ParseNumber<uint64_t>(TakeTo(frame, " ").substr(2), 16);
    const std::string path(frame);
    if (!modules.contains(path)) {
      dwfl_report_begin_add(session.get());
      modules[path] = dwfl_report_offline(session.get(), path.c_str(), path.c_str(), -1);
      dwfl_report_end(session.get(), nullptr, nullptr);
    }
    if (!offset || modules[path] == nullptr) continue;
    Dwarf_Addr start = 0;
    dwfl_module_info(modules[path], nullptr, &start, nullptr, nullptr, nullptr, nullptr, nullptr);
    AddFrames(modules[path], start + *offset, 0, stack);
  }
  AddAdvice(stack);
  return stack;
}

}  // namespace debug
}  // namespace cmapsim
