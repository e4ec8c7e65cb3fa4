# This directory tests that each entry point gives a client the same verdict: see table.txt.

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER")

sh_test(
    name = "parity_test",
    size = "large",
    srcs = ["parity_test.sh"],
    data = LIVE + glob([
        "*.c",
        "*.h",
    ]) + [
        "table.txt",
        "//tools:cmapsim",
        "//tools/packaging:installed",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
