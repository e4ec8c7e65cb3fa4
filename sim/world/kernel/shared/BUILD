# This directory defines the memory that all processes of a world map.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "shared",
    deps = [
        "//sim/plan/client",
    ],
)
