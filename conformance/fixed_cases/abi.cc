#include "conformance/fixed_cases/abi.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "conformance/spec/clause_ids.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

constexpr std::string_view kSoname = "libcmap.so.4";
// The symbol version of every release since 2.0.
constexpr std::string_view kVersion = "COROSYNC_CMAP_1.0";

WrittenCase AbiCase(const char* id) { return {.clause = id, .property = "abi"}; }

WrittenCase CheckSoname(const DynamicSymbols& symbols) {
  const WrittenCase one = AbiCase(id::undocumented_abi_soname);
  if (symbols.soname == kSoname) return one.Saw(symbols.soname);
  if (symbols.soname.empty()) {
    // A library that is preloaded before the genuine one needs no soname.
    return one.Saw("no soname",
                   "the file has no soname, so programs find it only if it is named libcmap.so.4");
  }
  return one.SawUnlikeCorosync(symbols.soname,
                               "expected the soname libcmap.so.4, got " + symbols.soname +
                                   ": programs linked against corosync's libcmap will not find the "
                                   "library; link it with -Wl,-soname,libcmap.so.4");
}

WrittenCase CheckSymbolVersions(const DynamicSymbols& symbols) {
  const WrittenCase one = AbiCase(id::undocumented_abi_symbol_versions);
  const std::string expected = "expected the symbol version " + std::string(kVersion) + ", ";
  if (symbols.versions.empty()) {
    WrittenCase none =
        one.Saw("no symbol versions",
                expected +
                    "got none: programs linked against corosync's libcmap will start, but the "
                    "dynamic linker warns \"no version information available\"");
    none.tolerated =
        "Programs still work. To remove the warning, use a version script (ld --version-script).";
    return none;
  }
  if (std::find(symbols.versions.begin(), symbols.versions.end(), kVersion) ==
      symbols.versions.end()) {
    return one.SawUnlikeCorosync("without " + std::string(kVersion),
                                 expected + "got " + symbols.versions.front() +
                                     ": programs linked against corosync's libcmap will not start");
  }
  for (size_t i = 0; i < symbols.exports.size(); ++i) {
    const std::string& version = symbols.versions_of_exports[i];
    // Before 3.1.9 only cmap_initialize has a version. A symbol without a version fits every
    // program.
    if (!symbols.exports[i].starts_with("cmap_") || version.empty() || version == kVersion) {
      continue;
    }
    std::string detail = expected + "got ";
    detail += symbols.exports[i] + "@" + version;
    detail += ": programs linked against corosync's libcmap will not find this symbol";
    return one.SawUnlikeCorosync(symbols.exports[i] + " has another version", detail);
  }
  return one.Saw(std::string(kVersion));
}

// Also a library that does not claim to be like corosync's must not lose a function unnoticed.
WrittenCase CheckFunctions(const std::vector<std::string>& missing,
                           const std::vector<std::string>& known) {
  const WrittenCase one = AbiCase(id::undocumented_abi_functions);
  if (missing.empty()) return one.Saw("all functions");
  std::vector<std::string> lost = missing;
  std::erase_if(lost, [&](const std::string& name) { return std::ranges::count(known, name) > 0; });
  const std::vector<std::string>& named = lost.empty() ? missing : lost;
  WrittenCase seen = one.Saw(
      // Use a distinct outcome for unlisted functions. Otherwise an expectation that accepts "1
      // missing" would excuse any function.
      std::to_string(named.size()) + (lost.empty() ? " missing" : " missing and not listed"),
      fmt::format("expected every function of corosync/cmap.h, but {} {} missing: a program that "
                  "uses a missing function fails at startup or when it calls the function",
                  fmt::join(named, ", "), named.size() == 1 ? "is" : "are"),
      {}, lost.empty() ? Conformity::kConforms : Conformity::kDeparts);
  if (lost.empty())
    seen.tolerated = "The expectations file lists the missing functions under `lacks`.";
  return seen;
}

}  // namespace

std::vector<WrittenCase> CompareAbi(const DynamicSymbols& symbols,
                                    const std::vector<std::string>& missing_functions,
                                    const std::vector<std::string>& known) {
  return {CheckSoname(symbols), CheckSymbolVersions(symbols),
          CheckFunctions(missing_functions, known)};
}

std::vector<WrittenCase> CheckAbi(const TargetInfo& target, const std::vector<std::string>& known) {
  std::string why = "with --driver, there is no library file to inspect";
  if (!target.is_driver) {
    const auto symbols = ReadDynamicSymbols(target.library);
    if (symbols) return CompareAbi(*symbols, target.lacking_functions, known);
    why = target.library + ": " + symbols.error();
  }
  return {AbiCase(id::undocumented_abi_soname).Skipped(why),
          AbiCase(id::undocumented_abi_symbol_versions).Skipped(why),
          AbiCase(id::undocumented_abi_functions).Skipped(why)};
}

}  // namespace fixed_cases
}  // namespace cmapsim
