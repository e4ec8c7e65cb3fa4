# This directory runs users' fuzz targets, which link testing/fuzz.c. Never change the meaning of an
# input's bytes, because users store corpora.
#
# Each subdirectory uses only those above it in this list:
#   inputs/     makes a plan of an input, and mutates inputs
#   stacks/     captures the client's stacks
#   engine/     libFuzzer or AFL++, the user's variables, and messages
#   memory/     snapshots of memory
#   search/     the running input, and the evidence and verdict of a search
#   resources/  the fuzzer's own descriptors, and its restart
#   process/    a fresh process for each input: its heap, users and guards
#   learning/   the keys, words and sizes that a program looks for
#   services/   the wrappers of library calls, and the services beside CMAP
#   findings/   crashes, exits, leaks, deadlocks and programs that stop listening
#   runner/     runs a client for one input
#   target/     a client that is a fuzz target
#   program/    a client that is a whole program
# exports.cc has the entry points.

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
    hdrs = ["engine/host.h"],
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
