#!/usr/bin/env bash
# Writes the man page of cmapsim to standard output, from the help texts of the command: man_page.sh
# CMAPSIM
set -euo pipefail

cmapsim=$1

# Turns a help text into roff. Options and commands become tagged paragraphs.
format() {
  sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e "s/^\([.']\)/\\\\\&\1/" | awk '
    function section(name) {
      print ".SS " name
      verbatim = 0
    }
    /^Usage: / {
      sub(/^Usage: /, "")
      print ".PP\n.B " $0
      next
    }
    /^Examples:$/ {
      section("Examples")
      print ".nf"
      verbatim = 1
      next
    }
    /^(Options|Positionals|Subcommands|Exit status):$/ {
      sub(/:$/, "")
      section($0)
      next
    }
    /^$/ {
      if (verbatim) print ".fi"
      verbatim = 0
      paragraph = NR + 1
      next
    }
    # "  NAME      TEXT", where TEXT may stand on the next line.
    !verbatim && /^  +[^ ]/ {
      line = $0
      sub(/^ +/, "", line)
      if ($0 ~ /^   /) print line
      else if (match(line, /  +/)) print ".TP\n.B " substr(line, 1, RSTART - 1) "\n" substr(line, RSTART + RLENGTH)
      else if (match(line, / [A-Z][a-z]/)) print ".TP\n.B " substr(line, 1, RSTART - 1) "\n" substr(line, RSTART + 1)
      else print ".TP\n.B " line
      next
    }
    NR == paragraph { print ".PP" }
    { print }
    END { if (verbatim) print ".fi" }'
}

overview=$("$cmapsim" help)
version=$("$cmapsim" --version)

cat <<HEAD
.\\" Made from the help texts by docs/man_page.sh: edit those.
.TH CMAPSIM 1 "" "$version" "User Commands"
.SH NAME
cmapsim \\- deterministic simulator of corosync's CMAP service, and conformance harness
.SH SYNOPSIS
.B cmapsim
.I COMMAND
[\\fIOPTION\\fR]...
.SH DESCRIPTION
HEAD
format <<<"cmapsim is ${overview#cmapsim: }"
echo .SH COMMANDS
while read -r command; do
  printf '.SS "cmapsim %s"\n' "$command"
  "$cmapsim" help "$command" | format | sed -e 's/^\.SS \(.*\)/.PP\n\\fI\1\\fR/'
done < <(sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p' <<<"$overview")
cat <<'TAIL'
.SH FILES
.TP
.I cmapsim\-findings/
Plans and traces of findings, in the current directory.
.SH "SEE ALSO"
.BR cmap_overview (3),
.BR cmap_keys (7),
.BR corosync (8)
TAIL
