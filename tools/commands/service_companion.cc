#include "tools/commands/service_companion.h"

#include <unistd.h>

#include <optional>
#include <string_view>
#include <utility>

#include "sim/core/invariant.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr size_t kCompanionMessageSize = 512;

}  // namespace

ServiceCompanion::ServiceCompanion(server::PlannedServiceOptions options)
    : options_(std::move(options)), message_(file_.Map(kCompanionMessageSize)) {}

void ServiceCompanion::operator()(
    const std::function<void(const std::string& problem)>& ready) const {
  if (message_ == nullptr)
    return ready("cannot map shared memory for the service's error messages");
  static char* shared = nullptr;
  shared = message_;
  // The first message names the cause. It is stored before a client can notice the service's end.
  g_on_internal_error = [](const char* message) {
    if (*shared == '\0') std::string_view(message).copy(shared, kCompanionMessageSize - 1);
    _exit(2);
  };
  std::optional<server::PlannedService> service(std::in_place, options_);
  const auto begun = service->Start();
  ready(begun ? "" : begun.error());
  const bool has_crashed = begun && !service->Run();
  const bool has_refused = service->refusal().copy(message_, kCompanionMessageSize - 1) > 0;
  service.reset();  // removes its files
  CheckInvariant(!has_crashed || has_refused, "the simulated service crashed");
}

ErrorOr<void> ServiceCompanion::Check() const {
  if (message_ == nullptr || *message_ == '\0') return {};
  return Error(std::string(message_));
}

}  // namespace tools
}  // namespace cmapsim
