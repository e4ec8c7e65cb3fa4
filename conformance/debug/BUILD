# This directory reads call stacks and cores.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "debug",
    as_one = True,
    deps = [
        "//conformance/search",
        "//sim/world",
        "@system//:dw",
    ],
)
