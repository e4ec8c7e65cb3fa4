// Refuses the clients of corosync's other services, which cmapsim does not serve. A client sees the
// same error as without corosync, and `say` gets the name of the service, once.
//
//   OtherServices others([](const std::string& service) { ... });
//   others.Listen();                     // in a network namespace of its own
//   for (int fd : others.fds()) ...      // readable if a client connects
//   others.Refuse(fd);
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cmapsim::server {

class OtherServices {
 public:
  using Say = std::function<void(const std::string& service)>;

  explicit OtherServices(Say say) : say_(std::move(say)) {}
  ~OtherServices();
  OtherServices(const OtherServices&) = delete;
  OtherServices& operator=(const OtherServices&) = delete;

  void Listen();
  [[nodiscard]] std::vector<int> fds() const;
  void Refuse(int listener);

 private:
  struct Service {
    std::string name;
    bool said = false;
  };
  Say say_;
  std::map<int, Service> listeners_;
  std::deque<int> refused_;  // open for a while, so that clients can read the answer
};

}  // namespace cmapsim::server
