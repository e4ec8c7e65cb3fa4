#!/usr/bin/env bash
# Tests that tools/dev/prose finds planted problems, and accepts correct files.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
prose=$PWD/tools/dev/prose
cd "${TEST_TMPDIR:?}" || exit 2
long='words that go on and on, so that the line becomes much wider than one hundred columns in the end of it'

# check STATUS TEXT FILE: tools/dev/prose ends with STATUS for FILE, and prints TEXT.
check() { expect "$1" "$2" "$prose" list "$3"; }

: >list
printf 'Short. Two sentences.\n\n%s.\n' "One sentence, $long" >good.md
check 0 '' good.md
printf '# Title\n\nOne sentence. Then %s.\n' "$long" >wide.md
check 1 'wide.md:3: wider than 100 columns' wide.md
# shellcheck disable=SC2016 # the backticks are Markdown's
printf '| a. B | %s. C |\n```text\nA. B %s. C\n```\n' "$long" "$long" >exempt.md
check 0 '' exempt.md
printf 'A.\n\nThis is a known failure of it.\n' >phrase.md
check 1 'phrase.md:3: plainer than "known failure": known departure' phrase.md
printf '<!-- Made by a program. -->\nA. B %s. This is a known failure.\n' "$long" >generated.md
check 0 '' generated.md
mkdir -p tools/commands
printf 'Say("it is no number");\n' >tools/commands/a.cc
check 1 'a.cc:1: plainer' tools/commands/a.cc
printf '// Short.\nint %s;\n' "${long// /_}" >good.cc
check 0 '' good.cc
printf '\n// Long: %s\n' "$long" >wide.cc
check 1 'wide.cc:2: this comment is wider' wide.cc
printf 'x=1\n# Long: %s\n' "$long" >wide
check 1 'wide:2: this comment is wider' wide
printf '//   F();   // said of it, and\n//   more of it\n' >mangled.h
check 1 'mangled.h:2: the line before goes on here' mangled.h
printf '//   F();   // said of it\n//   more();\n//   G();\n' >example.h
check 0 '' example.h
# Columns, not bytes.
printf '// %s\n' "$(printf 'é%.0s' {1..97})" >letters.cc
check 0 '' letters.cc
# A file on the list may have wide lines, and must leave the list when it has none.
printf '# Comment\nwide.cc\ngood.cc\n' >list
check 0 '' wide.cc
check 1 'list: good.cc has no wide line any more' good.cc

finish
