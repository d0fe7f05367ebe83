order: 55
what:
  en: Automatic promotion by DRBD 9's quorum
  de: Automatische Hochstufung durch das Quorum von DRBD 9
change:
  en: have drbd-reactor's promoter promote the standby; DRBD's quorum keeps a lost Primary from writing, and a watchdog resets one that hangs
  de: den Promoter von drbd-reactor den Standby hochstufen lassen; das DRBD-Quorum hält einen verlorenen Primary vom Schreiben ab, und ein Watchdog setzt einen hängenden zurück
cost:
  en: >-
    A Primary that stalls for 15 s is reset, and one that loses both other members stops serving.
    After a failover the service stays on the standby until you run fail-back there, which is a second outage.
  de: >-
    Ein Primary, der 15 s stockt, wird zurückgesetzt, und einer, der beide anderen Mitglieder verliert, stellt den Dienst ein.
    Nach einem Failover bleibt der Dienst auf dem Standby, bis Sie dort fail-back aufrufen, was ein zweiter Ausfall ist.
before:
  en: Install drbd-reactor 1.9 and drbd-utils 9.29, or later ones, on both nodes with data; Debian has neither. The nodes must boot without help.
  de: Installieren Sie drbd-reactor ab 1.9 und drbd-utils ab 9.29 auf beiden Knoten mit Daten; Debian hat beides nicht. Die Knoten müssen ohne Hilfe starten.
to_fit:
  en: >-
    This is the gentler way to HA: no node is reset when a link drops. It takes LINBIT's DRBD 9 module, built anew for each kernel, on three nodes;
    the third as a member without a disk, with `quorum majority`; and drbd-reactor. Debian has none of these.
  de: >-
    Das ist der schonendere Weg zu HA: Kein Knoten wird zurückgesetzt, wenn eine Leitung ausfällt. Nötig sind das DRBD-9-Modul von LINBIT, für jeden Kernel neu gebaut, auf drei Knoten;
    der dritte als Mitglied ohne Datenträger, mit `quorum majority`; und drbd-reactor. Debian hat nichts davon.
unproven:
  en: A hardware watchdog. The staging copy has softdog, which cannot reset a kernel that hangs.
  de: Ein Hardware-Watchdog. Die Staging-Kopie hat softdog, der einen hängenden Kernel nicht zurücksetzen kann.
needs: [pod-follows-volume]
proven_by: [isolate-prod, freeze-prod, sweep-home-link, sweep-prod, sweep-third-member]
also_changes: [kill-prod, power-cycle-prod, reboot-each-node, restart-each-daemon, restart-control-while-mirror-is-away]
stops_service: true
parts:
  - {on: [tiebreaker], script: tiebreaker.sh}
  - on: [primary, standby]
    script: promoter.sh
    packages: [resource-agents, psmisc]
    cost:
      en: needrestart leaves the unit that mounts the volume alone, so it keeps old libraries until the next failover or reboot.
      de: needrestart lässt die Unit in Ruhe, die das Volume einhängt; sie behält alte Bibliotheken bis zum nächsten Failover oder Neustart.
cluster_file:
  # Promoting by hand would now work against the promoter.
  runbook:
    steps:
      - {name: wait for the promoter, on: "{standby}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore:
      - {name: fail back, on: "{standby}", run: [/usr/local/sbin/fail-back, "{primary}"], timeout: 4min}
      - {name: wait for the volume, on: "{primary}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore_after_takeover: true
