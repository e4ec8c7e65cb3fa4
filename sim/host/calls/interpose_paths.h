// What interposed calls on a path do before and after the host does its part: see interpose.h.
//
//   extern "C" int rmdir(const char* path) noexcept {
//     return OnPathAt(LibcCall::rmdir, AT_FDCWD, path,
//         [&](VirtualHost& host, const VirtualPath& at) { return host.folders().Remove(at); },
//         [&](int folder, const char* name) { return Real().unlinkat(folder, name, ...); });
//   }
//
// The virtual host carries out a call if the path is virtual (virtual_path.h). Only such calls are
// counted.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include "sim/host/calls/interpose.h"
#include "sim/host/files/virtual_path.h"

namespace cmapsim::inline host {

// Resolves a path for client code, on the virtual host or beside a real service.
void ResolveForClient(int folder, const char* path, ResolvedPath& at);

// Whether the caller is client code on the virtual host and the path is virtual.
[[nodiscard]] bool IsOnVirtualHost(const char* path);

// Converts the times of a real file to the program's virtual clock. `result` is the result of the
// call that filled `status`.
int ShowTimes(int result, struct stat* status);

// Ends a call and writes its path to the trace. A virtual path depends only on the plan.
int ReturnPath(HostCall& call, const char* path, int result);

// `real` takes the folder and the path.
template <typename VirtualCall, typename RealCall>
int OnPathAt(LibcCall id, int folder, const char* path, VirtualCall virtual_call, RealCall real) {
  if (t_client == Caller::kNone) return real(folder, path);
  ResolvedPath at;
  ResolveForClient(folder, path, at);
  if (at.owner == PathOwner::kRealHost) return real(folder, path);
  if (at.owner == PathOwner::kRealHostAt) return real(AT_FDCWD, at.path.text);
  if (t_client == Caller::kReal) {
    return OnRealHost(
        id, [&](size_t) { return real(folder, path); }, at.path.text);
  }
  HostCall call(id);
  if (call.struck.error != 0) return ReturnPath(call, at.path.text, -call.struck.error);
  if (at.error != 0) return ReturnPath(call, at.path.text, -at.error);
  return ReturnPath(call, at.path.text, virtual_call(call.host, at.path));
}

}  // namespace cmapsim::host
