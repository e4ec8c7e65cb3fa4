#!/usr/bin/env bash
# Tests which files tools/dev/tidy checks, in a repository of its own. A fake clang-tidy prints the
# name of each file that has an entry in compile_commands.json, and reports a problem in files that
# contain "bad".
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
export HOME=$work GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b GIT_COMMITTER_NAME=a GIT_COMMITTER_EMAIL=a@b

mkdir -p "$work/bin" "$work/tree/"{tools/dev,conformance/spec}
cat >"$work/bin/clang-tidy" <<'END'
#!/bin/bash
file=${!#}
grep -qF "\"file\": \"${file#"$PWD"/}\"" compile_commands.json && echo "looks at $file"
! grep -q bad "$file"
END
printf '#!/bin/bash\n' >"$work/tree/tools/setup"
ln -s /bin/true "$work/tree/conformance/spec/clause_ids.sh"
cp tools/dev/{compile_commands,tidy} "$work/tree/tools/dev/"
chmod +x "$work/bin/clang-tidy" "$work/tree/tools/"{setup,dev/*}
export PATH=$work/bin:$PATH
cd "$work/tree" || exit 2
git init -q -b main .

# check STATUS ARGUMENT...: runs tools/dev/tidy and sets `out`. Files are checked in parallel, so
# their order varies.
check() { expect "$1" '' tools/dev/tidy "${@:2}"; }
# looks FILE...: tools/dev/tidy must have checked exactly these files.
looks() {
  local expected got
  expected=$( (($# == 0)) || printf 'looks at %s\n' "$@" | sort)
  got=$(grep '^looks at ' <<<"$out" | sort)
  [[ $got == "$expected" ]] || fail "$last" "expected: $expected" "got: $out"
}
commit() { git add -A && git commit -qm x; }

printf 'int kept;\n' >kept.cc
printf 'int changed;\n' >changed.cc
printf 'int moved;\nint in;\nint several;\nint lines;\n' >moved.cc
printf 'int gone;\n' >gone.cc
printf '*.tmp.cc\n' >.gitignore
commit
printf 'int changed = 1;\n' >changed.cc
git mv moved.cc elsewhere.cc
git rm -q gone.cc
printf 'int header;\n' >header.h
printf 'int with_space;\n' >'with space.cc'
commit

test_case 'without an upstream, it compares with the commit before HEAD'
# Uncommitted changes count too.
check 0 --changed
looks changed.cc 'with space.cc'
prints "tools/dev/tidy: files changed since $(git rev-parse --short HEAD~1): 2"
printf 'int new_one;\n' >new.cc
printf 'int ignored;\n' >ignored.tmp.cc
check 0 --changed
looks changed.cc new.cc 'with space.cc'

test_case 'it can compare with a given commit'
check 0 --changed HEAD
looks new.cc
rm new.cc
check 0 --changed HEAD
looks
prints "tools/dev/tidy: files changed since $(git rev-parse --short HEAD): 0"

test_case 'if there are too many files, it checks the first and names the others'
check 0 --changed --most=1
looks changed.cc
prints 'tools/dev/tidy: looks at 1 of 2 changed files; not at: with space.cc'
check 0 --changed --most=2
looks changed.cc 'with space.cc'
[[ $out != *'not at'* ]] || says 'nothing left out'

test_case 'with an upstream, it compares with the commit where this branch left it'
git branch -q upstream
git branch -q --set-upstream-to=upstream main 2>/dev/null
printf 'int first;\n' >first.cc
commit
printf 'int second;\n' >second.cc
commit
check 0 --changed
looks first.cc second.cc
prints "files changed since $(git rev-parse --short upstream)"

test_case 'wrong use'
check 2 --changed no-such-commit
prints 'tools/dev/tidy: no-such-commit: no such commit to compare with'
looks
check 2 --chnaged
prints 'usage: tools/dev/tidy'
looks

test_case 'it can check given files, or all files'
check 0 kept.cc
looks "$PWD/kept.cc"
check 0
looks changed.cc elsewhere.cc first.cc kept.cc second.cc 'with space.cc'

test_case 'if it finds a problem, the exit status is 1'
printf 'int bad;\n' >second.cc
check 1 --changed
looks first.cc second.cc

finish
