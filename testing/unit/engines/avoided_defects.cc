#include "testing/unit/engines/avoided_defects.h"

#include <poll.h>

#include <cstdint>
#include <utility>

#include "sim/injection/counted/world_client.h"
#include "sim/runtime/defects/library_defects.h"
#include "sim/runtime/defects/workarounds.h"
#include "sim/runtime/elf/loaded_file.h"
#include "sim/world/corosync/setup.h"
#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {
namespace {

// Elsewhere descriptor 0 can be libqb's own, if the test has closed its standard input.
bool IsConnectingInBody() {
  if (g_test_engine == nullptr) return false;
  const EngineScope harness;
  const UntimedCalls unnoticed;
  return RowOf(DefectId::kClosesStandardInput).IsOnStack();
}

void WaitUntilWritable(int fd) {
  if (g_test_engine == nullptr) return;
  const EngineScope harness;
  pollfd socket = {fd, POLLOUT, 0};
  poll(&socket, 1, -1);
}

bool& KeepsTurnInBody() {
  static thread_local bool t_outside_body = false;
  return g_test_engine == nullptr ? t_outside_body : g_test_engine->keeps_turn();
}

}  // namespace

void AvoidLibraryDefects() {
  static uint64_t loads = 0;
  if (const uint64_t now = LoadedFile::CountLoads(); std::exchange(loads, now) == now) return;
  if (const auto libcmap = LoadedFile::Named("libcmap.so")) CheckTypeInGetString(*libcmap);
  const auto libqb = LoadedFile::Named("libqb.so");
  if (!libqb) return;
  ProtectStandardInput(*libqb, &IsConnectingInBody);
  KeepTurnInUnsafeFunctions(*libqb, &KeepsTurnInBody);
  if (SetupFromEnvironment()) WaitWhileSocketIsFull(*libqb, &WaitUntilWritable);
}

}  // namespace unit
}  // namespace cmapsim
