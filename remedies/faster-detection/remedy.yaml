order: 20
what:
  en: DRBD notices a lost peer sooner
  de: DRBD bemerkt einen verlorenen Partner früher
change:
  en: have DRBD ping its peer every 3 s (ping-int, connect-int)
  de: DRBD seinen Partner alle 3 s anpingen lassen (ping-int, connect-int)
cost:
  en: A link that stalls for five seconds counts as cut, and a short resync follows.
  de: Eine Leitung, die fünf Sekunden stockt, gilt als getrennt; danach folgt ein kurzer Abgleich.
proven_by: [isolate-mirror]
also_changes: [sweep-home-link]
parts:
  - {on: [standby, primary], also_on: [tiebreaker], script: drbd.sh}
