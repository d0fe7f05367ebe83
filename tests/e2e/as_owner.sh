# as_owner: uses the lab of lab_functions.sh as real machines are used, through a cluster file that `init` writes.
cluster=$work/home.yaml result=$work/home/runs/latest/result.json

# In the lab's network, and in a folder of its own, as an owner's: no scenarios lie there.
mkdir "$work/home"
ernstfall() { (cd "$work/home" && "$program" lab exec --lab "$lab" -- "$program" "$@"); }
ends_well() { ends_with_a_result "$work/home/runs" "$work/$1.log" ernstfall "$@"; }
run() { ends_well run "$1" --cluster "$cluster" --yes; }
init() { # USER OPTION...
  local nodes
  mapfile -t nodes < <(sed "s/.* /$1@/" "$work/addresses")
  rm -f "$cluster"
  ends_well init "${nodes[@]}" "${@:2}" --output "$cluster" --identity "$files/id" --known-hosts "$files/known_hosts" \
    --power "$program lab power --lab $lab" || return
  # A lab has only just booted, and is cut again and again.
  echo 'guards: {settle_before_cut: 0s}' >>"$cluster"
}
set_guard() { sed -i "s/^guards: {/&$1: $2, /" "$cluster"; } # KEY VALUE
drop_guard() { sed -i "/^guards:/s/$1: [^,]*, //" "$cluster"; } # KEY

# Whether the file $said has a pattern, wherever its lines were wrapped.
has_said() { tr -s '\n ' ' ' <"$said" | grep -qE -- "$1"; }
