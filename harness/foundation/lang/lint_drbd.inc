// lint_drbd: what `ernstfall check` looks for in DRBD.
MESSAGE(lint_disk, "a copy of the data is not up to date", "eine Kopie der Daten ist nicht aktuell")
MESSAGE(lint_disk_why, "Until it is, losing one node means losing the data.", "Bis sie es ist, bedeutet der Verlust eines Knotens den Verlust der Daten.")
MESSAGE(lint_connection, "two replicas are not connected", "zwei Repliken sind nicht verbunden")
MESSAGE(lint_connection_why, "New writes reach only one node; StandAlone never reconnects by itself and may mean a split brain.",
        "Was jetzt geschrieben wird, liegt nur auf einem Knoten; StandAlone verbindet sich nie von selbst und kann ein Split-Brain sein.")
MESSAGE(lint_connection_what, "{1} to {0}", "{1} zu {0}")
MESSAGE(lint_busy, "a resync or verify is in progress", "ein Abgleich oder eine Prüfung der Repliken läuft")
MESSAGE(lint_busy_why, "The target of a resync is unusable until it finishes; both slow down every write.",
        "Das Ziel eines Abgleichs ist bis zu dessen Ende unbrauchbar; beides bremst jeden Schreibvorgang.")
MESSAGE(lint_busy_what, "{0}, {1} % done", "{0}, {1} % erledigt")
MESSAGE(lint_busy_left, "{0}, {1} left", "{0}, noch {1}")
MESSAGE(lint_other_resources, "a DRBD resource outside the cluster file is degraded", "eine DRBD-Ressource außerhalb der Cluster-Datei ist gestört")
MESSAGE(lint_other_resources_why, "Restarting a node takes all its resources away, and one of them may have no other good copy.",
        "Ein Neustart trifft alle Ressourcen des Knotens, und eine davon hat vielleicht keine weitere gute Kopie.")
MESSAGE(lint_out_of_sync, "the copies differ although both say UpToDate", "die Kopien unterscheiden sich, obwohl beide UpToDate melden")
MESSAGE(lint_out_of_sync_why, "A failover would serve different data. Reconnecting copies the Primary's blocks.",
        "Nach einem Failover würden andere Daten gelesen. Neu zu verbinden kopiert die Blöcke des Primary.")
MESSAGE(lint_out_of_sync_what, "{0} differ from {1}", "{0} weichen ab von {1}")
MESSAGE(lint_suspended, "DRBD has suspended writes", "DRBD hält Schreibvorgänge zurück")
MESSAGE(lint_suspended_why, "Every writer hangs until the cause is fixed.", "Jeder Schreibzugriff hängt, bis die Ursache behoben ist.")
MESSAGE(lint_quorum_lost, "a node has lost quorum", "ein Knoten hat das Quorum verloren")
MESSAGE(lint_quorum_lost_why, "It takes no writes, and cannot take over.", "Er nimmt keine Schreibvorgänge an und kann nicht übernehmen.")
MESSAGE(lint_two_primaries, "two nodes are Primary", "zwei Knoten sind Primary")
MESSAGE(lint_two_primaries_why, "An ordinary file system on both is destroyed within seconds.", "Ein gewöhnliches Dateisystem auf beiden ist in Sekunden zerstört.")
MESSAGE(lint_no_primary, "no node is Primary", "kein Knoten ist Primary")
MESSAGE(lint_no_primary_why, "The volume cannot be used, so everything that needs it is down.", "Das Volume ist nicht nutzbar; alles, was es braucht, steht still.")
MESSAGE(lint_no_primary_what, "{0}: all Secondary", "{0}: alle Secondary")
MESSAGE(lint_read_only, "the replicated volume is mounted read-only", "das replizierte Volume ist schreibgeschützt eingehängt")
MESSAGE(lint_read_only_why, "This is how the kernel protects a file system after an error: reads work, every write fails.",
        "So schützt der Kernel ein Dateisystem nach einem Fehler: Lesen geht, jedes Schreiben schlägt fehl.")
MESSAGE(lint_astray, "the replicated volume is not mounted, but its mount point holds files",
        "das replizierte Volume ist nicht eingehängt, aber im Einhängepunkt liegen Dateien")
MESSAGE(lint_astray_why, "Something wrote to the node's own disk instead: this data has no second copy and is hidden once the volume is mounted.",
        "Etwas hat stattdessen auf die eigene Platte dieses Knotens geschrieben: diese Daten haben keine zweite Kopie und verschwinden, sobald das Volume eingehängt wird.")

MESSAGE(lint_split_brain, "nothing keeps the copies from diverging", "nichts hindert die Kopien daran, auseinanderzulaufen")
MESSAGE(lint_split_brain_why, "Without quorum or fencing, both sides of a partition can become Primary; one side's writes must then be discarded.",
        "Ohne Quorum und ohne Fencing lassen sich bei einer Trennung beide Seiten zum Primary machen; dann werden die Schreibvorgänge einer Seite verworfen.")
MESSAGE(lint_after_sb, "DRBD discards data automatically after a split brain", "nach einem Split-Brain verwirft DRBD automatisch Daten")
MESSAGE(lint_after_sb_why, "Acknowledged writes disappear without warning.", "Bestätigte Schreibvorgänge verschwinden ohne Rückfrage.")
MESSAGE(lint_flushes, "DRBD does not flush the disk's cache", "DRBD leert den Cache der Platte nicht")
MESSAGE(lint_flushes_why, "A power cut loses acknowledged writes unless the cache is battery-backed.",
        "Bei einem Stromausfall gehen bestätigte Schreibvorgänge verloren, wenn der Cache nicht batteriegepuffert ist.")
MESSAGE(lint_protocol, "writes are acknowledged before the other node has them on disk", "Schreibvorgänge werden bestätigt, bevor sie beim anderen Knoten auf der Platte sind")
MESSAGE(lint_protocol_why, "When this node is lost, its last acknowledged writes are lost too.", "Geht dieser Knoten verloren, gehen auch seine letzten bestätigten Schreibvorgänge verloren.")
MESSAGE(lint_long_resync, "a crash of the Primary means a long resync", "auf einen Absturz des Primary folgt ein langer Abgleich")
MESSAGE(lint_long_resync_why, "There is only one good copy until the whole activity log is resynced; csums-alg sends only blocks that differ.", "Bis das ganze Activity Log abgeglichen ist, gibt es nur eine gute Kopie; csums-alg sendet nur abweichende Blöcke.")
MESSAGE(lint_long_resync_what, "{0}: {1} min or more at {2} Mbit/s", "{0}: {1} min oder mehr bei {2} Mbit/s")
MESSAGE(lint_long_resync_assumed, "{0}: {1} min or more if the link has {2} Mbit/s; set drbd.line_rate", "{0}: {1} min oder mehr, falls die Leitung {2} Mbit/s hat; drbd.line_rate angeben")
MESSAGE(lint_verify, "DRBD cannot compare its copies", "DRBD kann seine Kopien nicht vergleichen")
MESSAGE(lint_verify_why, "Without verify-alg, only a rehearsal finds a bad block on one side before a failover does.",
        "Ohne verify-alg findet vor einem Failover nur eine Probe einen verdorbenen Block auf einer Seite.")
MESSAGE(lint_dual_primary, "two Primaries are allowed without fencing", "zwei Primaries sind ohne Fencing erlaubt")
MESSAGE(lint_dual_primary_why, "Even a brief partition causes a split brain.", "Schon eine kurze Trennung führt zu einem Split-Brain.")
MESSAGE(lint_ko_count, "DRBD never drops a hung peer", "ein hängender Peer wird nie aufgegeben")
MESSAGE(lint_ko_count_why, "If the peer's disk hangs, every write here hangs indefinitely.",
        "Hängt die Platte des Peers, hängt hier jeder Schreibvorgang unbegrenzt.")
MESSAGE(lint_io_error, "disk errors reach the service", "Plattenfehler erreichen den Dienst")
MESSAGE(lint_io_error_why, "With detach, DRBD would continue on the peer's copy and users would not notice.",
        "Mit detach arbeitet DRBD mit der Kopie des anderen Knotens weiter, und niemand merkt etwas.")
MESSAGE(lint_remote_read, "a peer that disallows remote reads does not count toward quorum", "ein Peer, von dem nicht gelesen werden darf, zählt nicht zum Quorum")
MESSAGE(lint_remote_read_why, "With fewer voters, a node that is cut off may keep the quorum and go on writing, so the copies can diverge.", "Mit weniger Stimmen kann ein vom Netz getrennter Knoten das Quorum behalten und weiter schreiben; die Kopien können also auseinanderlaufen.")
MESSAGE(lint_quorum_of_two, "the quorum has only two members", "das Quorum hat nur zwei Mitglieder")
MESSAGE(lint_quorum_of_two_why, "If either is lost, the other stops too; a third, diskless node prevents that.",
        "Welcher auch ausfällt, der andere hält ebenfalls an; ein dritter Knoten ohne Platte genügt, um das zu verhindern.")
MESSAGE(lint_no_data, "the policies for lost data access and lost quorum differ", "die Regeln für fehlenden Datenzugriff und fehlendes Quorum widersprechen sich")
MESSAGE(lint_no_data_why, "When both are lost, on-no-data-accessible overrides on-no-quorum.",
        "Geht beides verloren, gilt on-no-data-accessible, und nicht das gewählte on-no-quorum.")
MESSAGE(lint_plain_text, "replication crosses a public network in plain text", "die Daten gehen unverschlüsselt durch ein öffentliches Netz")
MESSAGE(lint_plain_text_why, "DRBD does not encrypt by default: anyone on the path can read and forge blocks.",
        "DRBD verschlüsselt von sich aus nicht: jeder auf dem Übertragungsweg kann Blöcke lesen und fälschen.")
MESSAGE(lint_disk_name, "the disk's device name may change", "die Platte ist unter einem Namen eingetragen, der sich ändern kann")
MESSAGE(lint_disk_name_why, "After a reboot the name may refer to another disk; DRBD then fails to start or writes to that disk.",
        "Nach einem Neustart kann der Name einer anderen Platte gehören; DRBD startet dann nicht oder schreibt auf sie.")
MESSAGE(lint_boot_wait, "the node waits indefinitely for its peer at boot", "der Knoten wartet beim Start unbegrenzt auf seinen Peer")
MESSAGE(lint_boot_wait_why, "After a blackout a node whose peer does not come back does not come back either.",
        "Nach einem Stromausfall kommt auch dieser Knoten nicht zurück, wenn sein Peer wegbleibt.")

MESSAGE(lint_not_applied, "the configuration file differs from the running configuration", "die Konfigurationsdatei weicht von der laufenden Konfiguration ab")
MESSAGE(lint_not_applied_why, "DRBD's behaviour will change at the next restart, whenever that happens.",
        "Der nächste Start ändert das Verhalten von DRBD, zu einem Zeitpunkt, den niemand gewählt hat.")
MESSAGE(lint_config_same, "the nodes have different configuration files", "die Knoten haben unterschiedliche Konfigurationsdateien")
MESSAGE(lint_config_same_why, "After a failover, untested settings apply.", "Nach einem Failover gelten ungetestete Einstellungen.")
MESSAGE(lint_config_same_what, "{0} is not on {1}", "{0} fehlt auf {1}")
MESSAGE(lint_incompatible, "two nodes have incompatible DRBD settings", "zwei Knoten haben unverträgliche DRBD-Einstellungen")
MESSAGE(lint_incompatible_why, "An existing connection survives; after the next interruption both go StandAlone, and only one gets new writes.",
        "Eine bestehende Verbindung bleibt; nach der nächsten Unterbrechung sind beide StandAlone, und nur einer hat, was dann geschrieben wird.")
MESSAGE(lint_incompatible_what, "{0} {1}, but {2} on {3}", "{0} {1}, aber {2} auf {3}")
MESSAGE(lint_versions_same, "the nodes run different DRBD versions", "die Knoten haben verschiedene DRBD-Versionen")
MESSAGE(lint_versions_same_why, "They use the older protocol, which is fine during an upgrade but not permanently.",
        "Sie sprechen das Protokoll der älteren; während eines Upgrades ist das richtig, aber kein Dauerzustand.")
MESSAGE(lint_next_kernel, "DRBD will be missing after the next reboot", "nach dem nächsten Neustart fehlt DRBD")
MESSAGE(lint_next_kernel_why, "The next kernel has no DRBD module, or a different major version: after a reboot this node has no replica.",
        "Der Kernel, der als Nächster startet, hat kein Modul oder eines einer anderen Hauptversion: nach einem Neustart hat dieser Knoten keine Kopie.")
MESSAGE(lint_next_kernel_none, "{0} has no module", "{0} hat kein Modul")
MESSAGE(lint_next_kernel_other, "{0} has {1}, {2} is running", "{0} hat {1}, es läuft {2}")
MESSAGE(lint_divergence, "with this DRBD version the copies can diverge silently", "diese Version von DRBD kann die Kopien unbemerkt auseinanderlaufen lassen")
MESSAGE(lint_divergence_why, "When a node without a disk is Primary, a replica can miss writes and still say UpToDate. That is fixed in 9.2.21 and 9.3.5.",
        "Ist ein Knoten ohne Platte Primary, können einer Replik Schreibvorgänge fehlen, und sie meldet trotzdem UpToDate. Das ist in 9.2.21 und 9.3.5 behoben.")
MESSAGE(lint_module_version, "this DRBD version can lose acknowledged writes", "diese Version von DRBD kann bestätigte Schreibvorgänge verlieren")
MESSAGE(lint_module_version_why, "After a crash or the loss of a peer, a resync can overwrite them, or the copies differ although both say UpToDate. Injected faults can cause that too. It is fixed in 9.2.21 and 9.3.5.",
        "Nach einem Absturz oder dem Verlust eines Peers kann ein Resync sie überschreiben, oder die Kopien unterscheiden sich, obwohl beide UpToDate melden. Auch ausgelöste Fehler können dazu führen. Das ist in 9.2.21 und 9.3.5 behoben.")
MESSAGE(lint_utils_version, "with this version of drbd-utils a resync can be incomplete", "mit dieser Version von drbd-utils kann ein Resync unvollständig bleiben")
MESSAGE(lint_utils_version_why, "After a crash of the Primary, versions 9.33 to 9.35 can leave the last 4 MiB of the device out of the resync, so the copies differ there. That is fixed in 9.36.",
        "Nach einem Absturz des Primary können die Versionen 9.33 bis 9.35 die letzten 4 MiB des Geräts beim Resync auslassen, sodass sich die Kopien dort unterscheiden. Das ist in 9.36 behoben.")
