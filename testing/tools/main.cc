// The client as a program, for `run`, `sweep` and `fuzz`.
#include "client.h"

int main() {
  return UseCmap([] {}) ? 0 : 1;
}
