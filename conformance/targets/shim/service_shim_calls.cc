// Functions that replace those of libqb, for the daemon and for libqb's own calls of them.
#include <string>

#include "conformance/targets/shim/service_shim.h"

using cmapsim::Qb;
using cmapsim::TheShim;

extern "C" {

qb_loop_t* qb_loop_create() {
  qb_loop_t* loop = Qb().loop_create.call();
  TheShim().SetLoop(loop);
  return loop;
}

qb_ipcs_service_t* qb_ipcs_create(const char* name, int32_t service_id, enum qb_ipc_type type,
                                  struct qb_ipcs_service_handlers* handlers) {
  if (TheShim().Serves(name, service_id)) handlers = TheShim().Wrap(*handlers);
  return Qb().create.call(name, service_id, type, handlers);
}

ssize_t qb_ipcs_response_send(qb_ipcs_connection_t* c, const void* data, size_t size) {
  if (!TheShim().IsClientUnderTest(c)) return Qb().response_send.call(c, data, size);
  return TheShim().Reply(c, std::string(static_cast<const char*>(data), size));
}

ssize_t qb_ipcs_event_send(qb_ipcs_connection_t* c, const void* data, size_t size) {
  if (!TheShim().IsClientUnderTest(c)) return Qb().event_send.call(c, data, size);
  return TheShim().Event(c, {static_cast<const char*>(data), size}, /*again=*/true);
}

ssize_t qb_ipcs_event_sendv(qb_ipcs_connection_t* c, const struct iovec* parts, size_t count) {
  if (!TheShim().IsClientUnderTest(c)) return Qb().event_sendv.call(c, parts, count);
  std::string bytes;
  for (size_t i = 0; i < count; ++i) {
    bytes.append(static_cast<const char*>(parts[i].iov_base), parts[i].iov_len);
  }
  return TheShim().Event(c, bytes, /*again=*/false);
}

int32_t qb_rb_chunk_commit(qb_ringbuffer_t* ring, size_t size) {
  return TheShim().Commit(ring, size);
}

int sem_post(sem_t* semaphore) noexcept {
  TheShim().BeforePost(semaphore);
  return Qb().post.call(semaphore);
}
}
