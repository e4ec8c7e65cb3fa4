#!/usr/bin/env bash
# Writes the man page of a command to standard output: man_page.sh CMAPSIM [COMMAND]
#
# The options come from the help texts. cmap_test must be in the directory of CMAPSIM.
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

# begin NAMES SUMMARY ARGUMENTS
begin() {
  local name=${1%%,*}
  cat <<END
.\\" Made by cmapsim's man_page.sh: edit that script, or the help texts.
.TH ${name^^} 1 "" "$("$cmapsim" --version)" "User Commands"
.SH NAME
$1 \\- $2
.SH SYNOPSIS
.B $name
$3
.SH DESCRIPTION
END
}

page_of_cmapsim() {
  local overview command
  overview=$("$cmapsim" help)
  begin cmapsim "deterministic simulator of corosync's CMAP service, and conformance harness" \
    '\fICOMMAND\fR [\fIOPTION\fR]...'
  format <<<"cmapsim is ${overview#cmapsim: }"
  echo .SH COMMANDS
  while read -r command; do
    printf '.SS "cmapsim %s"\n' "$command"
    "$cmapsim" help "$command" | format | sed -e 's/^\.SS \(.*\)/.PP\n\\fI\1\\fR/'
  done < <(sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\) .*/\1/p' <<<"$overview")
  cat <<'END'
.SH FILES
.TP
.I cmapsim\-findings/
Plans and traces of findings, in the current directory.
.SH "SEE ALSO"
.BR cmap_test (1),
.BR cmapsim\-cc (1),
.BR cmap_overview (3),
.BR cmap_keys (7),
.BR corosync (8)
END
}

page_of_cmap_test() {
  begin cmap_test 'test a libcmap and a corosync with GoogleTest' '[\fIOPTION\fR]...'
  cat <<'END'
cmap_test runs the conformance suite of
.BR cmapsim (1)
as GoogleTest tests.
It accepts GoogleTest's flags, such as \fB\-\-gtest_filter\fR, and the options below.
END
  "${cmapsim%/*}/cmap_test" --help | sed -n '/^Options:$/,$p' | format
  cat <<'END'
.SH ENVIRONMENT
.TP
.B RC_PARAMS
The random seed and the number of cases for each property, as in "seed=7 max_success=1000".
.SH "EXIT STATUS"
0 if the library and the daemon conform, 1 if either violates a requirement of the manual pages,
and 2 after a usage error or an incomplete test.
.SH "SEE ALSO"
.BR cmapsim (1),
and \fIdocs/guides/googletest.md\fR in cmapsim's documentation.
END
}

page_of_compilers() {
  begin 'cmapsim-cc, cmapsim-c++' 'compile a CMAP client into a fuzzer' '[\fIARGUMENT\fR]...'
  cat <<'END'
cmapsim\-cc and cmapsim\-c++ accept the same arguments as
.BR clang (1)
and clang++.
They build an unmodified program with AddressSanitizer, and link it with a fuzzing engine and a
simulated corosync.
Each fuzzer input determines the CMAP keys that the program reads, and the faults that are injected.
.SH ENVIRONMENT
.TP
.B CMAPSIM_FUZZ_ENGINE
The fuzzing engine: \fBlibfuzzer\fR, which is the default, or \fBafl\fR for AFL++.
.SH EXAMPLES
.nf
make CC=cmapsim\-cc CXX=cmapsim\-c++
\&./program \-max_total_time=60
.fi
.SH "SEE ALSO"
.BR cmapsim (1),
and \fIdocs/guides/fuzzing.md\fR in cmapsim's documentation, which describes the environment variables
that a fuzzer reads.
END
}

case ${2-cmapsim} in
  cmapsim) page_of_cmapsim ;;
  cmap_test) page_of_cmap_test ;;
  cmapsim-cc) page_of_compilers ;;
  *) echo "man_page.sh: $2: unknown command" >&2 && exit 2 ;;
esac
