"""Makes a test whose printed commands run in the user's workspace: see tools/for_user.sh."""

# The attributes that test_for_user needs, beside the rule's own `_tool` and `_installed`.
FOR_USER = {
    "data": attr.label_list(allow_files = True),
    "_command": attr.label(default = Label("//tools:cmapsim"), executable = True, cfg = "target"),
    "_for_user": attr.label(default = Label("//tools:for_user.sh"), allow_single_file = True),
}

_NOT_GIVEN = -1

RUNS = attr.int(default = _NOT_GIVEN)

def runs_of(ctx, fuzz_runs):
    """Chooses the value of --runs.

    Args:
      ctx: of a rule with the attributes `mode` and `runs`.
      fuzz_runs: the default with "fuzz".
    Returns:
      the value, or "" to leave the option out.
    """
    if ctx.attr.runs == _NOT_GIVEN:
        return str(fuzz_runs) if ctx.attr.mode == "fuzz" else ""
    if ctx.attr.mode == "sweep":
        fail("runs has no effect on a sweep; expected no runs, or mode = \"fuzz\"")
    return str(ctx.attr.runs)

def quoted(text):
    return "'" + text.replace("'", "'\\''") + "'"

# The path of a built file from the root of the workspace.
def _in_workspace(file):
    return "bazel-bin" + file.path[len(file.root.path):]

def test_for_user(ctx, words, targets, command = None):
    """Makes a test that runs a program.

    Args:
      ctx: of a rule with the attributes FOR_USER.
      words: the program and its arguments.
      targets: what they need beside `data`, with None for an attribute that is not given. Each
        brings its runfiles along.
      command: a built file that printed commands call in place of cmapsim.
    Returns:
      the rule's providers.
    """
    launcher = ctx.actions.declare_file(ctx.label.name)
    command = command or ctx.executable._command
    words = [ctx.file._for_user.short_path, _in_workspace(launcher) + ".runfiles", _in_workspace(command)] + words
    ctx.actions.write(
        launcher,
        "#!/bin/sh\nexec %s \"$@\"\n" % " ".join([quoted(word) for word in words]),
        is_executable = True,
    )
    runfiles = ctx.runfiles(files = [ctx.file._for_user, command] + ctx.files._installed)
    for target in targets + ctx.attr.data + [ctx.attr._tool, ctx.attr._command]:
        if target:
            runfiles = runfiles.merge(ctx.runfiles(transitive_files = target[DefaultInfo].files))
            runfiles = runfiles.merge(target[DefaultInfo].default_runfiles)
    return [DefaultInfo(executable = launcher, runfiles = runfiles)]
