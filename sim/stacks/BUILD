# This directory describes the stacks of a program that is stuck or has crashed, for worlds, tests
# and fuzzers.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "stacks",
    deps = ["//sim/core"],
)
