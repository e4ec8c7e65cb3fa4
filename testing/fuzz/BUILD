# This directory runs users' fuzz targets, which link testing/fuzz.c. Never change the meaning of an
# input's bytes, because users store corpora.

load("@rules_cc//cc:defs.bzl", plain_cc_library = "cc_library")
load("//tools/bazel:component.bzl", "cc_component_tests", "cc_interposing_library", "cc_library")

package(default_visibility = ["//visibility:public"])

INPUTS = glob(
    ["inputs/*.cc"],
    exclude = ["**/*_test.cc"],
)

# Makes plans of inputs.
cc_library(
    name = "inputs",
    srcs = INPUTS,
    hdrs = glob(["**/*.h"]),
    deps = [
        "//sim/plan/fairness",
        "//sim/runtime/elf",
        "//sim/service/model",
        "//testing/include:headers",
        "@system//:corosync_headers",
    ],
)

plain_cc_library(
    name = "host_header",
    hdrs = ["host.h"],
    deps = ["//testing/include:headers"],
)

# The virtual host below a user's fuzz target: see exports.cc.
cc_interposing_library(
    name = "libcmapsim_fuzz_host.so",
    srcs = glob(
        ["**/*.cc"],
        exclude = INPUTS + ["**/*_test.cc"],
    ),
    archives = ["libyaml-cpp.a"],
    # The sanitizer follows the frame pointers to tell where a block was allocated.
    copts = ["-fno-omit-frame-pointer"],
    deps = [
        ":inputs",
        "//sim/host:without_allocation",
        "//sim/runtime/calls:hosted",
        "//sim/runtime/defects",
        "//sim/runtime/report",
        "//sim/stacks",
        "//sim/world/nesting",
        "//sim/world/sandbox",
    ],
)

cc_component_tests(
    data = ["//fixtures/stored"],
    deps = [":inputs"],
)
