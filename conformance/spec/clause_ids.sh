#!/usr/bin/env bash
# Writes a header with a constant for each clause in clauses/*.yaml: clause_ids.sh HEADER.
# conformance/spec/clause.h describes the constants. The build needs no library for YAML here,
# because the script reads only the lines "page:", "- id:" and "- shared:".
set -euo pipefail
export LC_ALL=C
clauses=$(dirname "${BASH_SOURCE[0]}")/clauses

mkdir -p "$(dirname "$1")"
awk '
  function define(id, name) {
    sub(/^[$]page/, page, id)
    name = id
    gsub(/[.]/, "_", name)
    if (id !~ /[$]/) print "inline constexpr char " name "[] = \"" id "\";"
  }
  BEGIN { print "#pragma once\nnamespace cmapsim { inline namespace spec { namespace id {" }
  FILENAME ~ /\/shared[.]yaml$/ {
    if (/^[a-z_]+:$/) list = $1
    if (NR == FNR && $2 == "id:") rows[list] = rows[list] " " $3
    next
  }
  /^page: / { page = $2; sub(/[(].*/, "", page) }
  $1 $2 == "-id:" { define($3) }
  $1 $2 == "-shared:" { n = split(rows[$3 ":"], ids); for (i = 1; i <= n; i++) define(ids[i]) }
  END { print "} } }" }' "$clauses/shared.yaml" "$clauses"/*.yaml >"$1"
