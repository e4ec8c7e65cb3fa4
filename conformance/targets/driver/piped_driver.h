// Runs a driver beside a real daemon, as a separate process behind two pipes.
//
//   PipedDriver driver("python3 driver.py");
//   auto hello = driver.Introduce();                   // name and version; the process ends
//   const CmapApi api = RemoteApi(driver, hello->lacks);
//
// The driver starts at the first call. Each case of a live worker forks, and so gets its own
// driver. The client's process is awake as long as the driver works, and sleeps when the driver
// sleeps. So the watch over the case (client_watch.h) sees what the driver does.
#pragma once

#include <sys/types.h>

#include <map>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/preload/driver/exchange.h"
#include "sim/preload/driver/hello.h"

namespace cmapsim {
inline namespace targets {

class PipedDriver : public Exchange {
 public:
  // A shell runs `command`.
  explicit PipedDriver(std::string command) : command_(std::move(command)) {}
  ~PipedDriver() override;
  PipedDriver(const PipedDriver&) = delete;
  PipedDriver& operator=(const PipedDriver&) = delete;

  [[nodiscard]] ErrorOr<Hello> Introduce();

  // Starts the process. Without this, the first call starts it.
  void StartAndReadHello();

  // Exchange.
  [[nodiscard]] std::string_view Ask(std::string_view line) override;
  [[nodiscard]] bool Busy() const override { return in_call_; }
  [[noreturn]] void Refuse(const std::string& why) override;
  [[nodiscard]] int Import(int fd) override;

 private:
  [[nodiscard]] ErrorOr<void> Start();
  // Reads the next line into line_. Returns false if the driver has ended.
  [[nodiscard]] bool ReadLine();
  void AwaitLine();
  [[noreturn]] void ExitLikeDriver();
  void Stop();

  const std::string command_;
  pid_t pid_ = -1;
  pid_t proc_id_ = 0;  // its directory in /proc
  int to_ = -1;
  int from_ = -1;
  std::string read_;  // bytes that were read but not yet used
  std::string line_;
  bool in_call_ = false;
  std::map<int, int> imported_;  // the driver's descriptors, and their numbers in this process
};

}  // namespace targets
}  // namespace cmapsim
