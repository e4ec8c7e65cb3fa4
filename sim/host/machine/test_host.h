// A virtual host for unit tests: without a worker process, and without a library that is tested.
//
//   TestHost& host = TestHost::Get();
//   EXPECT_EQ(host.Run([&] { host->Sleep(kSecond); }), EndingKind::kFinished);
//   host.trace()     // "0 | switch from=0 to=1\n... = finished\n"
//
// A process has only one, because it has one virtual host. Each run starts from a clean state. A
// run that ends badly leaves its frames by longjmp, so objects that own memory must stand outside
// of the client.
#pragma once

#include <functional>
#include <memory>
#include <string_view>

#include "sim/host/machine/virtual_host.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"

namespace cmapsim {
inline namespace host {

class TestHost {
 public:
  static TestHost& Get() {
    static TestHost host;
    return host;
  }
  TestHost(const TestHost&) = delete;
  TestHost& operator=(const TestHost&) = delete;

  VirtualHost* operator->() { return &host_; }
  VirtualHost& operator*() { return host_; }

  EndingKind Run(const std::function<void()>& client) { return Run(Plan(), client); }
  EndingKind Run(const Plan& plan, const std::function<void()>& client) {
    return host_.Run(plan, keys_, TraceLevel::kHost, client);
  }
  // Runs `code` as client code, so that its calls of the C library go to the virtual host.
  void RunAsClient(const std::function<void()>& code, const Plan& plan = {}) {
    Run(plan, [&] {
      host_.EnterClient();
      code();
      host_.LeaveClient();
    });
  }

  // The lines of the run so far, or of the last one.
  [[nodiscard]] std::string_view trace() const {
    return {text_.get(), shared_.trace_size.load(std::memory_order_relaxed)};
  }
  // The words of a run's last line behind its "=".
  [[nodiscard]] std::string_view ending() const {
    std::string_view text = trace();
    text.remove_suffix(text.ends_with('\n') ? 1 : 0);
    return text.substr(text.rfind('=') + 2);
  }

 private:
  static constexpr size_t kTextSize = size_t{4} << 20;

  TestHost()
      : text_(std::make_unique<char[]>(kTextSize)),
        trace_(&shared_, text_.get(), kTextSize),
        host_(trace_, &shared_) {}

  SharedState shared_ = {};
  std::unique_ptr<char[]> text_;
  TraceWriter trace_;
  cmap::KeyTable keys_{{}, {}};
  VirtualHost host_;
};

}  // namespace host
}  // namespace cmapsim
