#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/runtime/calls/handle_notes.h"
#include "sim/runtime/calls/handle_record.h"
#include "sim/runtime/calls/traced_handles.h"

namespace cmapsim {
inline namespace runtime {
namespace {

using Texts = std::vector<std::string>;

// "connection h1 cmap_initialize 1", with the line of the trace at the end.
Texts StillOpenIn(const std::string& trace) {
  const TracedHandles handles = HandlesIn(trace);
  Texts texts;
  for (const auto kind : {HandleKind::kConnection, HandleKind::kIterator, HandleKind::kTracker}) {
    for (const auto& [id, opener] : handles.record.StillOpen(kind)) {
      texts.push_back(NameInTrace(id) + " " + std::string(opener.function) + " " +
                      std::to_string(opener.line));
    }
  }
  return texts;
}

const std::string kOpensAll =
    "0 > 1 initialize_map map=0\n0 < 1 CS_OK handle=h1\n"
    "0 > 2 iter_init handle=h1 key=a\n0 < 2 CS_OK iter=i1\n"
    "0 > 3 track_add handle=h1 key=a track=7\n0 < 3 CS_OK track=k1\n";
const std::string kFinalizes = "0 > 4 finalize handle=h1\n0 < 4 CS_OK\n";

TEST(WrappedFunctions, AreTheOperationsOfTheLibrary) {
  for (size_t i = 0; i < kOperations.size(); ++i) {
    const auto op = static_cast<Op>(i);
    const WrappedFunction* const function = FindWrapped(OpName(op));
    ASSERT_EQ(function != nullptr, IsLibraryCall(op)) << OpName(op);
    if (function == nullptr) continue;
    EXPECT_EQ(function->name, FunctionOf(op));
    EXPECT_EQ(function->op, op);
    EXPECT_EQ(function->Connects(), MakesConnection(op)) << OpName(op);
  }
}

TEST(TracedHandles, KnowTheirOpeners) {
  EXPECT_EQ(StillOpenIn(kOpensAll),
            (Texts{"connection h1 cmap_initialize_map 1", "iterator i1 cmap_iter_init 3",
                   "tracker k1 cmap_track_add 5"}));
  EXPECT_EQ(StillOpenIn("0 > 1 initialize\n0 < 1 CS_ERR_LIBRARY\n0 > 2 initialize\n"), Texts());
}

TEST(TracedHandles, AreClosedWithTheirOwnConnectionOnly) {
  EXPECT_EQ(StillOpenIn(kOpensAll + "0 > 9 initialize\n0 < 9 CS_OK handle=h2\n" + kFinalizes),
            Texts{"connection h2 cmap_initialize 7"});
}

TEST(TracedHandles, AreNeitherLeakedNorClosedAfterAFailedAttempt) {
  const std::string trace = kOpensAll + "0 > 4 finalize handle=h1\n0 < 4 CS_ERR_TRY_AGAIN\n" +
                            "0 > 5 fd_get handle=h1\n0 < 5 CS_OK fd=3\n";
  EXPECT_EQ(StillOpenIn(trace), Texts());
  EXPECT_FALSE(HandlesIn(trace).first_of_connection);
}

TEST(ClosedHandle, IsMentionedIfTheCallWasRefused) {
  EXPECT_EQ(SentenceOnClosedHandle(kOpensAll + kFinalizes +
                                   "0 > 5 get handle=h1 key=a\n0 < 5 CS_ERR_BAD_HANDLE\n"),
            "Call 5, cmap_get, used connection h1, which cmap_finalize had already closed, and "
            "returned CS_ERR_BAD_HANDLE.");
  EXPECT_EQ(
      SentenceOnClosedHandle(kOpensAll + "0 > 4 iter_finalize handle=h1 iter=i1\n0 < 4 CS_OK\n" +
                             "0 > 5 iter_next handle=h1 iter=i1\n0 < 5 CS_ERR_BAD_HANDLE\n"),
      "Call 5, cmap_iter_next, used iterator i1, which cmap_iter_finalize had already "
      "closed, and returned CS_ERR_BAD_HANDLE.");
}

TEST(ClosedHandle, IsNotMentionedWithoutEvidence) {
  // Another process has closed its copy of the handle.
  EXPECT_EQ(SentenceOnClosedHandle(kOpensAll + kFinalizes + "0 > 5 get handle=h1\n0 < 5 CS_OK\n"),
            "");
  // The call began while the handle was open.
  EXPECT_EQ(SentenceOnClosedHandle(kOpensAll + "0 > 9 dispatch handle=h1\n" + kFinalizes +
                                   "0 < 9 CS_ERR_BAD_HANDLE\n"),
            "");
  // The library has given out the same value again.
  EXPECT_EQ(SentenceOnClosedHandle(kOpensAll + kFinalizes + kOpensAll +
                                   "0 > 5 get handle=h1\n0 < 5 CS_ERR_BAD_HANDLE\n"),
            "");
}

TEST(HandleRecord, FindsThePlaceThatOpensMostHandles) {
  const char places[2] = {};
  HandleRecord record;
  record.Open({.connection = 9}, {"once", &places[0]});
  record.Open({.connection = 1}, {"twice", &places[1]});
  EXPECT_EQ(record.MostFrequentlyOpened(HandleKind::kConnection)->opener.function, "once");
  record.Open({ClientLibrary::kCpg, 1}, {"twice", &places[1]});
  EXPECT_EQ(record.MostFrequentlyOpened(HandleKind::kConnection)->opener.function, "twice");
  EXPECT_FALSE(record.MostFrequentlyOpened(HandleKind::kTracker));
}

TEST(HandleRecord, KeepsAnOpenHandleWhoseVariableAFailedCallHasReused) {
  HandleRecord record;
  record.Open({.connection = 1}, {"cmap_initialize"});
  record.FailToOpen({.connection = 1});
  record.FailToOpen({.connection = 2});
  EXPECT_EQ(record.StillOpen(HandleKind::kConnection).size(), 1U);
  EXPECT_TRUE(record.Knows({.connection = 2}));
}

TEST(HandleNotes, AreReadBack) {
  static const char kCode[2] = {};
  std::string text = "told something else\n";
  const HandleNotes notes(
      "/a b/program",
      [](void* all, std::string_view part) { static_cast<std::string*>(all)->append(part); },
      &text);
  notes.Opened(1, {"cmap_initialize", &kCode[1]});
  notes.Opened(2, {"cmap_initialize_map", &kCode[1]});
  notes.Closed(1);
  notes.UsedClosedHandle({"cmap_get", &kCode[1]}, {"cmap_finalize"});
  const NotedHandles handles = ReadHandleNotes(text);
  ASSERT_EQ(handles.open.size(), 1U);
  EXPECT_EQ(handles.open[0].opener.Text("main"), "cmap_initialize_map, called from main");
  EXPECT_TRUE(handles.open[0].opener.frame.ends_with(" /a b/program")) << text;
  EXPECT_EQ(handles.use_of_closed->function, "cmap_get");
  EXPECT_EQ(handles.closer, "cmap_finalize");
}

}  // namespace
}  // namespace runtime
}  // namespace cmapsim
