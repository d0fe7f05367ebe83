#!/usr/bin/env bash
# pictures: photographs a page for the manual. Sourced by a script that has $top and $work.
take_picture() { # PAGE NAME HEIGHT
  local as_root=()
  [ "$(id -u)" -ne 0 ] || as_root=(--no-sandbox)
  chromium --headless --disable-gpu --disable-background-networking --disable-component-update --no-first-run --hide-scrollbars --log-level=3 \
    "${as_root[@]}" --user-data-dir="${work:?}/browser" --window-size="1100,$3" --screenshot="${top:?}/docs/images/$2.png" "file://$1"
}
