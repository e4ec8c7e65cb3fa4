# Runs users' fuzz targets, which link testing/fuzz.c. Never change the meaning of an input's bytes,
# because users store corpora.

load("@rules_cc//cc:defs.bzl", plain_cc_library = "cc_library")
load("//tools/bazel:component.bzl", "cc_binary", "cc_component_tests", "cc_library")

package(default_visibility = ["//visibility:public"])

INPUTS = [
    "fuzz_target.cc",
    "input.cc",
]

# Makes plans of inputs.
cc_library(
    name = "inputs",
    srcs = INPUTS,
    hdrs = glob(["*.h"]),
    deps = [
        "//sim/cmap",
        "//sim/fairness",
        "//sim/testing:headers",
    ],
)

plain_cc_library(
    name = "host_header",
    hdrs = ["host.h"],
    deps = ["//sim/testing:headers"],
)

# The virtual host below a user's fuzz target: see host.cc.
cc_binary(
    name = "libcmapsim_fuzz_host.so",
    srcs = glob(
        ["*.cc"],
        exclude = INPUTS + ["*_test.cc"],
    ),
    # It needs nothing but the C library, and shares no C++ with the program or the fuzzer.
    linkopts = [
        "-Wl,--exclude-libs,ALL",
        "-Wl,--version-script=$(location //sim/process:preload.lds)",
        "-Wl,-soname,libcmapsim_fuzz_host.so",
        "-l:libyaml-cpp.a",
        "-l:libstdc++.a",
        # See //sim/process:libcmapsim_preload.so.
        "-Wl,--wrap=arc4random,--defsym=__wrap_arc4random=0",
    ],
    linkshared = 1,
    deps = [
        ":inputs",
        "//sim/host:without_allocation",
        "//sim/process:preload.lds",
    ],
)

cc_component_tests(
    data = ["//fixtures/stored"],
    deps = [":inputs"],
)
