load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "isolation",
    deps = [
        "//sim/world/sandbox",
        "@system//:seccomp",
    ],
)

cc_component_tests(deps = [":isolation"])
