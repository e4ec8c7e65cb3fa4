# After a change to schemas.cc or to the keys of a record, run `bazel run //docs:write_schemas`.

load("//tools/bazel:room.bzl", "cc_library", "cc_room", "cc_room_tests")

# Reads, compares and shows the result files of checks, clusters and programs together.
cc_room(
    name = "results",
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
    deps = [":results"],
)

cc_room_tests(deps = [":results"])
