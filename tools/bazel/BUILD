# This directory has the rules of cmapsim's own build, and those that find the system's libraries.

load("@rules_cc//cc:defs.bzl", "cc_library")
load("//tools/bazel:for_user.bzl", "command_path")
load("//tools/bazel:precompiled.bzl", "precompiled_header")

exports_files([
    "for_user.bzl",
    "merge_coverage.py",
    "repositories.bzl",
    "standard.h",
    "system.BUILD",
])

command_path(
    name = "command_path",
    visibility = ["//tools:__pkg__"],
)

cc_library(
    name = "default_seed",
    srcs = ["default_seed.cc"],
    visibility = ["//visibility:public"],
    alwayslink = 1,
)

# --- The standard library's headers, precompiled: precompiled.bzl uses them ---

config_setting(
    name = "use_precompiled",
    values = {
        "compilation_mode": "fastbuild",
        "define": "precompiled=on",
    },
    visibility = ["//visibility:public"],
)

config_setting(
    name = "for_editing",
    define_values = {
        "precompiled": "on",
        "units": "directories",
    },
    values = {"compilation_mode": "fastbuild"},
    visibility = ["//visibility:public"],
)

config_setting(
    name = "only_joined",
    define_values = {
        "precompiled": "off",
        "units": "components",
    },
    visibility = ["//visibility:public"],
)

precompiled_header(
    name = "precompiled_standard",
    header = "standard.h",
)

precompiled_header(
    name = "precompiled_standard_test",
    header = "standard_test.h",
    includes = ["standard.h"],
    optimize = "-O0",
)

cc_library(
    name = "standard",
    textual_hdrs = [":precompiled_standard"],
    visibility = ["//visibility:public"],
)

cc_library(
    name = "standard_test",
    textual_hdrs = [
        "standard.h",
        ":precompiled_standard_test",
    ],
    visibility = ["//visibility:public"],
)
