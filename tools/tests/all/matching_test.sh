#!/usr/bin/env bash
# Tests how run_testing.sh matches expected texts, and what it says about a failure.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

# message_of OUTPUT MATCHER TEXT...: prints the failure, which does not count for this test.
message_of() { (last=command out=$1 err=$1 && "${@:2}") 2>&1; }

while IFS='|' read -r matches text output; do
  test_case "\"$text\" in \"$output\""
  for matcher in prints says in_order; do
    message=$(message_of "${output@E}" $matcher "${text@E}")
    [[ -z $message ]] && has_matched=yes || has_matched=no
    [[ $has_matched == "$matches" ]] || fail "$matcher matches: $has_matched, expected $matches"
  done
done <<'END'
yes|1 finding|1 finding
yes|1 finding|11 findings, then (1 finding).
no|1 finding|11 finding
no|1 finding|1 findings
no|1 finding|2,001 finding
no|001 finding|2,001 finding
no|5 s|0.5 s
no|exit 1|exit 1.5
no|exit 1|exit 1,000
yes|exit 1|exit 1, then exit 2.
no|cmap_get|cmap_get_string
no|get|cmap_get
yes|.yaml|plan.yaml
yes|after 15.|after 15.002
yes|after 15.00...|after 15.002
no|5.00...|after 15.002
yes|[a]* $b \\E|-[a]* $b \\E-
no|a.c|abc
yes|b\nc|a b\nc d
no|b\nc|a b\ncd
yes|--for|--for=1s
yes||
END

test_case 'in_order goes on behind the whole word, and not behind an earlier part of one'
[[ -z $(message_of 'one two' in_order one two) ]] || fail 'expected a match'
[[ -n $(message_of 'ones two one' in_order one two) ]] || fail 'expected no match'

test_case 'a failure'
message=$(message_of 'it has 11 findings' prints '1 finding') line=$LINENO
[[ $message == "FAILED: matching_test.sh:$line: a failure"$'\n'* ]] || fail 'expected its place' "$message"
[[ $message == *'only a part of a word or number in: it has 11 findings'* ]] || fail 'expected the part' "$message"
[[ $(message_of other prints '1 finding') != *'only a part'* ]] || fail 'expected no part'

# The test's time limit ends a search whose time grows with the square of the size.
test_case 'an output of megabytes'
[[ -z $(message_of "$(yes '11 findings' | head -c 4M) 1 finding, the end" in_order '1 finding' end) ]] ||
  fail 'expected a match'

finish
