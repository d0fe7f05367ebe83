order: 35
what:
  en: A resync leaves half of the line to users
  de: Ein Abgleich lässt den Benutzern die halbe Leitung
change:
  en: limit DRBD's c-max-rate to half of the line
  de: c-max-rate von DRBD auf die halbe Leitung begrenzen
cost:
  en: A long resync takes at least twice as long, and there is no second copy meanwhile.
  de: Ein langer Abgleich dauert mindestens doppelt so lange, und so lange fehlt die zweite Kopie.
proven_by: [reboot-mirror]
also_changes: [kill-prod-attended]
parts:
  - {on: [standby, primary], script: drbd.sh}
