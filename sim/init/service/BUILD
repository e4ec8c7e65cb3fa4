load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "service",
    deps = [
        "//sim/kernel/shared",
        "//sim/service/server",
    ],
)
