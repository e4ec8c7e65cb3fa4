// What the stand-in of SAP HANA knows of the system replication between its instances.
#pragma once

#include "sim/cluster/init/agents/agents.h"
#include "sim/cluster/init/cluster_state.h"

namespace cmapsim {
inline namespace init {

// One instance's view of the replication, for the length of one operation of the agent.
struct HanaInstance {
  // The score of a primary that has failed and asks for a takeover.
  static constexpr int kAsksForTakeover = -9000;

  Replication& all;
  int node;
  bool prefers_takeover;  // PREFER_SITE_TAKEOVER
  bool registers;         // AUTOMATED_REGISTER

  [[nodiscard]] bool is_primary() const { return all.primary == Only(node); }
  // Another instance has taken over, so this one must register as its secondary before it can run.
  [[nodiscard]] bool is_outdated() const { return Has(all.outdated, node); }

  [[nodiscard]] bool can_run() const { return registers || !is_outdated(); }

  // Makes an outdated instance a secondary, which needs a primary. Returns whether it did.
  bool Register() {
    if (!registers || !is_outdated() || all.primary == 0) return false;
    all.outdated &= ~Only(node);
    return true;
  }
  void Start() {
    Register();
    all.running |= Only(node);
  }
  void Stop() { all.running &= ~Only(node); }
  void Promote() {
    all.outdated |= all.primary & ~Only(node);
    all.primary = Only(node);
  }
  // Gives up the primary role after a failure, if a secondary can take over. Returns true if so.
  bool GiveUp() {
    NodeSet others = 0;
    for (int other = 0; other < TheNodes().count; ++other)
      others |= other != node && Has(all.running & ~all.outdated, other) && Reaches(other)
                    ? Only(other)
                    : 0;
    if (!is_primary() || !prefers_takeover || others == 0) return false;
    all.outdated |= all.primary;
    all.primary = 0;
    return true;
  }
};

}  // namespace init
}  // namespace cmapsim
