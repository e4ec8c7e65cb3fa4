// Writes docs/schemas and docs/clusters/reference/cluster-plans.md. A given directory stands for
// docs.
//
//   bazel run //docs:write_schemas
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>
#include <utility>

#include "conformance/compare/schemas.h"
#include "tools/manual/cluster_plans.h"

int main(int argc, char** argv) {
  const char* workspace = std::getenv("BUILD_WORKSPACE_DIRECTORY");
  if (argc > 2 || (argc == 1 && workspace == nullptr)) {
    std::cerr << "usage: bazel run //docs:write_schemas [-- DIR]\n";
    return 2;
  }
  const std::string directory = argc == 2 ? argv[1] : std::string(workspace) + "/docs";
  const std::pair<const char*, std::string> schemas[] = {
      {"schemas/plan.schema.json", cmapsim::PlanSchema()},
      {"schemas/expectations.schema.json", cmapsim::ExpectationsSchema()},
      {"schemas/results.schema.json", cmapsim::ResultsSchema()},
      {"schemas/programs.schema.json", cmapsim::ProgramsSchema()},
      {"schemas/cluster.schema.json", cmapsim::ClusterSchema()},
      {"clusters/reference/cluster-plans.md", cmapsim::ClusterPlansPage()},
  };
  for (const auto& [name, text] : schemas) {
    const std::string path = directory + "/" + name;
    std::ofstream out(path, std::ios::trunc);
    out << text;
    if (!out.flush()) {
      std::cerr << "write_schemas: cannot write " << path << '\n';
      return 2;
    }
  }
  return 0;
}
