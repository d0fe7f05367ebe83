order: 60
what:
  en: A third vote
  de: Eine dritte Stimme
change:
  en: give Corosync a third vote, from corosync-qnetd on a node without data
  de: Corosync eine dritte Stimme geben, durch corosync-qnetd auf einem Knoten ohne Daten
cost:
  en: Corosync on both nodes with data, and a small daemon on a third. An upgrade of corosync-qdevice leaves it stopped; start it again, or the next drop of the line resets the Primary.
  de: Corosync auf beiden Knoten mit Daten und ein kleiner Dienst auf einem dritten. Ein Upgrade von corosync-qdevice hält ihn an; starten Sie ihn wieder, sonst setzt der nächste Leitungsausfall den Primary zurück.
before:
  en: >-
    Votes travel unencrypted (UDP 5405, TCP 5403), so the three addresses must be on a private network or VPN.
    The standby's way to the Primary must not lead through the witness. Start corosync-qdevice again after each upgrade of its package.
  de: >-
    Die Stimmen reisen unverschlüsselt (UDP 5405, TCP 5403); die drei Adressen müssen daher in einem privaten Netz oder VPN liegen.
    Der Weg vom Standby zum Primary darf nicht über den Zeugen führen. Starten Sie corosync-qdevice nach jedem Upgrade seines Pakets wieder.
unless: [tiebreaker]
proven_by: [partition-prod-from-mirror]
parts:
  - {on: [witness], script: witness.sh, packages: [corosync-qnetd]}
  - {on: [primary, standby], script: member.sh, packages: [corosync, corosync-qdevice]}
