/* program CLIENT [quietly]: runs a client as a program. For `run`, any other exit status than 0 is
 * a finding, so `quietly` exits with 0 even if the client has given up. */
#include "clients.h"

int main(int argc, char** argv) {
  const int status = client_named(argc > 1 ? argv[1] : "")->run();
  return argc > 2 ? 0 : status;
}
