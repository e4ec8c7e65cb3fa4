#include "conformance/properties/properties.h"

#include <algorithm>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {

Clauses CallbackClauses(Clauses more) {
  Clauses clauses = {id::cmap_dispatch_dispatches,
                     id::cmap_track_add_notify_fn,
                     id::cmap_track_add_user_data,
                     id::cmap_track_add_callback_cmap_handle,
                     id::cmap_track_add_callback_cmap_track_handle,
                     id::cmap_track_add_callback_event,
                     id::cmap_track_add_callback_key_name,
                     id::cmap_track_add_callback_new_value,
                     id::cmap_track_add_callback_old_value};
  clauses.insert(clauses.end(), more.begin(), more.end());
  return clauses;
}

std::vector<Step> RequestsOfEachKind(int32_t connection) {
  constexpr char kKey[] = "other.request";
  constexpr int32_t kSlot = 900;  // no property uses this slot
  return {Set(kKey, Small(1), connection), OnKey(Op::kInc, kKey, connection),
          // Read in between, or else a wrong increment would be blamed on the decrement.
          Get(kKey, 8, connection), OnKey(Op::kDec, kKey, connection), Get(kKey, 8, connection),
          TrackAdd(kSlot, kKey, kTrackAll, connection), TrackDelete(kSlot, connection),
          IterInit(kSlot, kKey, connection), IterNext(kSlot, connection),
          IterFinalize(kSlot, connection), Delete(kKey, connection), Get(kKey, 8, connection)};
}

void AddForEachMode(std::vector<Property>& out, std::string_view name, std::string_view sentence,
                    const Clauses& in_each, void (*write)(Script&), const ModeClauses& modes) {
  struct ModeRow {
    int32_t mode;
    std::string word;
    std::string clause;
    Clauses more = {};
  };
  const bool nothing = modes.promise == DispatchPromise::kNothing;
  const ModeRow rows[] = {
      {kDispatchOne, "one", id::cmap_dispatch_one, modes.in_one},
      {kDispatchAll, "all", id::cmap_dispatch_all, modes.in_all},
      {kDispatchBlocking, "blocking", id::cmap_dispatch_blocking},
      {kDispatchOneNonblocking, "one-nonblocking",
       nothing ? id::cmap_dispatch_one_nonblocking_try_again : id::cmap_dispatch_one_nonblocking}};
  for (const ModeRow& row : rows) {
    Clauses clauses = in_each;
    if (modes.promise != DispatchPromise::kNone) clauses.insert(clauses.begin(), row.clause);
    clauses.insert(clauses.end(), row.more.begin(), row.more.end());
    out.push_back(
        {.name = "dispatch/" + row.word + "/" + std::string(name),
         .clauses = std::move(clauses),
         .sentence = std::string(sentence) + " (dispatch mode " + DispatchModeName(row.mode) + ")",
         .write = write,
         .mode = row.mode});
  }
}

}  // namespace suite

const std::vector<Property>& AllProperties() {
  static const std::vector<Property> properties = [] {
    std::vector<Property> all;
    // The first properties below must stay first: later ones may crash a daemon, after which the
    // search may skip cases.
    suite::AddPartProperties(all);
    suite::AddBoundaryProperties(all);
    suite::AddPendingSituations(all);
    suite::AddTrackerSituations(all);
    suite::AddCallbackSituations(all);
    suite::AddServiceSituations(all);
    suite::AddDelaySituations(all);
    suite::AddBacklogSituations(all);
    suite::AddInvalidSituations(all);
    suite::AddErrorSituations(all);
    suite::AddLifecycleProperties(all);
    suite::AddReusedSlotProperties(all);
    suite::AddFullRingProperties(all);
    suite::AddTrackingProperties(all);
    suite::AddValueProperties(all);
    suite::AddTypedProperties(all);
    suite::AddIterationProperties(all);
    suite::AddMapProperties(all);
    suite::AddStatisticsProperties(all);
    suite::AddOwnKeyProperties(all);
    suite::AddConnectionProperties(all);
    suite::AddAnythingProperties(all);
    suite::AddThreadProperties(all);
    suite::AddFaultProperties(all);
    suite::AddAnswerProperties(all);
    suite::AddUnusualClientProperties(all);
    suite::AddQuietProperties(all);
    suite::AddLongProperties(all);
    return all;
  }();
  return properties;
}

const std::vector<Property>& EnumeratedProperties() {
  static const std::vector<Property> properties = [] {
    std::vector<Property> all;
    suite::AddSmallPlans(all);
    suite::AddServicePlans(all);
    suite::AddThreadPairs(all);
    suite::AddOtherActors(all);
    suite::AddLostUpdates(all);
    suite::AddTerminations(all);
    for (Property& property : all) {
      property.live = false;
      property.in_world = true;
    }
    return all;
  }();
  return properties;
}

std::vector<const Property*> EveryProperty() {
  std::vector<const Property*> every;
  for (const auto* list : {&AllProperties(), &EnumeratedProperties(), &DispatchCodeProperties()}) {
    for (const Property& property : *list) every.push_back(&property);
  }
  return every;
}

std::string TestNameOf(std::string name, int32_t mode) {
  std::ranges::replace(name, '-', '_');
  if (mode == 0) return name;
  const size_t begin = name.find('/') + 1;
  const size_t end = name.find('/', begin);
  // A name of three parts has the mode in the middle.
  if (end == name.npos) return name.insert(begin, DispatchModeName(mode) + "/");
  return name.replace(begin, end - begin, DispatchModeName(mode));
}

}  // namespace generate
}  // namespace cmapsim
