
# Fills COMPREPLY with the lines of standard input.
_cmapsim_reply() { mapfile -t COMPREPLY; }

# Completes a program and its arguments, which follow after --.
_cmapsim_program() {
  local first=$1 current=$2
  if declare -F _command_offset >/dev/null; then
    _command_offset "$first"
    return
  fi
  compopt -o filenames 2>/dev/null
  if ((COMP_CWORD == first)); then
    _cmapsim_reply < <(compgen -c -- "$current"; compgen -f -- "$current")
  else
    _cmapsim_reply < <(compgen -f -- "$current")
  fi
}

_cmapsim_clauses() {
  "$1" explain "$2*" 2>/dev/null | sed -n 's/^\([a-z][^ ,]*\), .*/\1/p'
}

_cmapsim() {
  local current=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
  local command=${COMP_WORDS[1]} kind i
  COMPREPLY=()
  if ((COMP_CWORD == 1)); then
    _cmapsim_reply < <(compgen -W "$_cmapsim_commands --help --version" -- "$current")
    return
  fi
  for ((i = 2; i < COMP_CWORD; i++)); do
    [[ ${COMP_WORDS[i]} == -- ]] || continue
    _cmapsim_program $((i + 1)) "$current"
    return
  done
  # Bash splits --option=value into three words.
  if [[ $current == = ]]; then
    current=
  elif [[ $before == = ]]; then
    before=${COMP_WORDS[COMP_CWORD - 2]}
  fi
  kind=$(_cmapsim_value "$command $before")
  if [[ -z $kind && $current == -* ]]; then
    _cmapsim_reply < <(compgen -W "$(_cmapsim_options "$command")" -- "$current")
    return
  fi
  case ${kind:-argument} in
    text) ;;
    words*) _cmapsim_reply < <(compgen -W "$(tr '|' ' ' <<<"${kind#words }")" -- "$current") ;;
    directory) compopt -o filenames 2>/dev/null && _cmapsim_reply < <(compgen -d -- "$current") ;;
    clause) _cmapsim_reply < <(_cmapsim_clauses "$1" "$current") ;;
    argument)
      case $command in
        help) _cmapsim_reply < <(compgen -W "$_cmapsim_commands" -- "$current") ;;
        explain) _cmapsim_reply < <(_cmapsim_clauses "$1" "$current") ;;
        *) compopt -o filenames 2>/dev/null; _cmapsim_reply < <(compgen -f -- "$current") ;;
      esac
      ;;
    *) compopt -o filenames 2>/dev/null; _cmapsim_reply < <(compgen -f -- "$current") ;;
  esac
}
complete -F _cmapsim cmapsim
