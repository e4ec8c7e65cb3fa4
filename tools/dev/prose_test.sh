#!/usr/bin/env bash
# Tests that tools/dev/prose finds planted problems, and accepts correct files.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
prose=$PWD/tools/dev/prose
cd "${TEST_TMPDIR:?}" || exit 2
long='words that go on and on, so that the line becomes much wider than one hundred columns in the end of it'

# check STATUS TEXT FILE: tools/dev/prose ends with STATUS for FILE, and prints TEXT.
check() { expect "$1" "$2" "$prose" "$3"; }

test_case 'the width of Markdown'
printf 'Short. Two sentences.\n\n%s.\n' "One sentence, $long" >good.md
check 0 '' good.md
printf '# Title\n\nOne sentence. Then %s.\n' "$long" >wide.md
check 1 'wide.md:3: wider than 100 columns' wide.md
# shellcheck disable=SC2016 # the backticks are Markdown's
printf '| a. B | %s. C |\n```text\nA. B %s. C\n```\n' "$long" "$long" >exempt.md
check 0 '' exempt.md
printf '<!-- Made by a program. -->\nA. B %s. C.\n' "$long" >generated.md
check 0 '' generated.md
test_case 'the width of comments'
printf '// Short.\nint %s;\n' "${long// /_}" >good.cc
check 0 '' good.cc
printf '\n// Long: %s\n' "$long" >wide.cc
check 1 'wide.cc:2: this comment is wider' wide.cc
printf 'x=1\n# Long: %s\n' "$long" >wide
check 1 'wide:2: this comment is wider' wide
test_case 'an example that a formatter has mangled'
printf '//   F();   // said of it, and\n//   more of it\n' >mangled.h
check 1 'mangled.h:2: the line before goes on here' mangled.h
printf '//   F();   // said of it\n//   more();\n//   G();\n' >example.h
check 0 '' example.h
test_case 'the width is counted in columns, not in bytes'
printf '// %s\n' "$(printf 'é%.0s' {1..97})" >letters.cc
check 0 '' letters.cc

finish
