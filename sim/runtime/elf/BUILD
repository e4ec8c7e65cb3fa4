# This directory reads the ELF files that are loaded into this process. The kernel of a world has no
# C library, and so has a reader of its own.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "elf",
    deps = [
        "//sim/core",
        "@system//:dl",
    ],
)

cc_component_tests(deps = [":elf"])
