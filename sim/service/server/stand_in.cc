#include "sim/service/server/stand_in.h"

#include <cstdio>
#include <cstring>
#include <fstream>
#include <string>
#include <utility>

#include "sim/plan/plan.h"
#include "sim/service/server/server.h"

namespace cmapsim::server {
namespace {

Transport TransportIn(const char* configuration) {
  std::ifstream file(configuration);
  for (std::string word; file >> word;) {
    if (word == "qb_ipc_type:" && file >> word && word == "socket") return Transport::kSocket;
  }
  return Transport::kShm;
}

}  // namespace

int RunStandIn(int argc, char** argv, const std::vector<Fault>& faults) {
  ServerOptions options;
  for (const Fault& fault : faults) options.faults.push_back({fault});
  for (int i = 1; i < argc; ++i) {
    if (std::strcmp(argv[i], "-v") == 0) {
      std::puts("Corosync Cluster Engine, version '3.1.7', served by cmapsim");
      return 0;
    }
    if (std::strcmp(argv[i], "-c") == 0 && i + 1 < argc) options.transport = TransportIn(argv[++i]);
  }
  const auto server = Server::Listen(std::move(options));
  if (!server) {
    std::fprintf(stderr, "corosync: %s\n", server.error().c_str());
    return 1;
  }
  (*server)->Run();
  return 0;
}

}  // namespace cmapsim::server
