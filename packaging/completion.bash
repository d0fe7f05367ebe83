# Completion of ernstfall for bash. Commands and options are those that --help names, so they are always right.
_ernstfall() {
  local cur prev words cword
  _init_completion || return
  local program=$1 command='' word
  for word in "${words[@]:1:cword-1}"; do
    [[ $word == -* ]] || { command=$word; break; }
  done
  case $prev in
    --cluster | --trace) _filedir; return ;;
    --runs | --output | --scenarios | --metrics) _filedir -d; return ;;
    --lang) COMPREPLY=($(compgen -W 'en de' -- "$cur")); return ;;
    --lab)
      COMPREPLY=($(compgen -W "$("$program" lab list 2>/dev/null | awk '{print $1}')" -- "$cur"))
      return ;;
  esac
  if [[ $cur == -* ]]; then
    COMPREPLY=($(compgen -W "$(_parse_help "$program" "$command --help")" -- "$cur"))
  elif [[ -z $command || ( $command == lab && $prev == lab ) ]]; then
    COMPREPLY=($(compgen -W "$("$program" $command --help |
      sed -n '/^\(Subcommands\|Commands .*\):$/I,/^$/s/^  \([a-z][a-z-]*\).*/\1/p')" -- "$cur"))
  elif [[ $command == inject && $prev == inject ]]; then
    COMPREPLY=($(compgen -W "$("$program" list faults | sed -n 's/^\([a-z][^ ]*\).*/\1/p')" -- "$cur"))
  else
    _filedir
  fi
} && complete -F _ernstfall ernstfall
