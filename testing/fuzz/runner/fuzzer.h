// Runs a client on the virtual host, once for each input of a fuzzer (cmapsim/fuzz.h).
//
//   Fuzzer& fuzzer = Fuzzer::Get(&MakeTargetClient);
//   fuzzer.SetTarget(target);
//   fuzzer.Run(bytes);     // returns only without a finding
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/inputs/input.h"
#include "testing/fuzz/runner/client.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {

class Fuzzer {
 public:
  // The first call in a process makes the fuzzer and its client.
  [[nodiscard]] static Fuzzer& Get(std::unique_ptr<Client> (*make_client)());
  // Null before that.
  [[nodiscard]] static Fuzzer* Current() { return current_; }

  // Does nothing if that is the target already.
  void SetTarget(const cmapsim_fuzz_target& given, InputFormat format);
  void SetTarget(FuzzTarget target);
  // Null without a target.
  [[nodiscard]] const InputDecoder* decoder() const { return decoder_ ? &*decoder_ : nullptr; }
  void Run(std::span<const uint8_t> bytes);
  // Calls the LLVMFuzzerTestOneInput of a target of cmapsim-cc. Its code around cmapsim_fuzz is
  // watched too, and shares the idle machine's files with `run`.
  int CallTarget(int (*target)(const uint8_t*, size_t), std::span<const uint8_t> bytes);

  // The text of a key's value, which is valid until the next input. Null: there is no such key.
  [[nodiscard]] const char* ValueOf(std::string_view key);

 private:
  explicit Fuzzer(std::unique_ptr<Client> client);
  [[nodiscard]] FuzzHooks Hooks() const;
  [[nodiscard]] std::string TextOfEnding(EndingKind ending);
  void EndPlanWhenQuiet();
  void FailUnlessExpected(EndingKind ending);

  static inline constinit Fuzzer* current_ = nullptr;

  const std::unique_ptr<Client> client_;
  SharedState shared_ = {};
  TraceWriter trace_;
  VirtualHost host_;
  RunningInput input_;

  std::vector<std::string> given_keys_;
  cmapsim_fuzz_target given_;
  FuzzTarget target_;
  std::optional<InputDecoder> decoder_;
  std::set<std::string> answers_;
};

}  // namespace fuzz
}  // namespace cmapsim
