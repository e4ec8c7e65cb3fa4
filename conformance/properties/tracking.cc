// Tests cmap_track_add and cmap_track_delete: which changes are tracked, which arguments are
// refused, and what a deletion ends.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr std::string_view kTrackedNames[] = {"test.a", "test.", "test.a.", "test.b"};

// Tracks a key, a prefix, or (with NULL) everything, with each mask, 0 included.
void TrackAnyNameWithAnyMask(Script& s) {
  s.Connect();
  s.Changes(0, 5);
  const int32_t mask = s.Between(0, 15);
  Step& track = s.Track(s.Pick(kTrackedNames), mask);
  // Do not track everything in live runs: the daemon also changes keys by itself.
  if (!s.live() && s.OneIn(5)) track.key.reset();
  s.Changes(0, 12);
}

void TrackedValues(Script& s) {
  s.Connect();
  s.TrackAll();
  // Sometimes use only one key, so that most events have both an old and a new value.
  s.Changes(1, 12, {.keys = s.Pick({1U, kKeyCount}), .sizes = kSizeCount});
}

// Adds a tracker with an invalid mask, which must be refused and give no events.
void InvalidMasks(Script& s) {
  s.Connect();
  auto any = static_cast<int32_t>(s.Any32());
  if ((any & ~15) == 0) any |= 64;
  s.Track("test.a", s.Pick({16, -1, INT32_MIN, 0x100, kTrackAll | 32, INT32_MAX, any, any}));
  if (s.Below(4) != 0) s.Track("test.a", kTrackAll);
  s.Changes(0, 5);
}

void NullArguments(Script& s) {
  s.Connect();
  const uint32_t nulls = s.Below(4);
  Step& track = s.Track("test.a", nulls == 0 ? kTrackAll : s.Between(0, 15));
  track.null_notify = nulls != 2;
  track.null_output = nulls >= 2;
  if (s.Below(4) != 0) s.Track("test.a", kTrackAll);
  s.Changes(0, 4);
}

// Tracks names with lengths at and beyond the limits, and with characters that no key can have.
void TrackedNames(Script& s) {
  const std::string name = s.Below(11) < 9
                               ? std::string(s.Pick({3, 1, 2, 254, 255, 256, 257, 300, 1000}), 'x')
                               : s.Pick({"test a", "test.\xc3\xa4"});
  s.Connect();
  s.Track(name, kTrackAll | s.Pick({0, kTrackPrefix}));
  s.Add(ByPeer(Set(name, Small(1))));
  s.Add(ByPeer(Set(name + "y", Small(1))));
  s.Add(TrackDelete(0));
}

// Sets a key to its old value, by the task or by another client. That is no change.
void SetUnchangedValues(Script& s) {
  s.Connect();
  s.TrackAll();
  const size_t times = s.Between(1, 4);
  s.Repeat(1, 6, [&] {
    const Step step = s.AnyChange({.sizes = kSizeCount});
    s.AddTimes(step.op == Op::kSet ? times : 1, step);
  });
}

// Adds several trackers with any mask, of keys and prefixes. The client makes changes by shortcuts,
// cmap_set, cmap_inc and cmap_dec. One tracker deletes itself in its callback.
void SeveralMasksAndChanges(Script& s) {
  s.Connect();
  for (const int32_t trackers = s.Between(1, 4); s.trackers() < trackers;) {
    const int32_t mask = s.Between(0, 15);
    if (s.Track(s.Pick(kTrackedNames), mask).tracker == 1) {
      s.React(s.Between(1, 2), {TrackDelete(1)});
    }
  }
  const bool dispatches = s.OneIn(2);
  int count = 0;
  s.Repeat(1, 12, [&] {
    s.Add(ByShortcut(s.AnyChange({.sizes = kSizeCount})));
    if (dispatches && ++count % 3 == 0) s.Add(Dispatch(kDispatchAll));
  });
}

// Deletes a tracker. No more events may come from it, not even for earlier changes.
void DeleteOneTracker(Script& s) {
  s.Connect();
  s.TrackAll();
  s.TrackAll();
  s.Changes(0, 5);
  if (s.OneIn(2)) s.Add(Dispatch(kDispatchAll));
  s.Add(TrackDelete(s.Between(0, 1)));
  s.Changes(0, 5);
}

void DeleteTrackerTwice(Script& s) {
  s.Connect();
  s.Track("test.a", kTrackAll);
  if (s.OneIn(2)) s.Track("test.a", kTrackAll);
  s.Changes(0, 3);
  s.AddTimes(s.Between(2, 5), TrackDelete(0));
}

// Deletes a tracker with an invalid handle, or over another connection.
void DeleteTrackerWithInvalidHandle(Script& s) {
  s.Connect(0);
  s.Connect(1);
  Step step = TrackDelete(s.TrackAll());
  const uint32_t wrong = s.Below(7);
  if (wrong < 5) step.raw_track = s.BadNumber();
  if (wrong == 5) step.tracker = 9;  // a slot without a tracker
  if (wrong == 6) step.connection = 1;
  s.AddTimes(s.Between(1, 2), step);
  s.Changes(0, 4);
}

void TrackingServiceGone(Script& s) {
  s.Connect();
  s.TrackAll();
  s.Changes(0, 3);
  s.Kill();
  if (s.OneIn(2)) s.Start();
  const uint32_t calls = s.Below(3);
  if (calls != 1) s.Add(TrackDelete(0));
  if (calls != 0) s.TrackAll();
}

}  // namespace

void AddTrackingProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "tracking");
  add("masks", "a tracker reports only the events that its mask selects",
      CallbackClauses({id::cmap_track_add_track_type_add, id::cmap_track_add_track_type_delete,
                       id::cmap_track_add_track_type_modify, id::cmap_track_add_track_type_prefix,
                       id::cmap_track_add_track_type_prefix_never_returned,
                       id::cmap_track_add_key_name, id::undocumented_track_add_empty_track_type,
                       id::undocumented_track_add_null_key}),
      &TrackAnyNameWithAnyMask);
  add("values", "callbacks receive the correct old and new values for every type and size",
      CallbackClauses({id::cmap_track_add_callback_unset_fields}), &TrackedValues);
  add("invalid-mask", "cmap_track_add is called with a mask that has undefined bits set",
      {id::cmap_track_add_invalid_track_type}, &InvalidMasks);
  add("null-arguments",
      "cmap_track_add is called with NULL for the callback or for the track handle pointer",
      {id::cmap_track_add_invalid_notify_fn, id::undocumented_null_output}, &NullArguments);
  add("names", "cmap_track_add is called with key names of all lengths and with invalid names",
      {id::cmap_track_add_returns, id::cmap_track_add_handle, id::cmap_track_add_cmap_track_handle,
       id::undocumented_track_add_long_key},
      &TrackedNames);
  add("unchanged", "setting a key to its current value does not notify trackers",
      CallbackClauses({id::cmap_track_add_track_type_modify}), &SetUnchangedValues);
  add("combined",
      "trackers with various masks report changes made by typed setters, cmap_inc and cmap_dec",
      CallbackClauses({id::cmap_track_add_several_times, id::cmap_track_add_several_keys}),
      &SeveralMasksAndChanges);
  add("deleted", "a deleted tracker reports no further events",
      {id::cmap_track_delete_removes, id::cmap_track_delete_returns, id::cmap_track_delete_handle},
      &DeleteOneTracker);
  add("deleted-twice", "a tracker is deleted twice", {id::cmap_track_delete_bad_handle},
      &DeleteTrackerTwice);
  add("deleted-by-invalid-handle",
      "cmap_track_delete is called with a track handle that does not belong to the connection",
      {id::cmap_track_delete_bad_handle}, &DeleteTrackerWithInvalidHandle);
  add("service-gone", "the client adds and deletes trackers after the service was killed",
      {id::cmap_track_add_errors_CS_ERR_LIBRARY, id::cmap_track_delete_errors_CS_ERR_LIBRARY},
      &TrackingServiceGone);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
