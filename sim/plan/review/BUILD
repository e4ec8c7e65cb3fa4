# This directory finds the steps of a plan that a run has not tested. `run` and unit tests use it.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "review",
    deps = ["//sim/plan"],
)
