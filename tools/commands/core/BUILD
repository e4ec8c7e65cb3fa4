# This directory has the command line, and the command `check`. start/ begins a command, also as a
# test of Bazel, and gtest/ is cmap_test. //tools links the programs.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

PROGRAMS = [
    "conformance_test_main.cc",
    "core_check_main.cc",
] + glob(["gtest/*.cc"])

exports_files(PROGRAMS)

# The command line, the options that commands share, and `check` of a library.
cc_component(
    name = "core",
    apart = [
        # The only source that compiles CLI11: that takes less time where nothing is optimised.
        "command_line.cc",
        # Only some programs link it.
        "start/command_main.cc",
    ],
    as_one = True,
    without = PROGRAMS,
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
