#!/bin/sh
# measure: how much of an effect is to be seen in the packets that a queue of ours gets.
# shellcheck disable=SC2046 # lists are split into words
. ./tc.sh

# Each FUNCTION:AT_LEAST:PACKETS:PATIENCE: a function below that measures; how much it has to find; packets that it sends;
# seconds that it waits for an answer.
effects=$6 patience=$((3 * time_scale))
some_port=${ports%%[,-]*}
for_each_effect() { # COMMAND...: with $measured, $at_least, $packets and $patience
  for effect in $effects; do
    patience=$((${effect##*:} * time_scale)) effect=${effect%:*}
    packets=${effect##*:} effect=${effect%:*}
    at_least=${effect##*:} measured=${effect%:*}
    "$@"
  done
}

# An answered connection and a refused one are both a round trip. bash's own clock: starting it would
# be counted otherwise.
connect() { # PEER PORT: microseconds, or nothing when nobody answers
  timeout "$patience" bash -c 'a=${EPOCHREALTIME/./}; { true 3<>"/dev/tcp/$1/$2"; } 2>/dev/null; echo $((${EPOCHREALTIME/./} - a))' - "$1" "$2"
}
# Prints: answers, their least and mean time in microseconds.
ask() { # PEER COUNT
  who=$1 count=$2
  if [ "$ports" = any ]; then
    timeout -s INT $((patience + 8 + count / 5)) ping -n -c "$count" -i 0.2 -W "$patience" "$who" 2>&1
  else
    for n in $(seq "$count"); do
      t=$(connect "$who" "$some_port") && echo "64 bytes from $who: time=$t us"
    done
  fi | awk -v effects="$effects" '
    !/bytes from/ || /DUP!/ {next}
    {
      match($0, /time=[0-9.]+/); us = substr($0, RSTART + 5, RLENGTH - 5) * ($0 ~ / us$/ ? 1 : 1000)
      if (answers == 0 || us < least) least = us
      time[answers++] = us
    }
    END {
      # A request for a connection that got lost is sent again after a second: that is no delay.
      most = effects ~ /lost:/ ? least + 900000 : 1e12
      for (i = 0; i < answers; i++) if (time[i] < most) {sum += time[i]; n++}
      printf "%d %d %d\n", answers, least, n ? sum / n : 0
    }'
}
# Many packets at once. Where only some ports are hit: datagrams for what goes out, and connections,
# whose answers come in.
poke() { # PEER COUNT SIZE [AT_ONCE]
  if [ "$ports" = any ]; then
    timeout -s INT 10 ping -q -n -c "$2" -l "${4:-1}" -i 0.01 -W 1 -s "$3" "$1" >/dev/null 2>&1
  else
    bash -c 'exec 3>"/dev/udp/$1/$2" || exit; for ((i = 0; i < $3; i++)); do printf "%0$4d" 0 >&3; done' - "$1" "$some_port" "$2" "$3" 2>/dev/null
    for n in 1 2 3 4 5; do connect "$1" "$some_port" >/dev/null; done
  fi
}
# Of our queue. What an inner one drops for want of room, the outer one counts as well.
through() { # packets|dropped|overlimits
  for link in "ef${token}o" "ef${token}i"; do tc_show -s qdisc show dev "$link"; done |
    awk -v of="$1" '
      $1 == "qdisc" {inner = $4 == "parent"}
      $1 == "Sent" && of == "packets" && !inner {n += $4}
      $1 == "Sent" && of == "dropped" {n += inner ? -$7 : $7}
      $1 == "Sent" && of == "overlimits" {n += $9}
      END {printf "%d\n", n}'
}
redirected() { # packets that the filters sent to our queue
  hooks | while read -r hook link; do
    for device in $(cat "$keep/devices"); do tc_show -s filter show dev "$device" "$hook" | awk -v l="$link" '
      $1 == "action" {us = index($0, "device " l)} us && $1 == "Sent" {n += $4} END {printf "%d\n", n}'; done
  done | awk '{n += $1} END {printf "%d\n", n}'
}
# Of what `watch` prints: how many were seen behind the queue, how many of them were overtaken in it,
# and how many damaged in it. A packet that is late, lost or double is none of these.
judge() { # out|in
  awk -v way="$1" '
    $1 == "arrived" && !($2 in place) {place[$2] = ++arrived; state[$2] = $3}
    $1 == way && !($2 in done) {
      done[$2] = 1
      number = $2
      if (way == "in") {if (!($2 in place) || state[$2] != "whole") next; number = place[$2]}
      seen++
      if (number + 0 < last) overtaken++; else last = number + 0
      if ($3 == "damaged") damaged++
    }
    END {printf "%d %d %d\n", seen, overtaken, damaged}'
}
can_measure() { for_each_effect can_measure_it; }
can_measure_it() {
  case $measured in
    later*) [ "$ports" = any ] || return 0 ;;
    overtaken | damaged)
      need perl perl-base
      [ "$ports" = any ] && [ "$direction" != out ] || return 0 ;;
    *) return 0 ;;
  esac
  for peer in $(asked); do ! ping -c 1 -W $((2 * time_scale)) "$peer" >/dev/null 2>&1 || return 0; done
  no "nobody of $peers answers a ping: the effect could not be seen"
}
measure_before() { for peer in $(asked); do echo "$peer $(ask "$peer" 5)"; done >"$keep/before"; }
measure() {
  [ "$(redirected)" -gt 0 ] || for peer in $(asked); do ask "$peer" 1 >/dev/null; done
  [ "$(redirected)" -gt 0 ] || no "no packet has been led through our queue"
  shown=$(for_each_effect measure_it) || exit 1
  say "$shown" | awk '{printf "%s%s", n++ ? "; " : "", $0} END {print ""}'
}
measure_it() { "$measured"; }

# ---- What is measured: shape.h has a name for each. ----

later() { # least|mean: the time by which that of some round trips has grown, in microseconds for each way
  seen='' ways=1
  [ "$direction" != both ] || ways=2
  wanted=$((ways * at_least))
  while read -r peer had least mean; do
    [ "$had" -gt 0 ] || continue
    set -- "${1:-least}" $(ask "$peer" "$packets")
    [ "$2" -gt 0 ] || no "$peer does not answer any more"
    rise=$(($3 - least))
    [ "$1" = least ] || rise=$(($4 - mean))
    [ "$rise" -ge "$wanted" ] || no "the round trip to $peer takes $((rise / 1000)) ms more; expected at least $((wanted / 1000)) ms"
    seen="$seen${seen:+, }$((rise / 1000)) ms to $peer"
  done <"$keep/before"
  [ -n "$seen" ] || no "nobody who would answer had answered before the fault"
  say "round trips are longer by $seen"
}
later_on_average() { later mean; }
held_back() { # how often the queue made one of many packets at once wait
  before=$(through overlimits)
  for peer in $(asked); do poke "$peer" "$packets" 1400 "$packets"; done
  held=$(($(through overlimits) - before)) left=$patience
  # They may come to it late.
  while [ "$held" -lt "$at_least" ] && [ "$left" -gt 0 ]; do
    sleep 1
    held=$(($(through overlimits) - before)) left=$((left - 1))
  done
  [ "$held" -ge "$at_least" ] || no "a burst of $packets packets was not held back"
  say "a burst of $packets packets was held back $held times; $(through dropped) packets lost so far"
}
lost() {
  for peer in $(asked); do poke "$peer" "$packets" 56; done
  lost=$(through dropped)
  [ "$lost" -ge "$at_least" ] || no "no packet was lost of $(through packets)"
  say "$lost packets lost of $((lost + $(through packets)))"
}
doubled() {
  for peer in $(asked); do poke "$peer" "$packets" 56; done
  out=$(through packets) into=$(redirected)
  [ $((out - into)) -ge "$at_least" ] || no "$into packets went in and $out came out"
  say "of $into packets $out were made"
}
overtaken() { watched 2 overtaken; }
damaged() { watched 3 damaged; }
watched() { # FIELD WORD: what `judge` prints there, for each way
  # Of each packet its own fate counts, and not all of them come back.
  count=$((packets * 12 / 5))
  [ $count -ge 100 ] || count=100
  [ $count -le 600 ] || count=600
  watched_port=0
  [ "$ports" = any ] || watched_port=$some_port
  perl - "$token" "$count" "$watched_port" "$patience" "ef${token}o" "ef${token}i" "$(tr '\n' ' ' <"$keep/devices")" $(asked) \
    >"$keep/watched" 2>"$keep/why" <<'EOF' || no "packets cannot be watched: $(tail -n 1 "$keep/why")"
. ./watch.pl
EOF
  which=$1 words=$2 found=
  for way in out in; do
    # Only what goes out can be made to have these ports.
    case $direction-$way-$ports in out-in-* | in-out-*) continue ;; both-in-any) ;; both-in-*) continue ;; esac
    set -- $(judge $way <"$keep/watched")
    hit=$3
    [ "$which" != 2 ] || hit=$2
    [ "$1" -gt 0 ] || no "none of our packets was seen behind the queue on its way $way"
    [ "$hit" -ge "$at_least" ] || no "of $1 packets on their way $way none was $words"
    found="$found${found:+, }$hit of $1 on their way $way"
  done
  say "$words in the queue: $found"
}
