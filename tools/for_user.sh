#!/usr/bin/env bash
# Runs the program of a Bazel test, and puts paths of the user's machine into its log, its XML and
# its outputs: for_user.sh cached|external RUNFILES COMMAND PROGRAM ARG...
#
# The test runs in a sandbox that is gone when people read of it. RUNFILES is the directory of its
# runfiles, and COMMAND is cmapsim, both as seen from the root of the user's workspace. Outputs get
# their paths within outputs.zip. The first word says whether Bazel caches the test's result.
set -uo pipefail
caching=$1 runfiles=$2 command=$3
shift 3

# A rule with an absolute path in an attribute has the tag external, so a path here comes from
# --test_arg. The pattern is that of _has_absolute_path in bazel/for_user.bzl. Only `bazel run`,
# which caches nothing, sets BUILD_WORKSPACE_DIRECTORY.
absolute="(^|[[:space:]=:,;'\"@<>(|&])(-.)?(~?/([^/]|\$)|///)"
for word; do
  [[ $caching == cached && -z ${BUILD_WORKSPACE_DIRECTORY-} && $word =~ $absolute ]] || continue
  echo "cmapsim: --test_arg=$word: Bazel does not track files at absolute paths, and could report a stale cached result;" \
    'refer to the file by a label in the rule, or add tags = ["external"] to the rule' >&2
  exit 2
done

here=$(pwd -P)
outputs=${TEST_UNDECLARED_OUTPUTS_DIR-}

# Quotes a text for both sides of sed's command s.
# shellcheck disable=SC2001 # the replacement needs what matched
literal() { sed 's/[][\.*^$+?(){}|&#]/\\&/g' <<<"$1"; }

edits=()
[[ -z $outputs ]] || edits+=(-e "s#$(literal "$outputs")/##g")
edits+=(-e "s#$(literal "${here%/*}")/#$(literal "$runfiles")/#g")
commands='cmapsim (check|cluster|explain|fuzz|replay|run|shrink|sweep) '
# The root of a workspace has its sources, but no built files and none of other repositories.
read -ra words <<<"${*:2}"
words=("${words[@]#--env=*=}")
for word in "${words[@]#--*=}"; do
  [[ $word != /* && -f $word && ($word == ../* || $word == external/* || $(realpath -- "$word") == */bazel-out/*) ]] || continue
  # A plain name may be a word of a sentence, too.
  [[ $word == *[./]* ]] && lines='' || lines="/$commands/"
  edits+=(-e "${lines}s#(^|[ ='\"])$(literal "$word")([ ,'\"<&]|\$)#\\1$(literal "$runfiles/${here##*/}/${word#./}")\\2#g")
done
# A cluster's plan names its corosync.conf from its own directory, cmapsim-findings/SEARCH.
edits+=(-e "s#^(configuration: ['\"]?)bazel-bin/#\\1../../bazel-bin/#")
edits+=(-e "s#(^|[ >\"\`])$commands#\\1$(literal "$command") \\2 #g")

# At the timeout Bazel sends SIGTERM to all these processes, and kills them when this script ends.
# So the script and sed wait until the program has written its results.
trap : TERM INT
"$@" 2>&1 | (trap '' TERM INT && LC_ALL=C exec sed -u -E "${edits[@]}")
status=${PIPESTATUS[0]}

[[ ! -f ${XML_OUTPUT_FILE-} ]] || LC_ALL=C sed -i -E "${edits[@]}" "$XML_OUTPUT_FILE"
if [[ -d $outputs ]]; then
  # Traces and a program's output stay as they were.
  LC_ALL=C find "$outputs" -type f ! -name '*.trace' ! -name trace.txt ! -name '*.diff' ! -path "$outputs/corpus/*" \
    -exec sed -i -E "${edits[@]}" {} +
  if ((status != 0)) && [[ -d $outputs/cmapsim-findings ]]; then
    echo 'To use the commands above, first run this in the root of your workspace:'
    # Bazel zips the outputs up to version 7. A test cannot see whether it will.
    kept=bazel-testlogs/${outputs#*/testlogs/}
    echo "  unzip -o $kept/outputs.zip 'cmapsim-findings/*' 2>/dev/null || cp -R --no-preserve=mode $kept/cmapsim-findings ."
  fi
fi
exit "$status"
