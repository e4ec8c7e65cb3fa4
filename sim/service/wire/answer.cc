#include "sim/service/wire/answer.h"

#include <string_view>

namespace cmapsim::wire {
namespace {

// If the length is 0 there is no name, even if characters follow.
std::string_view KeyOrNone(const Request& r) {
  return r.key_length > 0 ? r.key : std::string_view();
}

bool AnswerGet(cmap::Service& service, cmap::ConnectionId connection, const Request& r,
               size_t largest_reply, std::string& reply) {
  constexpr uint64_t kMostMemory = uint64_t{1} << 40;
  cmap::ValueView value;
  const cmap::CsError error = r.value_length > kMostMemory
                                  ? cmap::CsError::kNoMemory
                                  : service.Get(connection, r.key, r.value_length, value);
  // The daemon drops a reply that does not fit, so the client waits for ever (observed, 3.1.7).
  if (error == cmap::CsError::kOk && r.value_length + 40 > largest_reply) return false;
  EncodeGetReply(error, value, r.value_length, reply);
  return true;
}

}  // namespace

bool Answer(cmap::Service& service, cmap::ConnectionId connection, const Request& r,
            size_t largest_reply, std::string& reply) {
  if (r.id < 0 || r.id >= kOperationCount || IsSizeRefused(r.size)) {
    EncodeReply(0, cmap::CsError::kInvalidParam, reply);
    return true;
  }
  uint64_t handle = 0;
  switch (static_cast<Operation>(r.id)) {
    case Operation::kSet:
      EncodeReply(r.id, service.Set(connection, r.key, r.type, r.value), reply);
      break;
    case Operation::kDelete:
      EncodeReply(r.id, service.Delete(connection, r.key), reply);
      break;
    case Operation::kAdjustInt:
      EncodeReply(r.id, service.AdjustInt(connection, r.key, r.number), reply);
      break;
    case Operation::kGet:
      return AnswerGet(service, connection, r, largest_reply, reply);
    case Operation::kIterInit: {
      const cmap::CsError error = service.IterInit(connection, KeyOrNone(r), handle);
      EncodeHandleReply(r.id, error, handle, reply);
      break;
    }
    case Operation::kIterNext: {
      std::string_view key;
      cmap::ValueView value;
      const cmap::CsError error = service.IterNext(connection, r.handle, key, value);
      EncodeIterNextReply(error, key, value, reply);
      break;
    }
    case Operation::kIterFinalize:
      EncodeReply(r.id, service.IterFinalize(connection, r.handle), reply);
      break;
    case Operation::kTrackAdd: {
      const cmap::CsError error =
          service.TrackAdd(connection, KeyOrNone(r), r.number, r.handle, handle);
      EncodeHandleReply(r.id, error, handle, reply);
      break;
    }
    case Operation::kTrackDelete: {
      const cmap::CsError error = service.TrackDelete(connection, r.handle, handle);
      EncodeHandleReply(r.id, error, handle, reply);
      break;
    }
    case Operation::kSetCurrentMap:
      EncodeReply(kSetCurrentMapReply, service.SetCurrentMap(connection, r.number), reply);
      break;
  }
  return true;
}

}  // namespace cmapsim::wire
