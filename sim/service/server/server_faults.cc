#include "sim/service/server/server_faults.h"

namespace cmapsim::server {

ServerFaults::ServerFaults(const std::vector<ArmedFault>& faults, uint64_t seed,
                           PersistentCounters& state)
    : faults_(faults), seed_(seed), state_(state) {
  OnFaultsReplaced();
}

void ServerFaults::OnFaultsReplaced() {
  chances_.clear();
  while (chances_.size() < faults_.size()) OnFaultAdded();
}

// Like the virtual host (sim/injection/injector.cc), gives each fault a random sequence of its
// own.
void ServerFaults::OnFaultAdded() {
  const size_t index = chances_.size();
  Random& chance = chances_.emplace_back(seed_ ^ Random(index + 1).Next());
  const auto one_in = static_cast<uint64_t>(faults_[index].fault.one_in);
  for (int64_t i = 0; i < state_.chances[index]; ++i) static_cast<void>(chance.Below(one_in));
}

bool ServerFaults::IsDue(size_t index, int64_t occurrence) {
  const ArmedFault& armed = faults_[index];
  if (armed.fault.one_in == 0) return InjectsAt(armed.fault, occurrence - armed.counted_before);
  ++state_.chances[index];
  return chances_[index].Below(static_cast<uint64_t>(armed.fault.one_in)) == 0;
}

const Fault* ServerFaults::Inject(FaultKind kind, int64_t occurrence,
                                  const wire::Changes& changes) {
  for (size_t i = 0; i < faults_.size(); ++i) {
    if (faults_[i].fault.kind != kind || !IsDue(i, occurrence)) continue;
    if (changes && !changes(faults_[i].fault)) continue;
    ++state_.injections[i];
    if (told_) told_(i, occurrence);
    return &faults_[i].fault;
  }
  return nullptr;
}

}  // namespace cmapsim::server
