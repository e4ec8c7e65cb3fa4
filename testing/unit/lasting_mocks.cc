#include "testing/unit/lasting_mocks.h"

#include <cstdio>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/runtime/elf/file_symbols.h"
#include "testing/unit/body.h"
#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {
namespace {

// GoogleMock offers no list of its mocks, so cmapsim reads its private registry. These types mirror
// the layout that GoogleMock has from 1.10 on, with libstdc++.
using Expectation = std::shared_ptr<void>;
struct MockedFunction {  // UntypedFunctionMockerBase
  const void* table;
  const void* mock;
  const char* name;
  std::vector<const void*> defaults;
  std::vector<Expectation> expectations;
};
struct MockState {  // MockObjectState
  const char* file;
  int line;
  std::string suite;
  std::string test;
  bool may_leak;
  std::set<MockedFunction*> functions;
};
using Mocks = std::map<void*, MockState>;

bool (*g_verify)(void* mock) = nullptr;
const Mocks* g_mocks = nullptr;

void ForEachFunction(const auto& visit) {
  for (const auto& [mock, state] : *g_mocks) {
    for (MockedFunction* const function : state.functions) {
      if (!state.may_leak && function->mock == mock) visit(mock, function->expectations);
    }
  }
}

}  // namespace

void FindMocks(bool (*verify)(void* mock)) {
  if (std::exchange(g_verify, verify) != nullptr) return;
  const FileSymbols file(LoadedFile::Containing(Address(verify)).value_or(LoadedFile::Program()));
  const auto mocks = file.Variable("_ZN7testing12_GLOBAL__N_122g_mock_object_registryE");
  if (mocks.size() == sizeof(Mocks) &&
      !file.Variable("_ZN7testing19FLAGS_gmock_verboseB5cxx11").empty()) {
    g_mocks = reinterpret_cast<const Mocks*>(mocks.data());
    return;
  }
  std::fputs(
      "cmapsim: note: GoogleMock is stripped or was not built with libstdc++, so a mock is "
      "verified only if the test body destroys it\n",
      stderr);
}

void CallWithMocks(void (*body)(void* context), void* context) {
  if (g_mocks == nullptr || !Body::Current()->forked()) return body(context);
  CallerInBody() = Caller::kHarness;
  // Never free these, because destructors would run test code. The process ends after the body.
  static auto& inherited = *new std::set<std::weak_ptr<void>, std::owner_less<>>;
  static auto& kept = *new std::vector<Expectation>;
  static auto& expecting = *new std::vector<void*>;
  ForEachFunction(
      [](void* /*mock*/, const auto& all) { inherited.insert(all.begin(), all.end()); });
  CallerInBody() = Caller::kClient;
  body(context);
  if (Body::Current()->has_reports()) return;
  CallerInBody() = Caller::kHarness;
  ForEachFunction([](void* mock, std::vector<Expectation>& all) {
    kept.insert(kept.end(), all.begin(), all.end());
    // Expectations from before the body are left out, because the test program verifies them.
    std::erase_if(all, [](const Expectation& one) { return inherited.contains(one); });
    if (!all.empty()) expecting.push_back(mock);
  });
  CallerInBody() = Caller::kClient;
  for (void* const mock : expecting) g_verify(mock);
}

}  // namespace unit
}  // namespace cmapsim
