# This directory reads, compares and merges the stored results of checks, programs and clusters.
#
# After a change to schemas.cc or to the keys of a record, run `bazel run //docs:write_schemas`.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests", "cc_library")

# Reads, compares and shows the result files of checks, clusters and programs together.
cc_component(
    name = "compare",
    as_one = True,
    without = ["schemas.cc"],
    deps = [
        "//conformance/cluster",
        "//conformance/programs",
        "//conformance/report/page",
    ],
)

# Only //docs:write_schemas needs it, and it takes long to compile.
cc_library(
    name = "schemas",
    srcs = ["schemas.cc"],
    visibility = ["//docs:__pkg__"],
    deps = [":compare"],
)

cc_component_tests(deps = [":compare"])
