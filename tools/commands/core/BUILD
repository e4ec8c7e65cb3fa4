# This directory has the command line, and the command `check`.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

# The command line, the options that commands share, and `check` of a library.
cc_component(
    name = "core",
    # The only source that compiles CLI11: that takes less time where nothing is optimised.
    apart = ["command_line.cc"],
    as_one = True,
    deps = [
        "//conformance/debug",
        "//conformance/report",
        "//sim/world/nesting",
        "@system//:cli11",
    ],
)

cc_component_tests(
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = [":core"],
)
