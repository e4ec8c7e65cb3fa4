#include "sim/world/sandboxed/sandbox_host.h"

#include <seccomp.h>

#include <cstdlib>
#include <utility>

#include "sim/core/machine/runfiles.h"
#include "sim/core/real_machine.h"

namespace cmapsim {
inline namespace world {
namespace {

// A number if the name of the system call is not known.
std::string NameOfCall(int number) {
  const std::unique_ptr<char, decltype(&std::free)> name(
      seccomp_syscall_resolve_num_arch(SCMP_ARCH_X86_64, number), &std::free);
  return name == nullptr ? std::to_string(number) : name.get();
}

}  // namespace

ErrorOr<std::shared_ptr<SandboxHost>> SandboxHost::Make(int job, WorldFiles files) {
  auto host = std::make_shared<SandboxHost>();
  HostFacts& facts = host->facts_;
  facts.files = std::move(files);
  for (std::string* const file : {&facts.files.kernel, &facts.files.init, &facts.files.preload}) {
    auto found = FindPreload(*file);
    if (!found) return Error(found.error());
    *file = std::move(*found);
  }
  const auto directory = host->remover_.Start();
  if (!directory) return Error(directory.error());
  facts.directory = *directory;
  auto isolation = Isolation::Enter({.filters_calls = false});
  if (!isolation) return Error(isolation.error());
  host->isolation_ = std::move(*isolation);
  facts.has_namespaces = host->isolation_->namespaces() != NamespaceKind::kNone;
  facts.processor = CpuForJob(job);
  facts.name_of_call = &NameOfCall;
  return host;
}

ErrorOr<void> SandboxHost::Prepare(bool /*writes_files*/) {
  EmptyDirectory(facts_.directory);
  return {};
}

ErrorOr<RunResult> RunWorld(const WorldSpec& spec, const WorldScenario& scenario,
                            const World::Follower& follows) {
  WorldFiles files;
  if (const auto* const encoded =
          std::get_if<std::reference_wrapper<const EncodedScenario>>(&scenario)) {
    files.init = encoded->get().first_process;
  }
  const auto host = SandboxHost::Make(-1, std::move(files));
  if (!host) return Error(host.error());
  const auto world = World::Start(*host, spec, scenario);
  if (!world) return Error(world.error());
  return (*world)->Run(follows);
}

}  // namespace world
}  // namespace cmapsim
