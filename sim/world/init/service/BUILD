# This directory writes the trace of the service of a world, and keeps the state that outlives its
# daemon.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "service",
    deps = [
        "//sim/service/server",
        "//sim/world/corosync",
        "//sim/world/kernel/shared",
    ],
)
