#include "sim/preload/driver/hello.h"

#include <nlohmann/json.hpp>

#include "sim/plan/client/cmap_api.h"

namespace cmapsim {
inline namespace driver {
namespace {

bool IsFunction(std::string_view name) {
#define CMAPSIM_X(function, needed) \
  if (name == #function) return true;
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  return false;
}

std::string TextField(const nlohmann::ordered_json& hello, const char* name) {
  const auto at = hello.find(name);
  if (at == hello.end()) return {};
  return at->is_string() ? at->get<std::string>() : at->dump();
}

}  // namespace

tl::expected<Hello, std::string> ReadHello(std::string_view line) {
  const auto fail = [&](const std::string& expected) {
    return tl::unexpected("the driver's first line is " + std::string(line.substr(0, 200)) +
                          "; expected " + expected);
  };
  const nlohmann::ordered_json said =
      nlohmann::ordered_json::parse(line, nullptr, /*allow_exceptions=*/false);
  if (!said.is_object() || !said.contains("hello") || !said["hello"].is_object()) {
    return fail(R"({"hello":{"protocol":1,"name":NAME,"reset":"fork"}})");
  }
  const nlohmann::ordered_json& fields = said["hello"];
  if (!fields.contains("protocol") || fields["protocol"] != kProtocol) {
    return fail("protocol " + std::to_string(kProtocol));
  }
  Hello hello;
  hello.name = TextField(fields, "name");
  if (hello.name.empty()) return fail("a name");
  hello.version = TextField(fields, "version");
  hello.language = TextField(fields, "language");
  const std::string reset = TextField(fields, "reset");
  if (reset != "fork" && reset != "process") return fail(R"("reset" to be "fork" or "process")");
  hello.forks = reset == "fork";
  if (!fields.contains("lacks")) return hello;
  if (!fields["lacks"].is_array()) return fail(R"("lacks" to be a list of functions)");
  for (const nlohmann::ordered_json& function : fields["lacks"]) {
    if (!function.is_string() || !IsFunction(function.get<std::string>())) {
      return fail("\"lacks\" to list only functions from cmap.h, not " + function.dump());
    }
    hello.lacks.push_back(function.get<std::string>());
  }
  return hello;
}

}  // namespace driver
}  // namespace cmapsim
