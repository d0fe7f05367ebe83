# shellcheck shell=sh
# With OC_ASYNC_UPLOADS=false, OpenCloud releases a file before its postprocessing has judged it.

# The running programs are asked, because the setting may come from a Secret, a unit or a file.
postprocessing_steps() {
  for pid in $(pgrep -x 'opencloud|ocis'); do
    settings=$(tr '\0' '\n' <"/proc/$pid/environ" |
      grep -E '^(POSTPROCESSING_STEPS|OC_CONFIG_DIR|HOME)=' || true)
    printf '%s\n' "$settings" | sed -n 's/^POSTPROCESSING_STEPS=//p'
    places=$(printf '%s\n' "$settings" |
      sed -n 's/^OC_CONFIG_DIR=//p; s|^HOME=\(.*\)|\1/.opencloud/config|p')
    for place in $places /etc/opencloud; do
      grep -hsE '^ *(steps:|- )' "/proc/$pid/root$place/opencloud.yaml" \
        "/proc/$pid/root$place/postprocessing.yaml" | grep -owE 'virusscan|policies' || true
    done
  done
}

refuse_postprocessing() { # STEPS
  judges=$(printf '%s\n' "$1" | tr ', ' '\n' | grep -vxE 'delay|' | sort -u | paste -s -d ,)
  [ -z "$judges" ] ||
    die "OpenCloud's postprocessing has $judges, which blocks no file with this step's" \
      "OC_ASYNC_UPLOADS=false; do without one of the two"
}
need_no_postprocessing() { refuse_postprocessing "$(postprocessing_steps)"; }
