// Tests every function with finalized handles, and with handles that were never issued.

#include "conformance/generate/suites/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Returns a call of any function that takes a handle, on connection 1.
Step AnyCallWithHandle(Script& s) {
  constexpr Op kOps[] = {Op::kDispatch,     Op::kFinalize,   Op::kFdGet,      Op::kTrackAdd,
                         Op::kTrackDelete,  Op::kSet,        Op::kGet,        Op::kDelete,
                         Op::kInc,          Op::kDec,        Op::kIterInit,   Op::kIterNext,
                         Op::kIterFinalize, Op::kContextSet, Op::kContextGet, Op::kDispatch};
  const Op op = s.Pick(kOps);
  const int32_t mode = s.Pick(kDispatchModes);
  if (op == Op::kDispatch) return Dispatch(mode, 1);
  if (op == Op::kTrackAdd) return TrackAdd(8, "test.a", kTrackAll, 1);
  if (op == Op::kSet) return Set("test.a", Small(1), 1);
  if (op == Op::kGet) return Get("test.a", 16, 1);
  if (op == Op::kContextSet) return ContextSet(7, 1);
  return ChangesKey(op) ? OnKey(op, "test.a", 1) : On(op, 1);
}

// Another connection may be open, with an event pending.
void PerhapsConnect(Script& s) {
  if (!s.OneIn(2)) return;
  s.Connect();
  s.TrackAll();
  s.Add(ByPeer(s.StepFor({})));
}

void NeverAHandle(Script& s) {
  PerhapsConnect(s);
  const std::optional<uint64_t> handle = s.BadHandle();
  s.Repeat(1, 12, [&] { s.Add(AnyCallWithHandle(s)).raw_handle = handle; });
}

// A later connection may have taken the handle's place in the library's table.
void FinalizedHandle(Script& s) {
  s.Add(Initialize(1));
  s.Add(IterInit(0, std::nullopt, 1));
  s.TrackAll(1);
  s.Add(ByPeer(s.StepFor({})));
  s.Add(Finalize(1));
  PerhapsConnect(s);
  s.Repeat(1, 12, [&] { s.Add(AnyCallWithHandle(s)); });
}

}  // namespace

void AddHandleProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "lifecycle");
  add("bad-handle", "every function says so of a handle that never was one",
      {id::cmap_finalize_bad_handle, id::cmap_get_returns, id::undocumented_invalid_handle},
      &NeverAHandle);
  add("finalized-handle", "every function says so of a handle that was finalized",
      {id::cmap_finalize_no_more_callbacks, id::cmap_finalize_bad_handle,
       id::undocumented_invalid_handle},
      &FinalizedHandle);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
