// Prints the stacks of a stuck program for a unit test or a fuzzer: see sim/stacks/stuck_threads.h.

#include <cstdio>
#include <string>

#include "conformance/debug/unwind.h"
#include "sim/stacks/stuck_threads.h"

int main(int argc, char** argv) {
  for (const std::string& line : cmapsim::LinesOf(cmapsim::StuckThreadsIn({argv + 1, argv + argc})))
    std::puts(line.c_str());
}
