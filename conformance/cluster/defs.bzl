"""cmap_cluster_test: a cluster of real corosync daemons as a test. ../defs.bzl exports it."""

load("//tools/bazel:for_user.bzl", "FOR_USER", "RUNS", "common_attributes", "quoted", "runs_of", "test_for_user", "with_variables")

# cmapsim for the commands that a test with `data` prints. It runs in the test's runfiles, where
# the plan's commands find their programs. New findings still go into the user's directory.
_IN_RUNFILES = """#!/bin/sh
for word; do
  shift
  case $word in
    bazel-bin/* | cmapsim-findings/*) word=$PWD/$word ;;
    --*=bazel-bin/*) word=${{word%%=*}}=$PWD/${{word#*=}} ;;
  esac
  set -- "$@" "$word"
done
export TEST_UNDECLARED_OUTPUTS_DIR="$PWD"
cd -P "${{0%.cmapsim}}.runfiles/"{workspace} && exec {command} "$@"
"""

def _command_in_runfiles(ctx):
    script = ctx.actions.declare_file(ctx.label.name + ".cmapsim")
    text = _IN_RUNFILES.format(
        workspace = quoted(ctx.workspace_name),
        command = with_variables(ctx, ctx.executable._command.short_path),
    )
    ctx.actions.write(script, text, is_executable = True)
    return script

def _cmap_cluster_test_impl(ctx):
    if ctx.attr.shard_count > 0 and ctx.attr.mode == "run":
        fail("shards can only split a search; set mode = \"table\", \"sweep\" or \"fuzz\"")
    words = [ctx.executable._tool.short_path, ctx.executable._command.short_path]
    words.append("cluster" if ctx.attr.mode == "run" else ctx.attr.mode)
    runs = runs_of(ctx, fuzz_runs = 100)
    if runs:
        words.append("--runs=" + runs)
    for option, build in [("--corosync", ctx.attr.corosync), ("--other", ctx.attr.other)]:
        if build:
            words.append(option + "=" + ctx.expand_location(build, ctx.attr.data))
    words += ctx.attr.options + ["./" + ctx.file.plan.short_path]
    return test_for_user(ctx, words, [ctx.attr.plan], _command_in_runfiles(ctx) if ctx.attr.data else None)

_cmap_cluster_test = rule(
    implementation = _cmap_cluster_test_impl,
    test = True,
    attrs = dict(FOR_USER, **{
        "plan": attr.label(allow_single_file = True, mandatory = True),
        "mode": attr.string(values = ["run", "table", "sweep", "fuzz"]),
        "runs": RUNS,
        "corosync": attr.string(),
        "other": attr.string(),
        "options": attr.string_list(),
        "_tool": attr.label(default = Label("//tools:cluster_runner"), executable = True, cfg = "target"),
        # Bazel runs the test again after an update of these.
        "_installed": attr.label_list(
            default = [Label("@system//:libcmap"), Label("@system//:corosync_daemon")],
        ),
    }),
)

def cmap_cluster_test(
        name,
        plan,
        mode = "run",
        runs = None,
        shards = None,
        corosync = "",
        other = "",
        options = [],
        **kwargs):
    """Runs a cluster plan as a test, which fails if there is a finding.

    Args:
      name: the name of the test.
      plan: the label of a cluster plan (docs/clusters/guides/cluster.md). Its commands run in the
        test's runfiles directory, so list your programs in `data`.
      mode: "run" runs the plan as written. "table" makes the failure table for its cluster; add
        "--strict" to `options` to fail if a row is down. "sweep" injects each fault at each phase.
        "fuzz" adds generated faults after the plan's steps; with `--runs_per_test=N`, each test run
        generates different ones.
      runs: the command's `--runs`. With "fuzz" it is the number of runs of all shards together, by
        default 100.
      shards: the number of shards into which a search is split.
      corosync: a build of corosync: a path, or `$(rootpath LABEL)` of a daemon in `data`. By
        default the installed one.
      other: a second build, for `build: other`.
      options: more options of the command, such as "--clause=quorum.*".
      **kwargs: the attributes of every test: size, timeout, data, env, tags and so on.
    """
    _cmap_cluster_test(
        name = name,
        plan = plan,
        mode = mode,
        runs = runs,
        corosync = corosync,
        other = other,
        options = options,
        **common_attributes(kwargs, shards, [corosync, other], [options])
    )
