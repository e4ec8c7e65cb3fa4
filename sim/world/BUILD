# This directory starts worlds. A world runs real processes in virtual time. kernel/ handles their
# system calls, init/ is its first process, sandbox/ isolates it, and corosync/ starts a real
# daemon.
#
# The files here start a world, and read its result. configure.cc has its bounds, files/mounts.cc
# its mounts, and stops/watcher.cc the stops for gdb. snapshot.cc and checkpoint.cc are the outside
# of those in sim/world/kernel.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "world",
    deps = [
        "//sim/world/corosync",
        "//sim/world/init/service",
        "//sim/world/kernel:calls_table",
    ],
)

cc_component_tests(deps = [":world"])
