# This directory runs and counts the cases of `check`, and shrinks its findings.

load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests", "cc_library")

cc_component(
    name = "search",
    as_one = True,
    deps = [
        "//conformance/fixed_cases",
        "@system//:pthread",
    ],
)

# The one part of the component that //conformance/debug:stack_printer needs.
cc_library(
    name = "call_frames",
    srcs = ["findings/call_frames.cc"],
    hdrs = ["findings/call_frames.h"],
    visibility = ["//conformance/debug:__pkg__"],
    deps = [
        "//sim/core",
        "@system//:fmt",
    ],
)

cc_component_tests(
    others = {
        # It compiles what it made, and runs it beside a real daemon.
        "c_program_test": {
            "data": LIVE,
            "tags": NO_SANITIZER,
        },
        "determinism_test": {
            "data": SIMULATED,
            "tags": NO_SANITIZER,
        },
        "dispatch_modes_test": {
            "data": SIMULATED,
            "tags": NO_SANITIZER,
        },
        "evidence_test": {
            "data": LIVE,
            "shard_count": 2,
            "tags": NO_SANITIZER,
        },
    },
    deps = ["//conformance/report"],
)
