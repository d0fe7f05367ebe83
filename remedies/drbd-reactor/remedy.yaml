order: 71
what:
  en: Automatic promotion by DRBD 9's quorum
  de: Automatische Hochstufung durch das Quorum von DRBD 9
change:
  en: have drbd-reactor's promoter promote the standby; DRBD's quorum keeps a lost Primary from writing, and a watchdog resets one that hangs
  de: den Promoter von drbd-reactor den Standby hochstufen lassen; das DRBD-Quorum hält einen verlorenen Primary vom Schreiben ab, und ein Watchdog setzt einen hängenden zurück
cost:
  en: >-
    A Primary that stalls for 15 s is reset, and one that loses both other members stops serving.
    The service returns to the Primary by itself, which is a second outage.
  de: >-
    Ein Primary, der 15 s stockt, wird zurückgesetzt, und einer, der beide anderen Mitglieder verliert, stellt den Dienst ein.
    Der Dienst kehrt von selbst zum Primary zurück, was ein zweiter Ausfall ist.
before:
  en: Install drbd-reactor and drbd-utils 9.29 or later on both nodes with data; Debian 12 has neither. They must boot without help.
  de: Installieren Sie drbd-reactor und drbd-utils ab 9.29 auf beiden Knoten mit Daten; Debian 12 hat beides nicht. Sie müssen ohne Hilfe starten.
unproven:
  en: A hardware watchdog. The twin has softdog, which cannot reset a kernel that hangs.
  de: Ein Hardware-Watchdog. Der Zwilling hat softdog, der einen hängenden Kernel nicht zurücksetzen kann.
needs: [pod-follows-volume]
proven_by: [isolate-prod, freeze-prod]
stops_service: true
parts:
  - {on: [primary, standby], script: promoter.sh, packages: [resource-agents, psmisc]}
cluster_file:
  # Promoting by hand would now work against the promoter.
  runbook:
    steps:
      - {name: wait for the promoter, on: "{standby}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore:
      - {name: wait for the way back, on: "{primary}", run: [mountpoint, -q, "{volume}"], attempts: 300}
