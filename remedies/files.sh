# shellcheck shell=sh
# How a step changes files, so that it can take back the whole step, or only its latest renewal.

# What the `apply` that is under way has changed.
attempt=$kept/attempt

keep_in() { # FOLDER FILE: before its first change
  [ ! -e "$1/before$2" ] && [ ! -e "$1/absent$2" ] || return 0
  if [ -e "$2" ]; then
    mkdir -p "$1/before${2%/*}" && cp -p "$2" "$1/before$2"
  else
    mkdir -p "$1/absent${2%/*}" && : >"$1/absent$2"
  fi
  sync -f "$1"
}
keep_for_revert() { ! is_renewal || keep_in "$attempt" "$1"; } # FILE
keep() { # FILE
  keep_in "$kept" "$1"
  keep_for_revert "$1"
}

# A renewal that fails runs the command after it has put its files back.
on_revert() { # COMMAND-LINE
  is_renewal || return 0
  grep -qsxF -- "$1" "$attempt/afterwards" || printf '%s\n' "$1" >>"$attempt/afterwards"
}

# For a file that the owner may edit too, so that `check` does not compare it.
put_editable() { # FILE [MODE]: from standard input
  keep "$1"
  mkdir -p "${1%/*}"
  (umask 077 && cat >"$1.new")
  if ! cmp -s "$1.new" "$1"; then
    # The owner may have edited it since the first time.
    [ ! -e "$1" ] || { mkdir -p "$kept/replaced${1%/*}" && cp -p "$1" "$kept/replaced$1"; }
    ! is_renewal || : >"$attempt/changed"
  fi
  chmod "${2:-$(stat -c %a "$1" 2>/dev/null || echo 644)}" "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
}

put() { # FILE [MODE]: from standard input
  put_editable "$@"
  printf '%s\n' "$1" >>"$kept/files"
}

edit() { # FILE COMMAND...: the file becomes what the command makes of it
  file=$1
  shift
  text=$("$@" <"$file")
  printf '%s\n' "$text" | put_editable "$file"
}

# Somebody may have edited them since, so what they hold now is kept too.
restore_from() { # FOLDER
  for was in before absent; do
    [ ! -d "$1/$was" ] || find "$1/$was" -type f | while read -r copy; do
      file=${copy#"$1/$was"}
      keep_for_revert "$file"
      keep_for_revert "$copy"
      mkdir -p "$1/undone${file%/*}"
      [ ! -e "$file" ] || mv "$file" "$1/undone$file"
      if [ $was = before ]; then mv "$copy" "$file"; else rm "$copy"; fi
    done
  done
  systemctl daemon-reload
}
restore_files() { restore_from "$kept"; }
