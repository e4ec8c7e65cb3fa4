#include "conformance/cluster/run/regressions/reference.h"

#include <string_view>
#include <utility>

#include "sim/core/files/read_file.h"
#include "sim/core/lists.h"
#include "sim/core/sha256.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Returns the build that the old results were made with. Nothing: its daemon or one of its own
// libraries is gone or has another hash now. A file that has changed is never run.
std::optional<Builds> BuildsOf(const RecordedTarget& old) {
  const auto is_intact = [](const std::string& path, const std::string& sha256) {
    const auto bytes = ReadFile(path);
    return bytes && Sha256Hex(*bytes) == sha256;
  };
  if (!is_intact(old.target.library, old.target.library_sha256)) return std::nullopt;
  BuildOptions options = {old.target.library};
  for (const std::string_view role : {"libknet", "libqb"}) {
    const FileIdentity* const file = old.identity.Find(role);
    if (file == nullptr || IsOfSystem(file->path)) continue;
    if (!is_intact(file->path, file->sha256)) return std::nullopt;
    AddListed(options.libraries, file->path.substr(0, file->path.rfind('/')), ":");
  }
  const auto builds = FindBuilds(options);
  return builds ? std::optional(*builds) : std::nullopt;
}

// If the tested build enforces encryption, the reference gets the same corosync.conf.
Builds WithEncryptionOf(const Builds& tested, Builds reference) {
  if (reference.first.encryption.empty()) reference.first.encryption = tested.first.encryption;
  return reference;
}

}  // namespace

ErrorOr<Builds> FindReference(const std::string& name, const Builds& tested) {
  return FindBuilds({.corosync = name, .real_time = tested.real_time}, "--reference")
      .map([&](Builds builds) { return WithEncryptionOf(tested, std::move(builds)); });
}

ErrorOr<std::optional<Reference>> ChooseReference(const std::string& name, const Builds& tested,
                                                  const RecordedTarget* old) {
  if (!name.empty()) {
    const auto named = FindReference(name, tested);
    if (!named) return Error(named.error());
    return Reference{*named, old != nullptr && named->sha256 == old->target.library_sha256, true};
  }
  if (const auto builds = old != nullptr ? BuildsOf(*old) : std::nullopt)
    return Reference{WithEncryptionOf(tested, *builds), true};
  const auto installed = FindReference(kMachinesCorosync, tested);
  if (!installed ||
      (installed->sha256 == tested.sha256 && tested.first.libraries.empty() && !tested.has_other))
    return std::nullopt;
  return Reference{*installed};
}

}  // namespace cluster
}  // namespace cmapsim
