// Runs the sections of this directory's programs on the virtual host, which must print the same as
// Linux or ask for a world.
#include "sim/host/machine/virtual_host.h"

#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "sim/host/calls/call_watch.h"
#include "sim/service/cmap/store.h"
#include "sim/world/kernel/tests/printing.h"
#include "sim/world/kernel/tests/sections.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr std::string_view kLacks = "needs a world: ";

std::string OutputOf(const std::function<void()>& program) {
  const int file = memfd_create("output", 0);
  const int status = StatusOf(Child([&] {
    dup2(file, STDOUT_FILENO);
    program();
    return std::fflush(stdout);
  }));
  std::string output(static_cast<size_t>(lseek(file, 0, SEEK_END)), '\0');
  EXPECT_EQ(pread(file, output.data(), output.size(), 0), std::ssize(output));
  close(file);
  return output + "status " + std::to_string(status);
}

void WriteOutput(std::string_view text) {
  const HarnessScope harness;
  if (write(STDOUT_FILENO, text.data(), text.size()) != std::ssize(text)) _exit(1);
}

[[noreturn]] void ExitForWorld(std::string_view lacking) {
  SetClient(Caller::kHarness);
  WriteOutput(std::string(kLacks).append(lacking) + "\n");
  _exit(0);
}

std::string OutputOnHost(const Section& section, const FuzzHooks& hooks) {
  return OutputOf([&] {
    constexpr size_t kTraceSize = size_t{4} << 20;
    SharedState shared = {};
    const auto text = std::make_unique<char[]>(kTraceSize);
    TraceWriter trace(&shared, text.get(), kTraceSize);
    VirtualHost host(trace, &shared, ClientCode::kFuzzTarget, hooks);
    g_is_on_virtual_host = true;
    if (!WatchThisThread(host.code())) ExitForWorld("Linux 5.11");
    const EndingKind ending = host.Run(Plan(), cmap::KeyTable({}, {}), TraceLevel::kHost, [&] {
      if (host.has_idle_machine()) host.descriptors().Inherit({});
      host.EnterClient();
      section.run();
      host.LeaveClient();
    });
    if (ending != EndingKind::kFinished) WriteOutput(trace.text());
  });
}

TEST(VirtualHost, RunsACaseExactlyOrAsksForAWorld) {
  for (const Section& section : AllSections()) {
    const std::string output =
        OutputOnHost(section, {.lacks = &ExitForWorld, .must_be_exact = true});
    if (section.needs == Needs::kHost || section.needs == Needs::kCase) {
      EXPECT_EQ(output, OutputOf(section.run)) << section.name;
    } else {
      EXPECT_NE(output.find(kLacks), output.npos) << section.name << ":\n" << output;
    }
  }
}

TEST(IdleMachine, AnswersAsLinuxDoes) {
  const FuzzHooks hooks = {.lacks = &ExitForWorld, .before_alarm = [] {}, .prints = &WriteOutput};
  for (const Section& section : AllSections()) {
    if (section.needs != Needs::kHost && section.needs != Needs::kIdleMachine) continue;
    EXPECT_EQ(OutputOnHost(section, hooks), OutputOf(section.run)) << section.name;
  }
}

}  // namespace
}  // namespace world
}  // namespace cmapsim
