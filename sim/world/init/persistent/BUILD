# This is the first process of a world that lasts for many cases.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "persistent",
    deps = [
        "//sim/world/kernel/shared",
        "//sim/world/nesting",
    ],
)
