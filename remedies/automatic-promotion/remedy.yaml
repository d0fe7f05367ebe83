order: 70
what:
  en: Automatic promotion, with a watchdog in place of fencing
  de: Automatische Hochstufung, mit einem Watchdog statt Fencing
change:
  en: have Pacemaker promote the standby, with watchdog self-fencing (SBD) of a node that hangs or loses its quorum
  de: Pacemaker den Standby hochstufen lassen; ein Watchdog (SBD) setzt einen Knoten zurück, der hängt oder sein Quorum verliert
cost:
  en: >-
    WARNING: when the standby's line drops for 7 to 10 s, the healthy Primary can reset itself.
    A node that loses its quorum or stalls for 7 s is reset: the standby, whenever its line drops. Uploads wait meanwhile.
    The service returns to the Primary by itself, which is a second outage.
  de: >-
    WARNUNG: Fällt die Leitung des Standby für 7 bis 10 s aus, kann sich der gesunde Primary zurücksetzen.
    Ein Knoten, der sein Quorum verliert oder 7 s stockt, wird zurückgesetzt: der Standby bei jedem Ausfall seiner Leitung. Uploads warten so lange.
    Der Dienst kehrt von selbst zum Primary zurück, was ein zweiter Ausfall ist.
before:
  en: Do not take this step behind a home line, where a drop of 7 to 10 s can reset the healthy Primary. Both nodes must boot without help, and whatever else runs on them must stand a reset.
  de: Nicht hinter einem Heimanschluss umsetzen; dort kann ein Ausfall von 7 bis 10 s den gesunden Primary zurücksetzen. Beide Knoten müssen ohne Hilfe starten, und was sonst auf ihnen läuft, muss einen Reset vertragen.
unproven:
  en: A hardware watchdog. The twin has softdog, which cannot reset a kernel that hangs.
  de: Ein Hardware-Watchdog. Der Zwilling hat softdog, der einen hängenden Kernel nicht zurücksetzen kann.
needs: [pod-follows-volume, third-vote]
unless: [tiebreaker]
proven_by: [isolate-prod, isolate-mirror]
stops_service: true
parts:
  - {on: [primary, standby], script: member.sh, packages: [pacemaker, pacemaker-cli-utils, resource-agents, sbd, psmisc]}
  - {on: [primary], script: resources.sh}
cluster_file:
  # Promoting by hand would now work against Pacemaker.
  runbook:
    steps:
      - {name: wait for Pacemaker, on: "{standby}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore:
      - {name: wait for the way back, on: "{primary}", run: [mountpoint, -q, "{volume}"], attempts: 300}
