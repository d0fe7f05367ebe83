order: 10
what:
  en: A short resync after a crash
  de: Ein kurzer Abgleich nach einem Absturz
change:
  en: shrink DRBD's activity log to 257 al-extents
  de: das Activity Log von DRBD auf 257 al-extents verkleinern
cost:
  en: Writes that are spread over more than 1 GiB are slower, and a resync takes at least 1 MiB/s of the link.
  de: Schreibvorgänge, die sich über mehr als 1 GiB verteilen, werden langsamer, und ein Abgleich belegt mindestens 1 MiB/s der Leitung.
proven_by: [power-cycle-prod]
parts:
  - {on: [standby, primary], also_on: [tiebreaker], script: drbd.sh}
