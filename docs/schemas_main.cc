// Writes the JSON Schemas of docs/schemas, or, with a folder, writes them there.
//
//   bazel run //docs:write_schemas
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string>
#include <utility>

#include "conformance/report/results/schemas.h"

int main(int argc, char** argv) {
  const char* workspace = std::getenv("BUILD_WORKSPACE_DIRECTORY");
  if (argc > 2 || (argc == 1 && workspace == nullptr)) {
    std::cerr << "usage: bazel run //docs:write_schemas [-- DIR]\n";
    return 2;
  }
  const std::string folder = argc == 2 ? argv[1] : std::string(workspace) + "/docs/schemas";
  const std::pair<const char*, std::string> schemas[] = {
      {"plan", cmapsim::PlanSchema()},
      {"expectations", cmapsim::ExpectationsSchema()},
      {"results", cmapsim::ResultsSchema()},
      {"programs", cmapsim::ProgramsSchema()},
  };
  for (const auto& [name, text] : schemas) {
    const std::string path = folder + "/" + name + ".schema.json";
    std::ofstream out(path, std::ios::trunc);
    out << text;
    if (!out.flush()) {
      std::cerr << "write_schemas: cannot write " << path << '\n';
      return 2;
    }
  }
  return 0;
}
