# Starts a world, and reads its result. configure.cc has its bounds, files/mounts.cc its mounts, and
# stops/watcher.cc the stops for gdb. snapshot.cc and checkpoint.cc are the outside of those in
# sim/kernel.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "world",
    deps = [
        "//sim/corosync",
        "//sim/init/service",
        "//sim/kernel:calls_table",
    ],
)

cc_component_tests(deps = [":world"])
