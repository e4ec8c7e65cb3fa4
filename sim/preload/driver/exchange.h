// Exchanges lines with a driver. Each call of the implementation under test is a line and its
// answer.
//
//   std::string_view answer = exchange.Ask(R"({"call":"cmap_finalize","handle":7})");
//
// docs/guides/porting.md describes the lines. A driver is the plan's client in another language: it
// makes the calls of the plan and reports their results.
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace driver {

// The interface of a connection to a driver, over which lines of JSON go back and forth.
class Exchange {
 public:
  virtual ~Exchange() = default;
  // Sends a line to the driver and returns its next line, which is valid until the next call.
  [[nodiscard]] virtual std::string_view Ask(std::string_view line) = 0;
  // Whether the driver is inside a call that a signal handler has interrupted.
  [[nodiscard]] virtual bool Busy() const = 0;
  // Returns this process's descriptor for a descriptor of the driver.
  [[nodiscard]] virtual int Import(int fd) { return fd; }
  // Ends the case because the driver broke the protocol. `why` is the message.
  [[noreturn]] virtual void Refuse(const std::string& why) = 0;
};

}  // namespace driver
}  // namespace cmapsim
