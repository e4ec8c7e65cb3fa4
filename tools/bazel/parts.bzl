"""Divides a test with a long table into fixed parts, so that each suite can run some of its rows.

    test_in_parts(name = "lying_test", program = ":lying", sizes = ["medium", "large", "enormous"])

Part I of N is the target NAME_I, which has every N-th row. NAME runs all parts.
A script may instead leave its slow commands to its second part: see tools/tests/run_testing.sh.
docs/development/testing.md says which suite runs which sizes.
"""

load("@rules_shell//shell:sh_test.bzl", "sh_test")

def test_in_parts(name, program, sizes, **kwargs):
    """Defines the parts.

    Args:
      name: of the test suite with all parts.
      program: a program of googletest, or a script that reads the same two variables.
      sizes: the size of each part.
      **kwargs: as for sh_test.
    """
    parts = ["{}_{}".format(name, i + 1) for i in range(len(sizes))]
    for i, part in enumerate(parts):
        sh_test(
            name = part,
            size = sizes[i],
            timeout = "long",
            srcs = [program],
            env = {
                "GTEST_SHARD_INDEX": str(i),
                "GTEST_TOTAL_SHARDS": str(len(sizes)),
            },
            **kwargs
        )
    native.test_suite(name = name, tests = parts)
