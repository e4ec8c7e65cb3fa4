# This directory has the commands, each in the file of its name. A new one also needs a row in
# commands.cc. debug/ has --gdb. //tools links each *_main.cc into a program.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

exports_files(glob(["**/*_main.cc"]))

cc_component(
    name = "commands",
    as_one = True,
    without = ["**/*_main.cc"],
    deps = [
        "//conformance/cluster/run",
        "//conformance/cluster/table/run",
        "//conformance/compare",
        "//conformance/programs/runner",
        "//sim/plan/review",
        "//tools/commands/core",
    ],
)

cc_component_tests(
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = [":commands"],
)
