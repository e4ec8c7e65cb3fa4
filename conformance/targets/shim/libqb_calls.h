// The real functions behind the shim: those of libqb, and sem_post.
//
//   Qb().response_send.call(connection, data, size);
#pragma once

#include <dlfcn.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <qb/qbrb.h>
#include <semaphore.h>

namespace cmapsim {
inline namespace targets {

// A pointer to the original of a function that the shim overrides, found with RTLD_NEXT.
template <typename Function>
struct Real {
  explicit Real(const char* name) : call(reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name))) {}
  Function* call;
};
using Post = int(sem_t*);

// The originals of the functions that the shim overrides or calls.
struct Libqb {
  Real<decltype(qb_loop_create)> loop_create{"qb_loop_create"};
  Real<decltype(qb_loop_timer_add)> timer_add{"qb_loop_timer_add"};
  Real<decltype(qb_loop_job_add)> job_add{"qb_loop_job_add"};
  Real<decltype(qb_ipcs_create)> create{"qb_ipcs_create"};
  Real<decltype(qb_ipcs_disconnect)> disconnect{"qb_ipcs_disconnect"};
  Real<decltype(qb_ipcs_connection_stats_get)> stats_get{"qb_ipcs_connection_stats_get"};
  Real<decltype(qb_ipcs_response_send)> response_send{"qb_ipcs_response_send"};
  Real<decltype(qb_ipcs_event_send)> event_send{"qb_ipcs_event_send"};
  Real<decltype(qb_ipcs_event_sendv)> event_sendv{"qb_ipcs_event_sendv"};
  Real<decltype(qb_rb_chunk_commit)> chunk_commit{"qb_rb_chunk_commit"};
  Real<decltype(qb_rb_name_get)> ring_name{"qb_rb_name_get"};
  Real<Post> post{"sem_post"};
};

// Returns the original functions, which are looked up at the first call.
inline const Libqb& Qb() {
  static const Libqb libqb;
  return libqb;
}

}  // namespace targets
}  // namespace cmapsim
