# This directory lists the known defects of libcmap, libqb and GLib that a correct client can
# trigger, and has the workarounds with which tests and fuzzers avoid them.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "defects",
    # Only tests and fuzzers need it, and it exports a function.
    apart = ["workarounds.cc"],
    # The sanitizer follows the frame pointers to tell where a block was allocated.
    copts = ["-fno-omit-frame-pointer"],
    deps = [
        "//sim/plan/client",
        "//sim/runtime/elf",
    ],
)

cc_component_tests(deps = [":defects"])
