load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:room.bzl", "NO_SANITIZER", "cc_library", "cc_room")

package(default_visibility = ["//visibility:public"])

# What a preloaded library offers to the program.
exports_files(["preload.lds"])

# Counts the calls of a process in a world. Nobody refers to the C library's names that it defines.
cc_room(
    name = "process",
    without = [
        "program_calls.cc",
        "worker.cc",
    ],
    deps = ["//sim/host:virtual_host"],
    alwayslink = 1,
)

# Writes a process's calls of libcmap to its trace. Its definitions come before libcmap's own.
cc_library(
    name = "program_calls",
    srcs = ["program_calls.cc"],
    deps = [":process"],
    alwayslink = 1,
)

# For //sim/host:worker.
cc_library(
    name = "worker",
    srcs = ["worker.cc"],
    deps = [":process"],
    alwayslink = 1,
)

sh_test(
    name = "needed_test",
    size = "small",
    srcs = ["needed_test.sh"],
    data = [
        "//conformance/targets:live_worker",
        "//conformance/targets:service_shim.so",
        "//sim/driver:libcmapsim_driver.so",
        "//sim/host:libcmapsim_preload.so",
        "//sim/host:worker",
        "//sim/testing:libcmapsim_tests.so",
        "//tools:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
