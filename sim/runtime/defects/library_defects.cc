#include "sim/runtime/defects/library_defects.h"

#include <algorithm>
#include <cstddef>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace runtime {
namespace {

// Tests and fuzzers inject no fault that triggers a row with calls and the effect kCrash, so a new
// row of that kind needs no other code. The comments say how they avoid the other rows.
// clang-format off
constexpr LibraryDefect kLibraryDefects[] = {
    {DefectId::kLoopUnchecked, "libqb.so", "qb_loop_create",
     {LibcCall::epoll_create1, LibcCall::epoll_ctl, LibcCall::pipe, LibcCall::pipe2,
      LibcCall::malloc, LibcCall::calloc, LibcCall::realloc}, DefectEffect::kCrash,
     "qb_loop_create ignores the errors of its calls, and libqb crashes then or later"},
    {DefectId::kLockUnchecked, "libqb.so", "qb_thread_lock_create",
     {LibcCall::malloc}, DefectEffect::kCrash,
     "libqb crashes if it cannot allocate the lock of a table"},
    {DefectId::kContextAborts, "libglib-2.0.so", "g_main_context_new",
     {LibcCall::eventfd, LibcCall::pipe, LibcCall::pipe2}, DefectEffect::kCrash,
     "GLib aborts if it gets no descriptor with which to wake a main loop"},
    {DefectId::kCancellableAborts, "libgio-2.0.so", "g_cancellable_make_pollfd",
     {LibcCall::eventfd, LibcCall::pipe, LibcCall::pipe2}, DefectEffect::kCrash,
     "GLib aborts if it gets no descriptor for a GCancellable"},
    // Properties and fuzzers generate no fault that triggers the next two (fair_faults.cc).
    {DefectId::kNoHandleTable, "libqb.so", "qb_hdb_handle_create",
     {LibcCall::malloc, LibcCall::calloc, LibcCall::realloc}, DefectEffect::kCutOff,
     "after one failed allocation, libqb never creates its handle table"},
    // When the send fails, the request is already in the ring, so the service still answers it.
    {DefectId::kShiftedReplies, "libqb.so", "qb_ipc_us_send",
     {LibcCall::send}, DefectEffect::kFalseReply,
     "after a failed send, libqb matches each reply to the wrong request"},
    // Only requests without replies fill the socket, so it needs the real corosync.
    // See WaitWhileSocketIsFull.
    {DefectId::kWakeUpSpins, "libqb.so", "qb_ipc_us_send", {}, DefectEffect::kSpin,
     "while its socket is full, libqb repeats a send without waiting"},
    // Properties defer a timed fault to the next request, and fuzzers hang up the socket.
    {DefectId::kSilentSocket, "libqb.so", "", {}, DefectEffect::kCutOff,
     "over sockets, the descriptor of a dead connection never becomes ready"},
    // See ProtectStandardInput.
    {DefectId::kClosesStandardInput, "libqb.so", "qb_ipcc_connect",
     {LibcCall::socket}, DefectEffect::kCutOff,
     "if it cannot create a socket, libqb closes descriptor 0"},
    // No thread switch is scheduled inside the next two functions.
    {DefectId::kClosesTwice, "libqb.so", "qb_ipcc_connect", {}, DefectEffect::kCutOff,
     "after a failed set-up, libqb closes its socket twice, and may close that of another thread"},
    {DefectId::kHandleRace, "libqb.so", "qb_hdb_handle_create", {}, DefectEffect::kCutOff,
     "libqb can give one entry of its handle table to two threads"},
    // See ReplaceUnsafeGetters and CheckTypeInGetString.
    {DefectId::kEmptyBufferOverflows, "libcmap.so", "cmap_get", {}, DefectEffect::kCrash,
     "cmap_get copies a value of any size into a buffer of 0 bytes"},
    {DefectId::kUnterminatedString, "libcmap.so", "cmap_get_string", {}, DefectEffect::kFalseReply,
     "cmap_get_string returns a string without a NUL if the key's type changes during the call"},
};
// clang-format on

}  // namespace

bool LibraryDefect::IsOnStack() const { return IsCalledFrom(library, function); }

std::span<const LibraryDefect> LibraryDefects() { return kLibraryDefects; }

const LibraryDefect& RowOf(DefectId id) { return kLibraryDefects[static_cast<size_t>(id)]; }

const LibraryDefect* CrashTriggeredBy(const Fault& fault) {
  if (fault.kind != FaultKind::kHostErrno) return nullptr;
  for (const LibraryDefect& defect : kLibraryDefects) {
    if (defect.effect == DefectEffect::kCrash && std::ranges::count(defect.calls, fault.call) > 0 &&
        defect.IsOnStack())
      return &defect;
  }
  return nullptr;
}

}  // namespace runtime
}  // namespace cmapsim
