# Starts a world inside a sandbox.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "sandboxed",
    deps = [
        "//sim/world/sandbox/isolation",
        "//sim/world",
    ],
)
