#!/bin/sh
# kubernetes: where K3s, RKE2 or kubeadm keep their files on this node, by what they were told.
#
# K3s, and RKE2, which is K3s with other names, takes a setting from its arguments, else from the last file of config.yaml.d
# that has it, else from config.yaml, else from its environment. It hides its arguments from ps: they are in its unit.

# KIND CONFIG: what k3s or rke2 was told, as NAME=VALUE; of the same name the last one counts. Nothing secret is among it.
kubernetes_told() {
  kind=$1 config=$2
  set -- part=unit
  for file in "/lib/systemd/system/$kind"*.service "/usr/local/lib/systemd/system/$kind"*.service \
    "/etc/systemd/system/$kind"*.service "/etc/systemd/system/$kind"*.service.d/*.conf "/etc/init.d/$kind"*; do
    [ ! -f "$file" ] || [ ! -r "$file" ] || set -- "$@" "$file"
  done
  set -- "$@" part=config
  for file in "$config" "$config".d/*.y*ml; do
    [ ! -f "$file" ] || [ ! -r "$file" ] || set -- "$@" "$file"
  done
  [ $# -gt 2 ] || return 0
  awk -v kind="$kind" '
    function long(name) { return name == "d" ? "data-dir" : name == "o" ? "write-kubeconfig" : name == "c" ? "config" : name }
    function tell(name, value) {
      if (value != "" && name ~ /^(config|data-dir|write-kubeconfig|etcd-snapshot-dir|kube[a-z-]*-arg)$/) print name "=" value
    }
    function scalar(text,  quote) {
      sub(/^[ \t]+/, "", text)
      quote = substr(text, 1, 1)
      if (quote == "\"" || quote == "\047") { text = substr(text, 2); return substr(text, 1, index(text quote, quote) - 1) }
      sub(/(^|[ \t]+)#.*/, "", text); sub(/[ \t\r]+$/, "", text)
      return text
    }
    # As systemd and the shell: into words[1] and so on.
    function split_words(text,  i, c, quote, word, open, n) {
      for (i = 1; i <= length(text); i++) {
        c = substr(text, i, 1)
        if (quote == "" && (c == " " || c == "\t")) { if (open) words[++n] = word; word = ""; open = 0; continue }
        open = 1
        if (c == "\\") word = word substr(text, ++i, 1)
        else if (quote == "" && (c == "\"" || c == "\047")) quote = c
        else if (c == quote) quote = ""
        else word = word c
      }
      if (open) words[++n] = word
      return n + 0
    }
    function with_variables(text,  done, name) {
      while (match(text, /[$][{]?[A-Za-z_][A-Za-z0-9_]*[}]?/)) {
        name = substr(text, RSTART, RLENGTH); gsub(/[${}]/, "", name)
        done = done substr(text, 1, RSTART - 1) environment[name]
        text = substr(text, RSTART + RLENGTH)
      }
      return done text
    }
    function read_environment(file,  line) {
      while ((getline line < file) > 0) {
        sub(/^[ \t]*(export[ \t]+)?/, "", line)
        if (line ~ /^[A-Za-z_][A-Za-z0-9_]*=/) environment[substr(line, 1, index(line, "=") - 1)] = scalar(substr(line, index(line, "=") + 1))
      }
      close(file)
    }

    function take_unit_line(line,  value) {
      value = substr(line, index(line, "=") + 1)
      if (line ~ /^EnvironmentFile=/) { sub(/^-/, "", value); gsub(/%[Nnp]/, unit, value); files[unit] = files[unit] " " value }
      if (line ~ /^Environment=/) own[unit] = own[unit] " " value
      if (line ~ /^ExecStart=/ && (value ~ "(^|/)" kind "[ \t]" || value == "")) command[unit] = value
      if (line ~ /^command_args=/) { sub(/^"/, "", value); command[unit] = kind " " value } # OpenRC
    }

    held != "" && FNR == 1 { take_unit_line(held); held = "" } # the file before ended with a backslash
    part == "unit" {
      if (FNR == 1) {
        unit = FILENAME
        added = sub(/[.]d\/[^\/]*$/, "", unit); sub(/.*\//, "", unit); sub(/[.]service$/, "", unit)
        if (!added) files[unit] = command[unit] = own[unit] = "" # it stands in for one of the same name
        if (FILENAME ~ /\/init[.]d\//) files[unit] = " /etc/rancher/" kind "/" kind ".env"
      }
      if (held != "" && /^[ \t]*[#;]/) next
      line = held $0; held = ""
      if (line ~ /\\$/) { held = substr(line, 1, length(line) - 1) " "; next }
      take_unit_line(line)
      next
    }
    FNR == 1 { key = "" }
    /^[ \t]*(#|$)/ { next }
    /^[ \t]*-[ \t]/ { sub(/^[ \t]*-[ \t]+/, ""); if (key != "") list[key] = list[key] "\n" scalar($0); next }
    match($0, /^[ \t]*["\047]?[A-Za-z0-9-]+[+]?["\047]?[ \t]*:/) {
      key = substr($0, 1, RLENGTH - 1); value = substr($0, RLENGTH + 1)
      gsub(/[ \t"\047]/, "", key)
      more = sub(/[+]$/, "", key); key = long(key)
      if (!more) list[key] = ""
      if (value ~ /^[ \t]*\[/) {
        gsub(/^[ \t]*\[|\].*$/, "", value)
        n = split(value, items, ",")
        for (i = 1; i <= n; i++) list[key] = list[key] "\n" scalar(items[i])
      } else if (scalar(value) != "") list[key] = list[key] "\n" scalar(value)
    }

    END {
      if (held != "") take_unit_line(held)
      for (unit in command) {
        if (command[unit] == "") continue
        n = split_words(own[unit])
        for (i = 1; i <= n; i++) environment[substr(words[i], 1, index(words[i], "=") - 1)] = substr(words[i], index(words[i], "=") + 1)
        n = split(files[unit], items, " ")
        for (i = 1; i <= n; i++) read_environment(items[i])
      }
      prefix = toupper(kind) "_"
      tell("data-dir", environment[prefix "DATA_DIR"])
      tell("write-kubeconfig", environment[prefix "KUBECONFIG_OUTPUT"])
      for (key in list) { n = split(list[key], items, "\n"); for (i = 2; i <= n; i++) tell(key, items[i]) }
      for (unit in command) {
        n = split_words(with_variables(command[unit]))
        for (i = 2; i <= n && words[i] != "server" && words[i] != "agent"; i++);
        if (i <= n && words[i] == "server") print "server=yes"
        for (i++; i <= n; i++) {
          if (words[i] !~ /^-/) continue
          name = words[i]; sub(/^--?/, "", name)
          if (name ~ /=/) { value = substr(name, index(name, "=") + 1); sub(/=.*/, "", name) }
          else if (long(name) ~ /^(config|data-dir|write-kubeconfig|etcd-snapshot-dir|.*-arg)$/) value = words[++i]
          else continue
          tell(long(name), value)
        }
      }
      tell("config", environment[prefix "CONFIG_FILE"])
    }' "$@"
}

# Sets what is said below. It starts one program where K3s or RKE2 is, and else none.
find_kubernetes() {
  newline='
'
  for kind in k3s rke2; do
    for file in "/etc/rancher/$kind" "/var/lib/rancher/$kind" "/etc/systemd/system/$kind"*.service \
      "/usr/local/lib/systemd/system/$kind"*.service "/lib/systemd/system/$kind"*.service "/etc/init.d/$kind"*; do
      [ ! -e "$file" ] || break
    done
    [ -e "$file" ] || continue
    kubernetes=$kind                        # k3s, rke2 or kubeadm; empty: none of them
    kubernetes_data=/var/lib/rancher/$kind  # its folder
    kubernetes_snapshots=                   # those of etcd
    kubernetes_server=                      # yes: it was told to be a control node
    kubernetes_unread=                      # a file that may say more, and that this user may not read
    kubeconfig=/etc/rancher/$kind/$kind.yaml # the key of whoever may do all, on a control node
    config=/etc/rancher/$kind/config.yaml
    kubernetes_settings=$(kubernetes_told $kind $config)
    case $newline$kubernetes_settings in
      *"${newline}config="*)
        other=$newline$kubernetes_settings
        other=${other##*"${newline}config="}
        other=${other%%"$newline"*}
        [ "$other" = $config ] || kubernetes_settings=$(kubernetes_told $kind "$other")
        ;;
    esac
    told=
    while IFS='=' read -r name value; do
      case $name in
        data-dir) kubernetes_data=${value%/} ;;
        write-kubeconfig) told=$value ;;
        etcd-snapshot-dir) kubernetes_snapshots=${value%/} ;;
        server) kubernetes_server=yes ;;
      esac
    done <<END
$kubernetes_settings
END
    [ -z "$told" ] || { [ ! -e "$told" ] && [ -e "$kubeconfig" ]; } || kubeconfig=$told
    kubernetes_snapshots=${kubernetes_snapshots:-$kubernetes_data/server/db/snapshots}
    for file in $config "/etc/systemd/system/$kind"*.env; do
      [ ! -e "$file" ] || [ -r "$file" ] || kubernetes_unread=$file
    done
    [ -e "$kubeconfig" ] || [ -L "$kubeconfig" ] || [ -d "$kubernetes_data/agent" ] || [ -n "$kubernetes_settings$kubernetes_unread" ] || continue
    return
  done
  kubernetes='' kubernetes_settings='' kubernetes_unread='' kubernetes_data='' kubernetes_snapshots='' kubernetes_server=''
  kubeconfig=/etc/kubernetes/admin.conf
  [ ! -e $kubeconfig ] && [ ! -e /etc/kubernetes/kubelet.conf ] || kubernetes=kubeadm
}

# kubectl, as the words to call it. K3s is one itself, RKE2 keeps one where no PATH leads.
kubernetes_client() {
  if command -v kubectl >/dev/null 2>&1; then
    echo kubectl
  elif command -v k3s >/dev/null 2>&1; then
    echo k3s kubectl
  else
    [ -x "$kubernetes_data/bin/kubectl" ] && echo "$kubernetes_data/bin/kubectl"
  fi
}
