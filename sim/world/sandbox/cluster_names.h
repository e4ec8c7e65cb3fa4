// The names by which clients reach a real corosync: sockets of its services, and libqb's files.
//
//   ServiceOfAbstractName("cmap\0\0...");                  // "cmap"
//   ServiceOfSocketPath("/run/cmap");                      // "cmap"
//   ServiceOfAbstractName("/dev/shm/qb-7-9-31-Ab12Cd/qb-cmap-request");   // "cmap"
//   ServiceOfAbstractName("/tmp/.X11-unix/X0");            // nothing
//   IsLibqbFile("/dev/shm/qb-7-9-31-Ab12Cd/qb-request-cmap-header", "/dev/shm");   // true
//
// From the sources of corosync 3.1.7 (exec/ipc_glue.c: the services' short names) and libqb 2.0.6
// (lib/ipc_setup.c, ipc_socket.c, unix.c, log_blackbox.c: where sockets and files are put).
#pragma once

#include <sys/types.h>

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace sandbox {

// corosync's services to which clients connect.
[[nodiscard]] std::span<const std::string_view> CorosyncServices();

// The corosync service to which an abstract socket belongs, if any. `name` is without its leading
// NUL; libqb's padding is ignored. The datagram sockets that libqb names after a service count too.
[[nodiscard]] std::optional<std::string> ServiceOfAbstractName(std::string_view name);

// The corosync service to which a socket file belongs, if any. `path` must have no symbolic links.
// The directory does not matter: it is chosen when libqb is built.
[[nodiscard]] std::optional<std::string> ServiceOfSocketPath(std::string_view path);

// Whether `path` names one of libqb's shared files. `shm` is the path of /dev/shm; neither may have
// symbolic links. If libqb cannot use /dev/shm, it uses its directory of sockets, /run or /var/run.
[[nodiscard]] bool IsLibqbFile(std::string_view path, std::string_view shm);

// The server's process by the name of a libqb file, or 0 if the name has none: 7 for
// "/dev/shm/qb-7-9-31-Ab12Cd/qb-request-cmap-header", and for
// "/dev/shm/qb-corosync-7-blackbox-data".
[[nodiscard]] pid_t ServerOfLibqbFile(std::string_view path);

}  // namespace sandbox
}  // namespace cmapsim
