#!/usr/bin/env bash
# Follows each relative link of the documents: its file must exist, and have the link's anchor.
set -euo pipefail

failed=0
count=0
fail() {
  echo "FAILED $1"
  failed=1
}

# The anchors of a document: its headings, as forges write them.
anchors() {
  sed -nE 's/^#+ //p' "$1" | tr '[:upper:] ' '[:lower:]-' | tr -cd '[:alnum:]_\n-'
}

while IFS=: read -r document link; do
  count=$((count + 1))
  file=$document
  [[ $link == '#'* ]] || file=$(dirname "$document")/${link%%#*}
  if [[ ! -e $file ]]; then
    fail "$document: no $link"
  elif [[ $link == *'#'* ]] && ! grep -qxF -- "${link#*#}" <(anchors "$file"); then
    fail "$document: no heading for $link"
  fi
done < <(grep -oHE '\]\([^):]+\)' README.md CONTRIBUTING.md CHANGELOG.md {conformance,sim,testing}/README.md docs/{,*/,clusters/*/}*.md | sed -E 's/\]\(([^)]*)\)/\1/')

((count > 0)) || fail 'no link was found in the documents'
echo "$count links"
exit "$failed"
