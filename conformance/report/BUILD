# The reports of a check: its screen, its status, JUnit XML and `explain`. results/ has its record
# and JSON, shards/ the merge, and page/ the HTML page.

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
