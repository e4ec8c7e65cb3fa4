// Records the keys that a daemon has after a reload. When the run is over, it starts another daemon
// with the same file, and records its keys too. The judge compares the two.
//
//   keys.Expect();                         // a step has changed the file
//   keys.RecordReloaded(start);            // the daemon has logged a reload
//   keys.RecordRestarted();                // all nodes are off
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class ReloadedKeys {
 public:
  explicit ReloadedKeys(Node& node) : node_(node) {}

  void Expect() { is_expected_ = true; }
  // `start`: how the daemon was started. Ignores a reload without Expect, such as a command's.
  void RecordReloaded(const CorosyncStart& start);
  // Asks for a reload that must be refused, and records what it changes.
  void RecordBadReload();
  void NoteChild(pid_t pid);
  // Starts a daemon with the file of the last reload, records its keys, and powers the node off.
  void RecordRestarted();

  [[nodiscard]] bool has_reloaded() const { return reloads_ > 0; }
  [[nodiscard]] bool is_reading() const { return reader_ > 0; }

 private:
  void StartReader(bool has_restarted);

  Node& node_;
  bool is_expected_ = false;
  int64_t reloads_ = 0;
  pid_t reader_ = -1;
  // The file, and the daemon's start, at the last reload.
  std::string file_;
  CorosyncStart start_ = {};
};

}  // namespace init
}  // namespace cmapsim
