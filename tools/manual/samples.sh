#!/usr/bin/env bash
# Compares the output of a command with the sample that a page shows, for commands_test.sh and
# tutorials_test.sh.

# has_sample OUTPUT LINE...: the file OUTPUT must have these lines, in this order, and may have
# others between them. "..." in a line stands for any text, and the width of a gap does not count.
# Prints the first line that is missing.
has_sample() {
  local output=$1 line pattern got
  shift
  for line; do
    pattern=$(tr -s '[:blank:]' ' ' <<<"$line" | sed -e 's/[][\\*?()]/\\&/g' -e 's/\.\.\./*/g')
    [[ $pattern =~ [^*\ ] ]] || continue
    # shellcheck disable=SC2053 # it is a pattern
    while IFS= read -r -u 3 got; do [[ $got != $pattern ]] || continue 2; done
    printf '%s\n' "$line"
    return 1
  done 3< <(tr -s '[:blank:]' ' ' <"$output")
}
