# This directory wraps a client's calls of corosync's libraries, for all entry points. Each function
# is a row of ../functions/functions.inc, and handle_record.h records the handles that they open.

load("@rules_cc//cc:defs.bzl", plain_cc_library = "cc_library")
load("//tools/bazel:component.bzl", "cc_component_tests", "cc_library")

package(default_visibility = ["//visibility:public"])

# The part that commands also use, to read a run's trace and notes.
cc_library(
    name = "handles",
    srcs = [
        "handle_notes.cc",
        "handle_record.cc",
        "traced_handles.cc",
    ],
    hdrs = [
        "functions.h",
        "handle_notes.h",
        "handle_record.h",
        "traced_handles.h",
    ],
    deps = ["//sim/plan"],
)

# A library that links this must define TheCallWrapper, and replaces the C library's longjmp.
cc_library(
    name = "calls",
    srcs = [
        "cmap_callbacks.cc",
        "jumps.cc",
        "other_callbacks.cc",
        "wrapper.cc",
    ],
    hdrs = [
        "cmap_callbacks.h",
        "cmap_fields.h",
        "definitions.h",
        "jumps.h",
        "other_callbacks.h",
        "other_fields.h",
        "wrapper.h",
    ],
    apart = ["jumps.cc"],
    copts = [
        # With -c opt, the C library's headers make longjmp a call of __longjmp_chk.
        "-U_FORTIFY_SOURCE",
        # Sanitizers follow the frame pointers from a callback to the caller of the dispatch.
        "-fno-omit-frame-pointer",
    ],
    deps = [
        ":handles",
        "//sim/injection",
    ],
    alwayslink = 1,
)

plain_cc_library(
    name = "hosted",
    hdrs = ["hosted/hosted_wrapper.h"],
    deps = [
        ":calls",
        "//sim/host",
    ],
)

cc_component_tests(deps = [":handles"])
