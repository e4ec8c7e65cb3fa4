load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

cc_room(
    name = "generate",
    deps = [
        "//conformance/spec",
        "@system//:rapidcheck",
    ],
)

cc_room_tests(
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = ["//conformance/fixed"],
)
