order: 35
what:
  en: A resync leaves half of the link to users
  de: Ein Abgleich lässt den Benutzern die halbe Leitung
change:
  en: limit DRBD's c-max-rate to half of the link
  de: c-max-rate von DRBD auf die halbe Leitung begrenzen
cost:
  en: A long resync takes at least twice as long, and there is no second copy meanwhile.
  de: Ein langer Abgleich dauert mindestens doppelt so lange, und so lange fehlt die zweite Kopie.
proven_by: [reboot-mirror]
also_changes: [kill-prod-attended]
parts:
  - on: [standby, primary]
    also_on: [tiebreaker]
    script: drbd.sh
    cost:
      en: The activity log shrinks to what that rate sends in nine minutes, which slows widely scattered writes.
      de: Das Activity Log schrumpft auf das, was diese Rate in neun Minuten sendet; weit verstreute Schreibvorgänge werden langsamer.
