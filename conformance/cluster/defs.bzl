"""cmap_cluster_test: a cluster of real corosync daemons as a test. ../defs.bzl exports it."""

def _word(text):
    return "'" + text.replace("'", "'\\''") + "'"

# Each shard takes its part of the runs. The findings of searches go into the test's outputs.
_LAUNCHER = """#!/bin/sh
[ -z "${{TEST_SHARD_STATUS_FILE-}}" ] || : >"$TEST_SHARD_STATUS_FILE"
shard=$((${{TEST_SHARD_INDEX:-0}} + 1))/${{TEST_TOTAL_SHARDS:-1}}
outputs=${{TEST_UNDECLARED_OUTPUTS_DIR:-.}}
exec {words} "$@"
"""

def _cmap_cluster_test_impl(ctx):
    words = [_word(ctx.executable._tool.short_path)]
    if ctx.attr.mode == "run":
        words += ["cluster", '--trace="$outputs/cluster.trace"']
    else:
        words += [ctx.attr.mode, "--cluster", "--jobs=1", '--shard="$shard"', '--output="$outputs"']
    if ctx.attr.mode == "fuzz":
        words += ["--runs=%d" % ctx.attr.runs, '--seed="${TEST_RANDOM_SEED:-1}"']
    for option, build in [("--corosync", ctx.attr.corosync), ("--other", ctx.attr.other)]:
        if build:
            words.append(_word(option + "=" + ctx.expand_location(build, ctx.attr.data)))
    words += [_word(option) for option in ctx.attr.options]
    words.append(_word("./" + ctx.file.plan.short_path))
    launcher = ctx.actions.declare_file(ctx.label.name)
    ctx.actions.write(launcher, _LAUNCHER.format(words = " ".join(words)), is_executable = True)
    runfiles = ctx.runfiles(files = ctx.files.plan + ctx.files.data + ctx.files._installed)
    for target in [ctx.attr._tool] + ctx.attr.data:
        runfiles = runfiles.merge(target[DefaultInfo].default_runfiles)
    return [DefaultInfo(executable = launcher, runfiles = runfiles)]

_cmap_cluster_test = rule(
    implementation = _cmap_cluster_test_impl,
    test = True,
    attrs = {
        "plan": attr.label(allow_single_file = True, mandatory = True),
        "mode": attr.string(values = ["run", "sweep", "fuzz"]),
        "runs": attr.int(),
        "corosync": attr.string(),
        "other": attr.string(),
        "options": attr.string_list(),
        "data": attr.label_list(allow_files = True),
        "_tool": attr.label(default = Label("//tools:cmapsim"), executable = True, cfg = "target"),
        # Bazel runs the test again after an update of these.
        "_installed": attr.label_list(
            default = [Label("@system//:libcmap"), Label("@system//:corosync_daemon")],
        ),
    },
)

def cmap_cluster_test(
        name,
        plan,
        mode = "run",
        runs = 100,
        shards = None,
        corosync = "",
        other = "",
        options = [],
        tags = [],
        **kwargs):
    """Takes a cluster through the steps of its plan, and fails if there is a finding.

    Args:
      name: of the test.
      plan: a label of a cluster's plan (docs/cluster.md). Its commands run in the test's runfiles:
        name your programs in `data`.
      mode: "run" (the plan as it is), "sweep" (each trouble at each phase) or "fuzz" (drawn
        troubles behind the plan's steps; `--runs_per_test=N` draws others in each run).
      runs: the number of runs of all shards together, with "fuzz".
      shards: the number of shards into which a search is split.
      corosync: a build of corosync: a path, or `$(rootpath LABEL)` of a daemon in `data`. By
        default the installed one.
      other: a second build, for `build: other`.
      options: more options of the command, such as "--clause=quorum.*".
      tags: the tags of the test. If a path is given, "external" is added, because Bazel does not
        notice that the file at the path has changed.
      **kwargs: the attributes of every test: size, timeout, data, flaky, visibility and so on.
    """
    if shards and mode == "run":
        fail("shards split a search; expected mode = \"sweep\" or \"fuzz\"")
    is_path = corosync.startswith("/") or other.startswith("/")
    _cmap_cluster_test(
        name = name,
        plan = plan,
        mode = mode,
        runs = runs,
        corosync = corosync,
        other = other,
        options = options,
        shard_count = shards,
        tags = tags + (["external"] if is_path else []),
        **kwargs
    )
