// Tests cmap_iter_init, cmap_iter_next and cmap_iter_finalize. Each key must be returned once, even
// if other keys are added or deleted meanwhile.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Some keys are prefixes of others, some differ only at the end, and some have the least or
// greatest length.
constexpr uint32_t kIteratedKeys = 10;
const std::string& IteratedKey(uint32_t choice) {
  static const std::string kNames[kIteratedKeys] = {
      "test.a", "test.b",   "test.a.b",  "test.aa", "tes",
      "test",   "test.b/c", "tests.abc", "test.c",  "test." + std::string(250, 'k')};
  return kNames[choice % kIteratedKeys];
}

std::string AnyPrefix(Script& s) {
  static const std::string kPrefixes[] = {
      "test.",  "test.a", "tes",    "test.a.b", "test",   "test.b/",
      "test.x", "te",     "test.b", "tests",    "test.c", "test." + std::string(250, 'k')};
  return s.Pick(kPrefixes);
}

// Sets any of the keys. Arguments and result have a bit for each key.
uint32_t SetAnyKeys(Script& s, uint32_t always = 0, uint32_t never = 0) {
  const uint32_t keys = (s.Below(1 << kIteratedKeys) | always) & ~never;
  for (uint32_t i = 0; i < kIteratedKeys; ++i) {
    if ((keys >> i & 1) == 0) continue;
    s.Add(ByPeerIf(i % 2 != 0, Set(IteratedKey(i), MakeValue(keys + i, i % kSizeCount, i))));
  }
  return keys;
}

void IterateUnchangedMap(Script& s) {
  s.Connect();
  SetAnyKeys(s);
  s.Add(IterInit(0, AnyPrefix(s)));
  // 0: iterate to the end; 1: any number of calls; 2: also pass NULL for outputs.
  const uint32_t way = s.Below(3);
  const uint32_t nexts = way == 0 ? kIteratedKeys + 1 : s.Below(14);
  for (uint32_t i = 0; i < nexts; ++i) {
    Step& next = s.Add(IterNext(0));
    next.null_type = way == 2 && i % 2 == 0;
    next.null_value_len = way == 2 && i % 3 == 0;
  }
  s.Add(IterFinalize(0));
}

// Iterates over the whole map, with NULL or the empty prefix.
void IterateWholeMap(Script& s) {
  constexpr uint32_t kReadOnly = 3;
  // A real daemon has some 200 keys of its own.
  constexpr uint32_t kKeysOfDaemon = 400;
  std::vector<FirstKey> first;
  for (uint32_t i = 0; i < kIteratedKeys; ++i) {
    if (s.OneIn(2)) first.push_back({IteratedKey(i), MakeValue(i, 0, i), i == kReadOnly});
  }
  if (!s.live()) s.plan().keys = std::move(first);
  s.Connect();
  SetAnyKeys(s, 0, 1 << kReadOnly);
  s.Iterate(0, s.Pick<std::optional<std::string>>({std::nullopt, ""}),
            s.live() ? kKeysOfDaemon : kIteratedKeys + 2);
}

// Four iterators on two connections take turns.
void SeveralIterators(Script& s) {
  s.Connect(0);
  s.Connect(1);
  SetAnyKeys(s, 3);
  const bool begun = s.OneIn(2);
  for (int32_t i = 0; i < 4; ++i) {
    s.Add(IterInit(i, i == 0 ? "test." : AnyPrefix(s), i % 2));
    if (begun) s.Add(IterNext(i, i % 2));
  }
  s.Repeat(1, 30, [&] {
    const int32_t i = s.Between(0, 3);
    const uint32_t turn = s.Below(7);
    s.Add(turn < 5 ? IterNext(i, i % 2) : IterFinalize(i, i % 2));
    if (turn == 6) s.Add(IterInit(i, AnyPrefix(s), i % 2));
  });
}

// Adds, deletes and changes keys, and adds trackers, while iterators exist.
void ChangeKeysDuringIteration(Script& s) {
  s.Connect();
  SetAnyKeys(s, 1);
  s.Add(IterInit(0, AnyPrefix(s)));
  s.Add(IterNext(0));
  const int32_t last = s.Between(0, 1);
  if (last == 1) s.Add(IterInit(1, AnyPrefix(s)));
  s.Repeat(1, 20, [&] {
    const std::string& key = IteratedKey(s.Below(kIteratedKeys));
    const uint32_t turn = s.Below(8);
    if (turn < 4) {
      s.Add(IterNext(s.Between(0, last)));
    } else if (turn == 4 && s.MayDelete(key, /*stays_deleted=*/true)) {
      s.Add(Delete(key));
    } else if (turn == 5) {
      s.Track(AnyPrefix(s), kTrackAll | kTrackPrefix);
    } else if (!s.WasDeleted(key)) {
      s.Add(Set(key, s.AnyValue(1)));
    }
  });
  s.Add(IterFinalize(0));
}

// Changes only values during an iteration. Each key must be returned once, with its current value.
void IterateWhileValuesChange(Script& s) {
  s.Connect();
  const uint32_t keys = SetAnyKeys(s, 3);
  s.Add(IterInit(0, AnyPrefix(s)));
  s.Add(IterNext(0));
  s.Repeat(1, 16, [&] {
    const uint32_t key = s.Below(kIteratedKeys);
    const bool there = (keys >> key & 1) != 0;
    s.Add(s.OneIn(3) && there ? Set(IteratedKey(key), s.AnyValue(4)) : IterNext(0));
  });
}

// Uses iterators that are finalized, that belong to another connection, or that never existed.
void IteratorHandles(Script& s) {
  s.Connect(0);
  s.Connect(1);
  SetAnyKeys(s, 1);
  s.Add(IterInit(0, "test.", 0));
  s.Add(IterInit(1, "test.", 1));
  s.Add(IterNext(0, 0));
  if (s.Below(3) != 0) s.Add(IterFinalize(0, 0));
  s.Repeat(1, 8, [&] {
    const int32_t connection = s.Between(0, 1);
    Step& step = s.Add(On(s.Pick({Op::kIterNext, Op::kIterFinalize}), connection));
    if (s.Below(12) < 7) {
      step.iterator = s.Pick({0, 0, 0, 1, 1, 1, 9});
    } else {
      step.raw_iterator = s.BadNumber();
    }
  });
}

// Passes prefixes that are longer than any key, and NULL for outputs.
void IterationArguments(Script& s) {
  s.Connect();
  SetAnyKeys(s, 1);
  const std::string prefix =
      s.OneIn(2) ? std::string(s.Pick({254, 255, 256, 257, 300, 1000}), 'x') : "test.";
  const uint32_t null = s.Below(3);
  s.Add(IterInit(0, prefix)).null_output = null == 1;
  s.Add(IterNext(0)).null_output = null == 2;
  s.AddTimes(s.Below(14), IterNext(0));
}

void IterationServiceGone(Script& s) {
  s.Connect();
  SetAnyKeys(s, 1);
  s.Add(IterInit(0, "test."));
  s.Add(IterNext(0));
  s.Kill();
  if (s.OneIn(2)) s.Start();
  s.Repeat(1, 4, [&] { s.Add(s.Pick({IterInit(1, "test."), IterNext(0), IterFinalize(0)})); });
}

}  // namespace

void AddIterationProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "iteration");
  const Clauses each = {id::cmap_iter_init_returns,
                        id::cmap_iter_init_prefix,
                        id::cmap_iter_init_cmap_iter_handle,
                        id::cmap_iter_next_returns,
                        id::cmap_iter_next_next,
                        id::cmap_iter_next_type,
                        id::cmap_iter_next_value_len,
                        id::cmap_iter_next_key_name,
                        id::cmap_iter_init_handle,
                        id::cmap_iter_next_handle};
  const auto and_more = [&each](Clauses more) {
    more.insert(more.begin(), each.begin(), each.end());
    return more;
  };
  add("quiet", "an iteration over an unchanging map returns each key with the prefix exactly once",
      and_more({id::cmap_iter_init_iterates, id::cmap_iter_init_no_sections,
                id::cmap_iter_next_no_sections, id::cmap_iter_finalize_returns,
                id::cmap_iter_finalize_handle, id::undocumented_iter_order}),
      &IterateUnchangedMap);
  add("all-keys", "an iteration with a NULL or empty prefix returns every key in the map",
      and_more({id::cmap_iter_init_all_keys}), &IterateWholeMap);
  add("several", "several iterators on two connections do not affect each other",
      and_more({id::cmap_iter_finalize_returns}), &SeveralIterators);
  add("changes",
      "an iteration returns each existing key once, even if trackers or other keys are added or "
      "deleted",
      and_more({id::cmap_iter_init_iterates}), &ChangeKeysDuringIteration);
  add("modified", "values change during the iteration", each, &IterateWhileValuesChange);
  add("handles",
      "the client passes iterator handles that are finalized, invalid, or from another connection",
      {id::cmap_iter_next_iter_handle, id::cmap_iter_finalize_iter_handle,
       id::cmap_iter_finalize_frees, id::undocumented_invalid_iterator},
      &IteratorHandles);
  add("arguments",
      "the iterator functions are called with overlong prefixes and NULL output pointers",
      {id::undocumented_iter_init_long_prefix, id::undocumented_null_output,
       id::cmap_iter_next_iter_handle},
      &IterationArguments, false);
  add("service-gone", "the client iterates after the service was killed or restarted",
      {id::cmap_iter_init_errors_CS_ERR_LIBRARY, id::cmap_iter_next_errors_CS_ERR_LIBRARY,
       id::cmap_iter_finalize_errors_CS_ERR_LIBRARY},
      &IterationServiceGone);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
