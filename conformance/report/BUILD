load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "report",
    as_one = True,
    deps = [
        "//conformance/sweep",
        "@system//:nlohmann_json",
    ],
)

cc_room_tests(deps = [":report"])
