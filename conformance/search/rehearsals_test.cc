#include "conformance/search/rehearsals.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/targets/interruption.h"

namespace cmapsim {
inline namespace search {
namespace {

class FinishingTarget : public Target {
 public:
  [[nodiscard]] const TargetInfo& info() const override { return info_; }
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan&, TraceLevel) override {
    return "0 = finished\n";
  }

 private:
  TargetInfo info_;
};

bool RehearsesAgainAfter(std::string_view error) {
  bool is_first = true;
  Rehearsals rehearsals([&]() -> ErrorOr<std::unique_ptr<Target>> {
    if (std::exchange(is_first, false)) return Error(std::string(error));
    return std::make_unique<FinishingTarget>();
  });
  EXPECT_FALSE(rehearsals.Run(Plan()).has_value());
  return rehearsals.Run(Plan()).has_value();
}

TEST(Rehearsals, StopAfterAnError) { EXPECT_FALSE(RehearsesAgainAfter("worn out")); }

// Otherwise the plan of a finding would be generated again without its faults.
TEST(Rehearsals, GoOnAfterAnInterruption) { EXPECT_TRUE(RehearsesAgainAfter(kInterrupted)); }

}  // namespace
}  // namespace search
}  // namespace cmapsim
