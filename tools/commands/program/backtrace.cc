#include "tools/commands/program/backtrace.h"

#include <cxxabi.h>
#include <elfutils/libdwfl.h>

#include <cstdint>
#include <cstdlib>
#include <map>
#include <memory>
#include <optional>
#include <string_view>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string_view FileName(std::string_view path) { return path.substr(path.rfind('/') + 1); }

// Demangles only C++ names, because a C name such as f would be read as a type.
std::string Demangled(const char* name) {
  if (!std::string_view(name).starts_with("_Z")) return name;
  int status = 0;
  const std::unique_ptr<char, decltype(&std::free)> text(
      abi::__cxa_demangle(name, nullptr, nullptr, &status), &std::free);
  return status == 0 && text ? text.get() : name;
}

// The files that frames are in. libdw reads them without their process.
class Modules {
 public:
  Modules() : dwfl_(dwfl_begin(&kCallbacks)) {}
  ~Modules() { dwfl_end(dwfl_); }
  Modules(const Modules&) = delete;
  Modules& operator=(const Modules&) = delete;

  // "changed at client.c:19", "changed", or nothing.
  [[nodiscard]] std::string Describe(const std::string& path, uint64_t offset) {
    Dwfl_Module* const module = ModuleOf(path);
    if (module == nullptr) return {};
    Dwarf_Addr start = 0;
    dwfl_module_info(module, nullptr, &start, nullptr, nullptr, nullptr, nullptr, nullptr);
    const Dwarf_Addr address = start + offset;
    std::string text;
    if (const char* const name = dwfl_module_addrname(module, address)) text = Demangled(name);
    Dwfl_Line* const line = dwfl_module_getsrc(module, address);
    int number = 0;
    const char* const file = line == nullptr
                                 ? nullptr
                                 : dwfl_lineinfo(line, nullptr, &number, nullptr, nullptr, nullptr);
    if (file == nullptr) return text;
    text += text.empty() ? "at " : " at ";
    return text + std::string(FileName(file)) + ":" + std::to_string(number);
  }

 private:
  Dwfl_Module* ModuleOf(const std::string& path) {
    const auto at = modules_.find(path);
    if (at != modules_.end()) return at->second;
    dwfl_report_begin_add(dwfl_);
    Dwfl_Module* const module = dwfl_report_offline(dwfl_, path.c_str(), path.c_str(), -1);
    dwfl_report_end(dwfl_, nullptr, nullptr);
    return modules_[path] = module;
  }

  static constexpr Dwfl_Callbacks kCallbacks = {
      .find_elf = &dwfl_build_id_find_elf,
      .find_debuginfo = &dwfl_standard_find_debuginfo,
      .section_address = &dwfl_offline_section_address,
      .debuginfo_path = nullptr,
  };

  Dwfl* dwfl_;
  std::map<std::string, Dwfl_Module*> modules_;
};

}  // namespace

std::vector<std::string> DescribeFrames(const std::vector<std::string>& frames) {
  std::vector<std::string> described;
  if (frames.empty()) return described;
  Modules modules;
  for (const std::string& frame : frames) {
    const size_t space = frame.find(' ');
    if (!frame.starts_with("0x") || space == frame.npos) continue;
    const std::string offset = frame.substr(2, space - 2);
    const auto number = ParseNumber<uint64_t>(offset, 16);
    if (!number) continue;
    const std::string path = frame.substr(space + 1);
    const std::string place = std::string(FileName(path)) + "+0x" + offset;
    const std::string what = modules.Describe(path, *number);
    described.push_back(what);
    described.back().append(what.empty() ? "" : " (").append(place).append(what.empty() ? "" : ")");
  }
  return described;
}

}  // namespace tools
}  // namespace cmapsim
