#include "conformance/programs/runner/program_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdint>
#include <cstring>
#include <string_view>

#include "sim/core/files/elf_header.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/read_result.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Enough bytes for the headers of a program, or the first line of a script.
constexpr size_t kHead = 4096;
// The interpreter of a script may itself be a script (execve(2)).
constexpr int kMostScripts = 5;

// The first word after "#!".
std::string InterpreterOf(std::string_view head) {
  head = Trimmed(head.substr(2), " \t");
  return std::string(TakeTo(head, " \t\n"));
}

std::string MachineName(uint16_t machine) {
  switch (machine) {
    case EM_386:
      return "32-bit x86";
    case EM_AARCH64:
      return "AArch64";
    case EM_ARM:
      return "32-bit ARM";
    case EM_PPC64:
      return "PowerPC 64";
    case EM_RISCV:
      return "RISC-V";
    case EM_S390:
      return "S/390";
    default:
      return "machine number " + std::to_string(machine);
  }
}

bool IsStatic(std::string_view head, const Elf64_Ehdr& elf) {
  for (uint64_t i = 0; i < elf.e_phnum; ++i) {
    const uint64_t at = elf.e_phoff + i * sizeof(Elf64_Phdr);
    if (at + sizeof(Elf64_Phdr) > head.size()) return false;
    Elf64_Phdr part;
    std::memcpy(&part, head.data() + at, sizeof part);
    if (part.p_type == PT_INTERP) return false;
  }
  return true;
}

ErrorOr<bool> CheckElf(std::string_view head, const Elf64_Ehdr& elf) {
  if (elf.e_machine != EM_X86_64) {
    return Error("is built for " + MachineName(elf.e_machine) +
                 ", but cmapsim supports only x86-64; rebuild it for x86-64");
  }
  if (elf.e_type != ET_EXEC && elf.e_type != ET_DYN) {
    return Error("is an ELF file, but not an executable");
  }
  return !IsStatic(head, elf);
}

// Whether the program is set-user-ID or set-group-ID. Nothing can be preloaded into it (ld.so(8)).
bool IsSetuidOrSetgid(const std::string& path) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0) return false;
  return ((status.st_mode & S_ISUID) != 0 && status.st_uid != getuid()) ||
         ((status.st_mode & S_ISGID) != 0 && status.st_gid != getgid());
}

}  // namespace

ErrorOr<bool> TakesPreload(const std::string& path) {
  // The dynamic linker itself is static, but it still preloads libraries.
  if (BaseNameOf(path).starts_with("ld-linux")) return true;
  std::string file = path;
  for (int scripts = 0; scripts <= kMostScripts; ++scripts) {
    const std::string head = FirstBytesOf(file, kHead);
    const std::string whose = scripts == 0 ? "" : "needs " + file + ", which ";
    if (const auto elf = ElfHeaderIn(head)) {
      if (IsSetuidOrSetgid(file)) {
        return Error(whose +
                     "is set-user-ID or set-group-ID, which cmapsim does not support; run a copy "
                     "without these mode bits");
      }
      const auto takes = CheckElf(head, *elf);
      return takes ? takes : Error(whose + takes.error());
    }
    if (!head.starts_with("#!")) return true;  // execve(2) decides
    file = InterpreterOf(head);
    if (access(file.c_str(), X_OK) != 0) {
      return Error("is a script whose interpreter " + file +
                   " is missing; install it, or fix the #! line");
    }
  }
  return true;
}

ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end) {
  if (end.lost) {
    return Error("the sandbox-keeper process was killed, which also killed " + program +
                 "; run the command again");
  }
  if (end.execution_error == 0) return {};
  return Error("cannot start " + program + ": " + WhyNotExecuted(end.execution_error));
}

ErrorOr<std::string> FindExecutable(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    if (IsFile(name, X_OK)) return name;
    return Error(name + " is not an executable file");
  }
  if (auto path = FindInPath(name, ":/usr/sbin:/usr/local/sbin:/sbin")) return *path;
  return Error("cannot find the program " + name + " in PATH; give its path, or install it");
}

}  // namespace programs
}  // namespace cmapsim
