#include "conformance/debug/core_file.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/procfs.h>
#include <sys/user.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace debug {

namespace {

constexpr uint64_t kPageSize = 4096;

struct Mapping {
  uint64_t begin = 0;
  uint64_t end = 0;
  uint64_t offset = 0;
  uint32_t flags = 0;  // as in a program header
  bool is_shared = false;
  std::string path = {};
  bool is_changed = false;  // it has pages that no file has
  bool is_left_out = false;
};

struct Segment {
  Elf64_Phdr header;
  std::string bytes = {};  // the rest is zeros
};

template <typename T>
std::string_view BytesOf(const T& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

std::vector<Mapping> MappingsOf(const ProcessView& view) {
  const std::string text = ReadWhole(ProcOf(view.pid) + "/smaps").value_or("");
  const auto hex = [](std::string_view word) {
    return ParseNumber<uint64_t>(word, 16).value_or(0);
  };
  std::vector<Mapping> mappings;
  for (std::string_view lines = text; !lines.empty();) {
    std::string_view line = TakeTo(lines, "\n");
    std::string_view first = TakeTo(line, " ");
    if (first == "VmFlags:") mappings.back().is_left_out = line.find(" dd") != line.npos;
    if (first == "Anonymous:" || first == "Swap:")
      mappings.back().is_changed = mappings.back().is_changed || !line.ends_with(" 0 kB");
    if (first.ends_with(':')) continue;
    Mapping& mapping = mappings.emplace_back();
    mapping.begin = hex(TakeTo(first, "-"));
    mapping.end = hex(first);
    const std::string_view rights = TakeTo(line, " ");
    mapping.flags = (rights[0] == 'r' ? PF_R : 0) | (rights[1] == 'w' ? PF_W : 0) |
                    (rights[2] == 'x' ? PF_X : 0);
    mapping.is_shared = rights[3] == 's';
    mapping.offset = hex(TakeTo(line, " "));
    mapping.path = line.substr(std::min(line.find('/'), line.size()));
  }
  std::erase_if(mappings, [](const Mapping& one) { return one.is_left_out || one.flags == 0; });
  return mappings;
}

class CoreWriter {
 public:
  explicit CoreWriter(const ProcessView& view) : view_(view) {}
  ~CoreWriter() {
    close(memory_);
    close(pages_);
  }
  CoreWriter(const CoreWriter&) = delete;
  CoreWriter& operator=(const CoreWriter&) = delete;

  ErrorOr<std::string> Write(int signal) {
    if (memory_ < 0 || mappings_.empty()) return Error("cannot read the memory of the process");
    segments_.push_back({{PT_NOTE, 0, 0, 0, 0, 0, 0, 4}, MakeAllNotes(signal)});
    for (const Mapping& mapping : mappings_) AddMapping(mapping);
    PatchPreloadPathInLinkMap();
    if (segments_.size() >= PN_XNUM) return Error("the process has too many memory mappings");
    Elf64_Ehdr header = {
        .e_ident = {ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
        .e_type = ET_CORE,
        .e_machine = EM_X86_64,
        .e_version = EV_CURRENT,
        .e_entry = 0,
        .e_phoff = sizeof header,
        .e_shoff = 0,
        .e_flags = 0,
        .e_ehsize = sizeof header,
        .e_phentsize = sizeof(Elf64_Phdr),
        .e_phnum = static_cast<Elf64_Half>(segments_.size()),
        .e_shentsize = 0,
        .e_shnum = 0,
        .e_shstrndx = 0};
    std::string file(BytesOf(header));
    uint64_t offset = file.size() + segments_.size() * sizeof(Elf64_Phdr);
    for (Segment& segment : segments_) {
      segment.header.p_offset = offset;
      offset += segment.header.p_filesz = segment.bytes.size();
      file += BytesOf(segment.header);
    }
    for (Segment& segment : segments_) file += std::exchange(segment.bytes, {});
    return file;
  }

 private:
  [[nodiscard]] int Open(const char* name) const {
    return open((ProcOf(view_.pid) + name).c_str(), O_RDONLY | O_CLOEXEC);
  }

  [[nodiscard]] std::string Read(uint64_t address, size_t size) const {
    std::string bytes(size, '\0');
    static_cast<void>(!pread(memory_, bytes.data(), size, static_cast<off_t>(address)));
    return bytes;
  }

  static std::string MakeElfNote(uint32_t type, std::string_view content) {
    std::string note(BytesOf(Elf64_Nhdr{5, static_cast<Elf64_Word>(content.size()), type}));
    note.append("CORE\0\0\0", 8).append(content);
    return note.append((4 - note.size() % 4) % 4, '\0');
  }

  static std::string MakeThreadNote(const ProcessView::Registers& thread, int signal) {
    using Saved = user_regs_struct;
    constexpr unsigned long long Saved::*kInOrderOfContext[] = {
        &Saved::r8,  &Saved::r9,  &Saved::r10, &Saved::r11, &Saved::r12, &Saved::r13,
        &Saved::r14, &Saved::r15, &Saved::rdi, &Saved::rsi, &Saved::rbp, &Saved::rbx,
        &Saved::rdx, &Saved::rax, &Saved::rcx, &Saved::rsp, &Saved::rip};
    Saved registers = {};
    for (size_t i = 0; i < thread.values.size(); ++i)
      registers.*kInOrderOfContext[i] = static_cast<unsigned long long>(thread.values[i]);
    registers.cs = 0x33;  // 64-bit code
    registers.fs_base = thread.own_data;
    elf_prstatus status = {};
    status.pr_info.si_signo = signal;
    status.pr_cursig = static_cast<short>(signal);
    status.pr_pid = thread.number;
    std::memcpy(&status.pr_reg, &registers, sizeof registers);
    return MakeElfNote(NT_PRSTATUS, BytesOf(status));
  }

  [[nodiscard]] std::string MakeAllNotes(int signal) const {
    elf_prpsinfo process = {};
    process.pr_pid = std::ranges::min(view_.threads, {}, &ProcessView::Registers::number).number;
    view_.program.copy(process.pr_fname, sizeof process.pr_fname - 1, view_.program.rfind('/') + 1);
    std::string words = ReadWhole(ProcOf(view_.pid) + "/cmdline").value_or("");
    std::ranges::replace(words, '\0', ' ');
    words.copy(process.pr_psargs, sizeof process.pr_psargs - 1);
    std::string notes = MakeElfNote(NT_PRPSINFO, BytesOf(process));
    for (const ProcessView::Registers& thread : view_.threads)
      notes += MakeThreadNote(thread, signal);
    std::string ranges;
    std::string paths;
    for (const Mapping& mapping : mappings_) {
      if (mapping.path.empty() || mapping.is_shared || !IsFile(mapping.path)) continue;
      ranges += BytesOf(std::array{mapping.begin, mapping.end, mapping.offset / kPageSize});
      paths += mapping.path + '\0';
    }
    const std::array<uint64_t, 2> head = {ranges.size() / (3 * sizeof(uint64_t)), kPageSize};
    return notes + MakeElfNote(NT_AUXV, ReadWhole(ProcOf(view_.pid) + "/auxv").value_or("")) +
           MakeElfNote(NT_FILE, std::string(BytesOf(head)) + ranges + paths);
  }

  // Reading a page that was never used takes as long as any other, and programs reserve gigabytes.
  [[nodiscard]] std::vector<uint64_t> PagesInUse(const Mapping& mapping) const {
    constexpr uint64_t kAtOnce = 1 << 16;
    std::vector<uint64_t> addresses;
    for (uint64_t at = mapping.begin; at < mapping.end;) {
      std::vector<uint64_t> facts(std::min(kAtOnce, (mapping.end - at) / kPageSize), ~uint64_t{0});
      if (mapping.path.empty()) {
        static_cast<void>(!pread(pages_, facts.data(), facts.size() * sizeof facts[0],
                                 static_cast<off_t>(at / kPageSize * sizeof facts[0])));
      }
      for (const uint64_t page : facts) {
        if (page >> 62 != 0) addresses.push_back(at);  // the page is present or swapped
        at += kPageSize;
      }
    }
    return addresses;
  }

  void BeginSegment(uint64_t begin, uint64_t end, uint32_t flags) {
    segments_.push_back({{PT_LOAD, flags, 0, begin, 0, 0, end - begin, 1}});
  }

  void AddMapping(const Mapping& mapping) {
    constexpr uint64_t kLongestGap = 16 * kPageSize;
    const bool maps_file = !mapping.path.empty() && !mapping.is_shared;
    if (maps_file) {
      // Omit unchanged pages, because gdb reads them from the mapped file. Only the first page is
      // written, since gdb identifies the file by it.
      if (!mapping.is_changed && mapping.offset != 0) return;
      const uint64_t size = mapping.is_changed ? mapping.end - mapping.begin : kPageSize;
      BeginSegment(mapping.begin, mapping.begin + size, mapping.flags);
      segments_.back().bytes = Read(mapping.begin, size);
      return;
    }
    BeginSegment(mapping.begin, mapping.end, mapping.flags);
    if (!mapping.is_changed && !mapping.is_shared) return;
    for (const uint64_t address : PagesInUse(mapping)) {
      const std::string page = Read(address, kPageSize);
      if (page.find_first_not_of('\0') == page.npos) continue;
      Segment& last = segments_.back();
      if (address - last.header.p_vaddr - last.bytes.size() > kLongestGap) {
        last.header.p_memsz = address - last.header.p_vaddr;
        BeginSegment(address, mapping.end, mapping.flags);
      }
      Segment& segment = segments_.back();
      segment.bytes.resize(address - segment.header.p_vaddr);
      segment.bytes += page;
    }
  }

  // The dynamic linker names cmapsim's library /proc/self/fd/N, which gdb cannot open to unwind its
  // frames. So this puts the real path into the linker's list, where each entry begins with the
  // library's address and a pointer to its name.
  void PatchPreloadPathInLinkMap() {
    constexpr uint64_t kUnusedAddress = 0x7e7f00000000;
    constexpr std::string_view kByDescriptor = "/proc/self/fd/";
    const auto preload = std::ranges::find_if(mappings_, [&](const Mapping& mapping) {
      return mapping.path.ends_with(view_.preload.substr(view_.preload.rfind('/')));
    });
    if (preload == mappings_.end()) return;
    for (Segment& segment : segments_) {
      std::string& bytes = segment.bytes;
      for (size_t at = 0; (at = bytes.find(BytesOf(preload->begin), at)) != bytes.npos;) {
        at += sizeof(uint64_t);
        uint64_t name = 0;
        bytes.copy(reinterpret_cast<char*>(&name), sizeof name, at);
        if (Read(name, kByDescriptor.size()) == kByDescriptor)
          bytes.replace(at, sizeof name, BytesOf(kUnusedAddress));
      }
    }
    BeginSegment(kUnusedAddress, kUnusedAddress + kPageSize, PF_R);
    (segments_.back().bytes = preload->path).resize(kPageSize);
  }

  const ProcessView& view_;
  const int memory_ = Open("/mem");
  const int pages_ = Open("/pagemap");
  const std::vector<Mapping> mappings_ = MappingsOf(view_);
  std::vector<Segment> segments_;
};

}  // namespace

ErrorOr<std::string> CoreOf(const ProcessView& view, int signal) {
  return CoreWriter(view).Write(signal);
}

}  // namespace debug
}  // namespace cmapsim
