# This directory describes the threads of a program that is stuck, for worlds and for fuzzers.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "stacks",
    deps = ["//sim/core"],
)
