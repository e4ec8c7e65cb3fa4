load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "service",
    deps = [
        "//sim/world/kernel/shared",
        "//sim/service/server",
    ],
)
