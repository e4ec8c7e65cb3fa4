#!/usr/bin/env bash
# Writes the completion of a shell to standard output, from the help texts of the command:
# completion.sh CMAPSIM bash|zsh
set -euo pipefail

cmapsim=$1
shell=$2

# A row for each option and argument of each command: COMMAND, NAME, KIND, DESCRIPTION, with tabs. A
# name without dashes is an argument's. KIND says what a value is: none, words A|B, file, directory,
# clause, command, or text.
rows() {
  local command
  for command in "$@"; do
    "$cmapsim" help "$command" | awk -v command="$command" '
      function kind_of(type) {
        if (type == "") return "none"
        if (type ~ /^[a-z]+(\|[a-z]+)+$/) return "words " type
        if (type == "DIR") return "directory"
        if (type ~ /^(PATH|FILE|PLAN|[A-Z]+\.json)$/) return "file"
        if (type == "GLOB" && name == "--clause" || type ~ /^CLAUSE/) return "clause"
        if (type == "COMMAND") return "command"
        return "text"
      }
      function finish() {
        if (name != "") print command "\t" name "\t" kind_of(type) "\t" text
        name = ""
      }
      /^[A-Z].*:$/ { finish(); section = $1; next }
      /^$/ { finish(); section = ""; next }
      section !~ /^(Options|Positionals):$/ { next }
      # The text of a long row stands in the next line.
      /^   / { text = $0; sub(/^ +/, "", text); next }
      {
        finish()
        name = $1
        sub(/.*,/, "", name)
        type = text = ""
        rest = substr($0, index($0, $1) + length($1))
        if (rest ~ /^ [^ ]/) {
          type = $2
          sub(/^ [^ ]+/, "", rest)
        }
        sub(/^( [A-Z.]+)* +/, "", rest)
        text = rest
      }
      END { finish() }'
  done
}

# The names after `Subcommands:`, each with its description behind a tab.
commands=$("$cmapsim" help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z]*\)  *\(.*\)/\1\t\2/p')
mapfile -t names < <(cut -f 1 <<<"$commands")
table=$(rows "${names[@]}")
version=$("$cmapsim" --version)

for_bash() {
  cat <<HEAD
# Completion of bash for $version, made from its help texts by tools/packaging/completion.sh.

# What an option of a command takes: _cmapsim_value "COMMAND OPTION"
_cmapsim_value() {
  case \$1 in
HEAD
  awk -F'\t' '$3 != "none" { print "    \"" $1 " " $2 "\") echo \"" $3 "\" ;;" }' <<<"$table"
  cat <<'MIDDLE'
  esac
}

_cmapsim_options() {
  case $1 in
MIDDLE
  awk -F'\t' '
    $2 ~ /^-/ { options[$1] = options[$1] " " $2 }
    END { for (command in options) print "    " command ") echo \"" substr(options[command], 2) "\" ;;" }' <<<"$table" | sort
  printf '  esac\n}\n\n_cmapsim_commands="%s"\n' "${names[*]}"
  cat "$(dirname "${BASH_SOURCE[0]}")/completion.bash"
}

# The last column as zsh reads it in [text] and in NAME:text.
escape_zsh() {
  awk -F'\t' -v OFS='\t' -v quote="'" '{
    gsub(quote, quote "\\\\" quote quote, $NF)
    gsub(/[\[\]:]/, "\\\\&", $NF)
    print
  }'
}

for_zsh() {
  cat <<HEAD
#compdef cmapsim
# Completion of zsh for $version, made from its help texts by tools/packaging/completion.sh.

_cmapsim_clauses() {
  local -a ids
  ids=(\${(f)"\$(cmapsim explain "\${PREFIX}*" 2>/dev/null | sed -n 's/^\([a-z][^ ,]*\), .*/\1/p')"})
  compadd -a ids
}

_cmapsim_commands() {
  local -a commands
  commands=(
HEAD
  while IFS=$'\t' read -r name text; do
    printf "    '%s:%s'\n" "$name" "$text"
  done < <(escape_zsh <<<"$commands")
  cat <<'MIDDLE'
  )
  _describe -t commands command commands
}

_cmapsim() {
  local curcontext=$curcontext state line
  _arguments -C '(- *)--help[Print the help]' '(- *)--version[Print the version]' \
    '1:command:_cmapsim_commands' '*::argument:->arguments'
  [[ $state == arguments ]] || return 0
  # What stands behind -- is a program with its arguments.
  local -i dashes=${words[(i)--]}
  if ((dashes < CURRENT)); then
    shift dashes words
    ((CURRENT -= dashes))
    _normal
    return
  fi
  case $words[1] in
MIDDLE
  local command name kind text last='' arguments_of='' action
  while IFS=$'\t' read -r command name kind text; do
    if [[ $command != "$last" ]]; then
      [[ -z $last ]] || printf ' ;;\n'
      printf '    %s)\n      _arguments' "$command"
      last=$command
    fi
    case $kind in
      words*) action="(${kind#words })" action=${action//|/ } ;;
      file) action=_files ;;
      directory) action='_files -/' ;;
      clause) action=_cmapsim_clauses ;;
      command) action=_cmapsim_commands ;;
      *) action=' ' ;;
    esac
    # These stand behind --.
    [[ $command/$name != */program && $command/$name != serve/command ]] || continue
    case $name in
      -*)
        [[ $kind == none ]] && printf " \\\\\n        '%s[%s]'" "$name" "$text" && continue
        printf " \\\\\n        '*%s=[%s]:%s:%s'" "$name" "$text" "${name#--}" "$action"
        ;;
      *)
        # One row stands for all arguments of a command.
        [[ $command != "$arguments_of" ]] || continue
        arguments_of=$command
        printf " \\\\\n        '*:%s:%s'" "$name" "$action"
        ;;
    esac
  done < <(escape_zsh <<<"$table")
  printf ' ;;\n  esac\n}\n\n_cmapsim "$@"\n'
}

case $shell in
  bash) for_bash ;;
  zsh) for_zsh ;;
  *)
    echo "completion.sh: $shell: unknown shell; expected bash or zsh" >&2
    exit 2
    ;;
esac
