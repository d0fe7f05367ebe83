order: 70
what:
  en: Automatic promotion, with a watchdog in place of fencing
  de: Automatische Hochstufung, mit einem Watchdog statt Fencing
change:
  en: have Pacemaker promote the standby, with watchdog self-fencing (SBD) of a node that hangs or loses its quorum
  de: Pacemaker den Standby hochstufen lassen; ein Watchdog (SBD) setzt einen Knoten zurück, der hängt oder sein Quorum verliert
cost:
  en: >-
    A node that loses its quorum or stalls for 7 s is reset: the standby, whenever its link drops for more than 3 s.
    Uploads then wait for about 20 s, and so do downloads of files that are not in memory.
    After a failover the service stays on the standby until you run fail-back there, which is a second outage.
  de: >-
    Ein Knoten, der sein Quorum verliert oder 7 s stockt, wird zurückgesetzt: der Standby, sooft seine Leitung länger als 3 s ausfällt.
    Uploads warten dann etwa 20 s, ebenso Downloads von Dateien, die nicht im Speicher liegen.
    Nach einem Failover bleibt der Dienst auf dem Standby, bis Sie dort fail-back aufrufen, was ein zweiter Ausfall ist.
before:
  en: Both nodes must boot without help, and whatever else runs on them must stand a reset.
  de: Beide Knoten müssen ohne Hilfe starten, und was sonst auf ihnen läuft, muss einen Reset vertragen.
unproven:
  en: A hardware watchdog. The staging copy has softdog, which cannot reset a kernel that hangs.
  de: Ein Hardware-Watchdog. Die Staging-Kopie hat softdog, der einen hängenden Kernel nicht zurücksetzen kann.
needs: [pod-follows-volume, third-vote]
unless: [tiebreaker]
proven_by: [isolate-prod, isolate-mirror, sweep-home-link, sweep-prod, sweep-third-member]
also_changes: [kill-prod, freeze-prod, power-cycle-prod, reboot-each-node, restart-each-daemon, restart-control-while-mirror-is-away]
stops_service: true
parts:
  - on: [primary, standby]
    script: member.sh
    packages: [pacemaker, pacemaker-cli-utils, resource-agents, sbd, psmisc]
    cost:
      en: needrestart leaves Pacemaker, Corosync and SBD alone, so they keep old libraries until you restart them.
      de: needrestart lässt Pacemaker, Corosync und SBD in Ruhe; sie behalten alte Bibliotheken, bis Sie sie neu starten.
  - {on: [primary], script: resources.sh}
cluster_file:
  # Promoting by hand would now work against Pacemaker.
  runbook:
    steps:
      - {name: wait for Pacemaker, on: "{standby}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore:
      - {name: fail back, on: "{standby}", run: [/usr/local/sbin/fail-back, "{primary}"], timeout: 4min}
      - {name: wait for the volume, on: "{primary}", run: [mountpoint, -q, "{volume}"], attempts: 120}
    restore_after_takeover: true
