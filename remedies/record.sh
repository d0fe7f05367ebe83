# shellcheck shell=sh
# What a node records about a step: its version, its files' hashes, and the script that removes it.

record_files='version hashes script applied'

# Releases up to 1.2.0 left only the copies of files. A first try that broke off does not count.
was_taken() {
  [ ! -e "$kept/unfinished" ] || return 1
  [ ! -e "$kept/applied" ] || return 0
  [ -z "$(find "$kept/before" "$kept/absent" -type f 2>/dev/null)" ] || return 0
  if_defined is_outdated false 2>/dev/null
}

changed_files() {
  [ ! -s "$kept/hashes" ] ||
    LC_ALL=C sha256sum --check --quiet "$kept/hashes" 2>/dev/null | sed 's/: FAILED.*//'
}
has_current_record() {
  [ "$(cat "$kept/version" 2>/dev/null)" = "${part_version:-}" ] && [ -z "$(changed_files)" ]
}

# Only root may read the hashes, because some of the files hold a short password.
write_record() {
  mkdir -p "$kept"
  chmod a+rx "${kept%/*/*}" "${kept%/*}" "$kept"
  for file in $record_files; do keep_for_revert "$kept/$file"; done
  sort -u "$kept/files" 2>/dev/null | while read -r file; do
    [ ! -e "$file" ] || sha256sum "$file"
  done | install -m 600 /dev/stdin "$kept/hashes"
  ! has_own_file || cmp -s "$0" "$kept/script" || install -m 600 "$0" "$kept/script"
  echo "${part_version:-}" | install -m 644 /dev/stdin "$kept/version"
  install -m 644 /dev/stdin "${kept%/*/*}/README" <note-for-administrators.txt
  rm -f "$kept/unfinished"
}

remove_record() {
  for file in $record_files files unfinished; do
    keep_for_revert "$kept/$file"
    rm -f "$kept/$file"
  done
  set -- "${kept%/*/*}"/*/*/version
  [ -e "$1" ] || is_renewal || rm -f "${kept%/*/*}/README"
}

# For `ernstfall check`. A condition is broken if the script says so, and unknown if it only fails.
verify_record() {
  changed_files | sed "s|^|$remedy $part changed |"
  set +e
  said=$(set -e; if_defined still_holds true 2>&1)
  status=$?
  set -e
  [ $status != 0 ] || return 0
  said=$(printf '%s\n' "$said" | tail -n 1)
  case $said in
    "$remedy on $node: "*) echo "$remedy $part broken ${said#*: }" ;;
    *) echo "$remedy $part unknown ${said:-its conditions could not be tested}" ;;
  esac
}
