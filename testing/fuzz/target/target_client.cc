// A fuzz target that another compiler than cmapsim-cc has built. Its memory is not restored, so
// `run` must return for each input, and must leave nothing behind.
#include <cstdio>
#include <memory>

#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/findings/finding_text.h"
#include "testing/fuzz/process/library_memory.h"
#include "testing/fuzz/runner/client.h"
#include "testing/fuzz/services/library_calls.h"
#include "testing/fuzz/target/settling.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

class TargetClient final : public Client {
 public:
  void Prepare(const FuzzTarget& target) override { settling_.Prepare(target); }
  [[nodiscard]] size_t CountThreads() const override { return settling_.CountThreads(); }

  void BeginInput(RunningInput& /*input*/) override {
    earlier_trace_ = {};
    LibraryMemory::Get().BeginInput();
  }
  void SetUp(VirtualHost& host) override { Settling::SetHandlers(host); }
  void Run(RunningInput& input) override {
    input.CallRun();
    input.host().LeaveClient();
    CheckConnection(input);
    CheckForLeftoverResources(input);
    // Flush as the client, so that a write to a stream that was opened before `run` is refused in
    // this input, and not only when the stream's buffer is full.
    SetClient(Caller::kClient);
    std::fflush(nullptr);
    SetClient(Caller::kHarness);
    input.host().client_mappings().clear();  // mappings may outlive `run`, like heap blocks
  }
  [[nodiscard]] bool IsExpectedEnding(RunningInput& /*input*/, EndingKind ending) const override {
    return ending == EndingKind::kFinished;
  }
  void EndInput(RunningInput& /*input*/) override { LibraryMemory::Get().EndInput(); }

  void EndPlan(RunningInput& input) override { settling_.EndPlan(input); }
  [[noreturn]] void OnRealExit(RunningInput& input, int status) override {
    input.Fail(EndingText(EndingKind::kExit, std::to_string(status)));
  }
  void ReadTrace(std::string_view text) override { earlier_trace_.Read(text); }
  [[nodiscard]] std::string_view Advice(RunningInput& input, EndingKind ending) const override {
    return Settling::Advice(input, ending);
  }

 private:
  void CheckConnection(RunningInput& input);
  void CheckForLeftoverResources(RunningInput& input);

  Settling settling_{{}};
  DescriptorReader earlier_trace_;
  bool has_connected_ = false;  // some input has connected, or the note has been printed
};

void TargetClient::CheckConnection(RunningInput& input) {
  if (input.host().injector().count(LibcCall::connect) > 0) {
    has_connected_ = true;
    if (CountLibcmapCalls() == 0) {
      Refuse(
          "the client connected through a libcmap that is linked statically or loaded at run time; "
          "link the program with the shared libcmap (-lcmap)");
    }
  } else if (input.plan().faults.empty() && !std::exchange(has_connected_, true)) {
    Say("note: `run` returned without connecting to corosync, so the input's key changes and "
        "faults had no effect");
  }
}

void TargetClient::CheckForLeftoverResources(RunningInput& input) {
  VirtualHost& host = input.host();
  if (host.tasks().several()) {
    input.SuspendFaults(+1);
    const auto alone = [&host] { return !host.tasks().several(); };
    const Nanos until_ns = host.Now() + input.target().quiet_ns;
    host.time().Expect(until_ns);
    if (host.waits().Until(until_ns, alone, "the end of its threads") != WakeReason::kReady)
      input.Fail(
          "leak: `run` returned while a client thread was still running; stop and join the thread");
  }
  if (TheEvidence().skips_leaks) return;
  const std::string open =
      ListOpenDescriptors(host.descriptors(), earlier_trace_, input.trace().text());
  if (open.empty()) return;
  std::string finding = "leak: `run` returned without closing " + open;
  Frames origin;
  if (const auto leaked = HandlesOfInput().MostFrequentlyOpened(HandleKind::kConnection)) {
    finding += ". The connection was opened by " + std::string(leaked->opener.function);
    origin.Add(leaked->opener.instruction());
  }
  if (HasOpenMainContext()) {
    finding +=
        ". Each GMainContext has an eventfd, and GLib never frees the default context; create and "
        "free your own context";
  }
  input.Fail(finding, Stacks::kNone, {.frames = origin});
}

}  // namespace

std::unique_ptr<Client> MakeTargetClient() { return std::make_unique<TargetClient>(); }

}  // namespace fuzz
}  // namespace cmapsim
