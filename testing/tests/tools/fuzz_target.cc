// The client as a fuzz target.
#include <cmapsim/fuzz.h>

#include "client.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  static cmapsim_fuzz_target target;
  target.run = [] { UseCmap([] {}); };
  return cmapsim_fuzz(data, size, &target);
}
