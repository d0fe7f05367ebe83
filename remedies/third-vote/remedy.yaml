order: 60
what:
  en: A third vote
  de: Eine dritte Stimme
change:
  en: prepare an automatic failover by setting up Corosync, with a third vote from a node without data
  de: für ein automatisches Failover Corosync einrichten, mit einer dritten Stimme von einem Knoten ohne Daten
cost:
  en: Corosync on both nodes with data, and a small daemon on a third.
  de: Corosync auf beiden Knoten mit Daten und ein kleiner Dienst auf einem dritten.
before:
  en: >-
    Open UDP 5405 between the nodes with data, and TCP 5403 to the witness. The change makes keys that encrypt and authenticate both.
    The standby's way to the Primary must not lead through the witness.
  de: >-
    Öffnen Sie UDP 5405 zwischen den Knoten mit Daten und TCP 5403 zum Zeugen. Die Änderung erzeugt Schlüssel, die beides verschlüsseln und beglaubigen.
    Der Weg vom Standby zum Primary darf nicht über den Zeugen führen.
unless: [tiebreaker]
proven_by: [partition-prod-from-mirror]
parts:
  - {on: [witness], script: witness.sh, packages: [corosync-qnetd], opens: [5403]}
  - on: [primary, standby]
    script: member.sh
    packages: [corosync, corosync-qdevice]
    keys: {certificate: witness, authkey: primary}
