// Carries out one plan with the driver that runs in this process.
//
//   DriverCase a_case(plan, lacks, talks);       // in the guest of a world
//   a_case.NextLine();                           // for the driver: {"call":"cmap_initialize",...}
//   a_case.HandleDriverLine(R"({"enter":true})");            // from the driver
//
// The plan's client task has a stack of its own beside the driver's. Its calls of libcmap become
// lines to the driver (remote_api.h). Between the driver's "enter" and "leave" the process is
// client code. Everything else that the driver does is not counted, and no fault hits it.
// Both stacks are of one thread, so thread-local data is the same for both.
#pragma once

#include <ucontext.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/client/cmap_api.h"
#include "sim/plan/plan.h"
#include "sim/preload/driver/exchange.h"
#include "sim/preload/guest/guest_case.h"

namespace cmapsim {
inline namespace driver {

class DriverCase : public Exchange {
 public:
  // `talks`: write the lines of both sides to standard error.
  DriverCase(const Plan& plan, const std::vector<std::string>& lacks, bool talks);
  DriverCase(const DriverCase&) = delete;
  DriverCase& operator=(const DriverCase&) = delete;

  // The next line for the driver, valid until the next call. Does not return if the plan has ended.
  [[nodiscard]] std::string_view NextLine();
  void HandleDriverLine(std::string_view line);

  // Exchange.
  [[nodiscard]] std::string_view Ask(std::string_view line) override;
  [[nodiscard]] bool Busy() const override { return in_call_; }
  [[noreturn]] void Refuse(const std::string& why) override;

 private:
  // Gets the two halves of the address of a DriverCase, because makecontext passes ints.
  [[noreturn]] static void RunPlan(unsigned high, unsigned low);

  CmapApi api_;
  GuestCase case_;
  ucontext_t of_driver_ = {};
  ucontext_t of_plan_ = {};
  std::string line_;    // for the driver
  std::string answer_;  // from the driver; empty if there is none yet
  const bool talks_;
  bool in_call_ = false;  // between "enter" and "leave"
};

}  // namespace driver
}  // namespace cmapsim
