order: 35
what:
  en: A resync leaves half of the line to users
  de: Ein Abgleich lässt den Benutzern die halbe Leitung
cost:
  en: A long resync takes at least twice as long, and there is no second copy meanwhile.
  de: Ein langer Abgleich dauert mindestens doppelt so lange, und so lange fehlt die zweite Kopie.
proven_by: [reboot-mirror]
parts:
  - {on: [standby, primary], script: drbd.sh}
