# After a change to schemas.cc or to the keys of a record, run `bazel run //docs:write_schemas`.

load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

# Reads, compares and shows the result files of checks, clusters and programs together.
cc_room(
    name = "results",
    as_one = True,
    deps = [
        "//conformance/cluster",
        "//conformance/programs",
        "//conformance/report/page",
    ],
)

cc_room_tests(deps = [":results"])
