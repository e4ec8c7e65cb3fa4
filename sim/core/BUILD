# This directory has small helpers that know nothing of CMAP: time, random numbers, values, text,
# globs, YAML, files and processes.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "core",
    # What is loaded into programs must not need these two libraries.
    apart = [
        "sha256.cc",
        "typed_text.cc",
        "value.cc",
        "yaml_tree.cc",
    ],
    deps = [
        "@system//:crypto",
        "@system//:expected",
        "@system//:yaml_cpp",
    ],
)

cc_component_tests(
    # It replaces operator new.
    others = {"scheduler_test": {}},
    deps = ["//sim/plan:generators"],
)
