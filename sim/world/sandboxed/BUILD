# This directory starts a world inside a sandbox.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "sandboxed",
    deps = [
        "//sim/world",
        "//sim/world/sandbox/isolation",
    ],
)
