# This directory tests coverage, sanitizers and gdb at each entry point: docs/reference/tools.md.

load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER")
load("//tools/bazel:parts.bzl", "test_in_parts")

test_in_parts(
    name = "tools_test",
    data = LIVE + glob([
        "*.cc",
        "*.h",
    ]) + [
        "//tools:cmapsim",
        "//tools/packaging:installed",
        "//tools/tests:run_testing.sh",
    ],
    program = "tools_test.sh",
    sizes = [
        "enormous",
        "enormous",
    ],
    tags = NO_SANITIZER,
)
