// The client in unit tests. With an argument, more tests follow, which fail in different ways.
#include <cmapsim/test.h>
#include <corosync/cmap.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

#include "client.h"

namespace {

int g_shared = 0;

// What cmapsim does here must neither hide a defect nor cause a report.
void Passes(void* /*unused*/) {
  cmapsim_use_plan("cmapsim: 1\nschedule: {one_in: 3}\n");
  cmapsim_inject("host.pipe.errno, errno: EMFILE, optional: true", 0);
  cmapsim_after(
      CMAPSIM_HOUR, [](void*) { ++g_shared; }, nullptr);
  ++g_shared;
  CMAPSIM_CHECK(UseCmap([] {
    cmapsim_set_string("test.a", "a value that needs a block of memory");
    CMAPSIM_CHECK(cmapsim_get("test.a")[0] == 's');
  }));
  sleep(2 * 3600);
  CMAPSIM_CHECK(g_shared == 2);
  // libqb leaks memory here, which is not the client's fault.
  cmapsim_inject("host.mmap.errno, errno: ENOMEM", 4);
  cmap_handle_t handle = 0;
  CMAPSIM_CHECK(cmap_initialize(&handle) != CS_OK);
}

using Ending = void (*)();
Ending g_endings[] = {[] { CMAPSIM_CHECK(false); }, [] { std::abort(); }, [] { pause(); },
                      [] { _exit(1); }};

void Fails(void* ending) {
  UseCmap([] {});
  (*static_cast<Ending*>(ending))();
}

bool Run(void (*body)(void*), void* context) {
  const cmapsim_result* const result = cmapsim_run("test", body, context);
  std::puts(result->message);
  return result->passed != 0;
}

}  // namespace

int main(int argc, char** /*argv*/) {
  bool passed = Run(Passes, nullptr);  // before the fork
  for (Ending& ending : g_endings) passed = (argc == 1 || Run(Fails, &ending)) && passed;
  return passed ? 0 : 1;
}
