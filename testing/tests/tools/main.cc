// The client as a program. With an argument, only a fault leads to the defect, as a search needs.
#include <cstdio>

#include "client.h"

int main(int argc, char** /*argv*/) {
  if (argc == 1) return UseCmap([] {}) ? 0 : 1;
  if (ReadsKey()) return 0;
  UseCmap([] {});
  std::fputs("error: cannot read the key\n", stderr);
  return 1;
}
