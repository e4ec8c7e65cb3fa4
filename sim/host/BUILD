load("@rules_cc//cc:defs.bzl", plain_cc_binary = "cc_binary")
load("//tools/bazel:room.bzl", "NO_SANITIZER", "cc_binary", "cc_library", "cc_room_tests")

package(default_visibility = ["//visibility:public"])

# What any program may link. The other sources define names of the C library, or need those: a
# process that links them has them in place of the C library's own.
PLAIN = [
    "calls/real_calls.cc",
    "files/descriptors.cc",
    "machine/caller.cc",
    "machine/forked_children.cc",
    "machine/injector.cc",
    "machine/world_client.cc",
    "memory/arena.cc",
    "memory/stack_memory.cc",
    "process/imports.cc",
]

cc_library(
    name = "host",
    srcs = PLAIN,
    hdrs = glob(["**/*.h"]),
    # Each program links only some of them.
    apart = PLAIN,
    textual_hdrs = glob(["**/*.inc"]),
    deps = [
        "//sim/world",
        "@system//:dl",
        "@system//:dw",
    ],
)

cc_library(
    name = "virtual_host",
    srcs = glob(
        ["**/*.cc"],
        exclude = PLAIN + [
            "**/*_test.cc",
            "process/imports_test_library.cc",
        ],
    ),
    # A program may have a malloc of its own: no call of ours is bound to ours when it is compiled.
    apart = ["calls/interpose_memory.cc"],
    # What defines the C library's names must not be built with its headers' own inline versions of
    # them, which -c opt and some distributions' compilers turn on: there vsyslog is a call of
    # __vsyslog_chk.
    copts = ["-U_FORTIFY_SOURCE"],
    deps = [":host"],
    # The definitions of the C library's names are there to interpose: nobody else refers to them.
    alwayslink = 1,
)

# The two files that the command and installations find here. Their code is on later floors.

# The virtual host in an unmodified program: see sim/program/preload.cc.
cc_binary(
    name = "libcmapsim_preload.so",
    # It is loaded for each run. With a C++ library of its own, and without C++ names for others, it
    # has a tenth of the relocations.
    linkopts = [
        "-Wl,--exclude-libs,ALL",
        "-Wl,--version-script=$(location //sim/process:preload.lds)",
        # Without it the path of the build is in the file.
        "-Wl,-soname,libcmapsim_preload.so",
        "-l:libstdc++.a",
    ],
    linkshared = 1,
    deps = [
        "//sim/process:preload.lds",
        "//sim/program:preload",
    ],
)

# One process for each target: see sim/process/worker.cc. It must link neither libcmap nor libqb.
cc_binary(
    name = "worker",
    linkopts = ["-rdynamic"],
    deps = ["//sim/process:worker"],
)

plain_cc_binary(
    name = "imports_test_library.so",
    testonly = 1,
    srcs = ["process/imports_test_library.cc"],
    # Its imports are what is tested: a sanitizer would add its own.
    copts = ["-fno-sanitize=all"],
    linkopts = ["-fno-sanitize=all"],
    linkshared = 1,
)

cc_room_tests(
    data = [
        ":imports_test_library.so",
        "@system//:libcmap",
    ],
    others = {"virtual_host_tests": {
        "srcs": glob(
            ["**/*_test.cc"],
            exclude = [
                "files/descriptors_test.cc",
                "machine/injector_test.cc",
                "memory/arena_test.cc",
                "process/imports_test.cc",
            ],
        ),
        "deps": ["//sim/program"],
        # Exported, as in the worker: only so does a definition interpose.
        "linkopts": ["-rdynamic"],
        "tags": NO_SANITIZER,
    }},
    deps = [":host"],
)
