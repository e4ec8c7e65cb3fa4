load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "judge",
    as_one = True,
    deps = [
        "//conformance/spec",
        "@system//:fmt",
    ],
)

cc_room_tests(
    # A test looks up each clause id of the sources in the register.
    data = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    others = {
        # Runs every case of the files, each as a test.
        "judge_cases_test": {"data": glob(["cases/*.yaml"])},
        "parts_test": {"deps": ["//conformance/generate"]},
    },
    deps = [":judge"],
)
