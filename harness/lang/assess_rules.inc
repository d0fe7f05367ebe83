// assess_rules: the rules of the rubric, and the faults that it asks for.
MESSAGE(class_ha_meaning, "it comes through every single fault by itself, within the target, with every acknowledged write and its redundancy",
        "er übersteht jede einzelne Störung selbsttätig, innerhalb der Zielzeit, mit allen bestätigten Schreibvorgängen und wiederhergestellter Redundanz")
MESSAGE(class_data_ha_meaning, "no acknowledged write is lost, but a person has to act before users are served again",
        "kein bestätigter Schreibvorgang geht verloren, aber es muss jemand eingreifen, bevor Benutzer wieder bedient werden")
MESSAGE(class_backup_like_meaning, "the second copy is a backup that is always fresh: it does not keep the service up",
        "die zweite Kopie ist ein stets aktuelles Backup: sie hält den Dienst nicht am Laufen")
MESSAGE(class_unsafe_meaning, "the copies can no longer be trusted",
        "den Kopien ist nicht mehr zu trauen")
MESSAGE(class_unknown_meaning, "the evidence does not carry a class",
        "die Belege reichen für keine Einstufung")

MESSAGE(state_met, "met", "erfüllt")
MESSAGE(state_not_met, "not met", "nicht erfüllt")
MESSAGE(state_untested, "untested", "ungeprüft")

MESSAGE(rule_one_primary, "never two writers at the same time: two Primaries, or two pods of the service", "nie zwei zur selben Zeit, die schreiben: zwei Primaries oder zwei Pods des Dienstes")
MESSAGE(rule_one_primary_how, "checks single-primary and, where the service runs in pods, single-pod, in every run", "Prüfungen single-primary und, wenn der Dienst in Pods läuft, single-pod, in jedem Lauf")
MESSAGE(rule_no_split_brain, "never a split brain", "nie ein Split-Brain")
MESSAGE(rule_no_split_brain_how, "check no-split-brain, in every run", "Prüfung no-split-brain, in jedem Lauf")
MESSAGE(rule_block_loss, "no acknowledged block lost on the replicated volume",
        "kein bestätigter Block auf dem replizierten Volume verloren")
MESSAGE(rule_block_loss_how, "check block-loss: the block canary's own writes, read back",
        "Prüfung block-loss: die eigenen Schreibvorgänge der Block-Canary, zurückgelesen")
MESSAGE(rule_write_order, "write order on the replicated volume never violated",
        "Schreibreihenfolge auf dem replizierten Volume nie verletzt")
MESSAGE(rule_write_order_how, "check write-order: no block is missing that was acknowledged before one that is there was issued",
        "Prüfung write-order: es fehlt kein Block, der bestätigt war, bevor ein vorhandener begonnen wurde")
MESSAGE(rule_service_loss, "no write lost that the service acknowledged",
        "kein Schreibvorgang verloren, den der Dienst bestätigt hat")
MESSAGE(rule_service_loss_how, "check rpo: every file of the ledger of acknowledged writes, read back by its hash",
        "Prüfung rpo: jede Datei aus dem Verzeichnis der bestätigten Schreibvorgänge, anhand ihres Hashwerts zurückgelesen")
MESSAGE(rule_served_again, "users served again while the fault is still there, by itself or by the runbook",
        "Benutzer wieder bedient, solange die Störung noch andauert: selbsttätig oder nach Runbook")
MESSAGE(rule_served_again_how, "the first lasting answer came before the fault was taken away, in every unattended run, or else in every attended one",
        "die erste dauerhafte Antwort kam, bevor die Störung aufgehoben wurde: in jedem unbeaufsichtigten Lauf oder sonst in jedem beaufsichtigten")
MESSAGE(rule_unattended, "users served again without anybody acting", "Benutzer wieder bedient, ohne dass jemand eingreift")
MESSAGE(rule_unattended_how, "the same, in every unattended run of every single fault",
        "dasselbe, in jedem unbeaufsichtigten Lauf jeder einzelnen Störung")
MESSAGE(rule_target, "users cut off for no longer than the target", "Benutzer nicht länger als die Zielzeit abgeschnitten")
MESSAGE(rule_target_how, "upper bound of the outage, in every unattended run of every single fault; the target is --target, or the scenario's own rto_max",
        "obere Grenze der Ausfallzeit in jedem unbeaufsichtigten Lauf jeder einzelnen Störung; die Zielzeit ist --target oder rto_max des Szenarios")
MESSAGE(rule_redundancy, "redundancy restored after the fault", "Redundanz nach der Störung wiederhergestellt")
MESSAGE(rule_redundancy_how, "check converged: every replica UpToDate and nothing out of sync, in every run of every single fault",
        "Prüfung converged: jede Replik UpToDate und nichts mehr abzugleichen, in jedem Lauf jeder einzelnen Störung")
MESSAGE(rule_fencing, "a proven way to fence every node with data, or a quorum that makes fencing unnecessary for data",
        "jeder Knoten mit Daten nachweislich von außen abschaltbar (Fencing), oder ein Quorum, das dies für die Daten unnötig macht")
MESSAGE(rule_fencing_how, "a run in which the node's power control was seen to cut its power, and no label fenceable: \"false\" on the node; or DRBD 9, quorum majority or all on every node with data, three members or more, and a run in which a node with data lost its quorum",
        "ein Lauf, in dem die Stromsteuerung des Knotens ihn nachweislich abgeschaltet hat, und kein Label fenceable: \"false\" am Knoten; oder DRBD 9, quorum majority oder all auf jedem Knoten mit Daten, mindestens drei Mitglieder und ein Lauf, in dem ein Knoten mit Daten sein Quorum verlor")

MESSAGE(need_node_lost, "{0} is lost", "{0} fällt weg")
MESSAGE(need_node_lost_about, "every node without data that is in the way of users or votes in DRBD", "jeder Knoten ohne Daten, der im Weg der Benutzer liegt oder bei DRBD mitstimmt")
MESSAGE(need_data_power, "{0} loses power", "{0} verliert den Strom")
MESSAGE(need_data_power_about, "the node with role drbd-primary", "der Knoten mit der Rolle drbd-primary")
MESSAGE(need_data_isolated, "{0} is cut off from everyone", "{0} ist von allen abgeschnitten")
MESSAGE(need_data_isolated_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_data_hang, "{0} hangs", "{0} hängt")
MESSAGE(need_data_hang_about, "the node with role drbd-primary", "der Knoten mit der Rolle drbd-primary")
MESSAGE(need_restart, "{0} restarts", "{0} startet neu")
MESSAGE(need_restart_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_link, "{0} and {1} do not see each other", "{0} und {1} sehen einander nicht")
MESSAGE(need_link_about, "every two nodes with data; every ingress and every node with data (not by a single port, or DRBD alone)", "je zwei Knoten mit Daten; jeder Ingress und jeder Knoten mit Daten (nicht durch einen einzelnen Port oder DRBD allein)")
MESSAGE(need_disk, "{0} loses its disk", "{0} verliert seinen Datenträger")
MESSAGE(need_disk_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_process_dies, "the service on {0} dies", "der Dienst auf {0} bricht ab")
MESSAGE(need_process_dies_about, "the node with role service, else drbd-primary", "der Knoten mit der Rolle service, sonst drbd-primary")
MESSAGE(need_process_hangs, "the service on {0} hangs", "der Dienst auf {0} hängt")
MESSAGE(need_process_hangs_about, "the same", "derselbe")
MESSAGE(need_stale_takeover, "{0} is lost while {1} is behind", "{0} fällt weg, während {1} im Rückstand ist")
MESSAGE(need_stale_takeover_about, "pair: the node with role drbd-primary, and every other node with data that does not see it", "Paar: der Knoten mit der Rolle drbd-primary und jeder andere Knoten mit Daten, der ihn nicht sieht")
MESSAGE(need_quorum_pair, "{0} and {1} are lost together", "{0} und {1} fallen zugleich weg")
MESSAGE(need_quorum_pair_about, "pair: a replica, and a member of DRBD's quorum without data; or the Primary cut off from both", "Paar: eine Replik und ein Mitglied des DRBD-Quorums ohne Daten; oder der Primary von beiden abgeschnitten")
MESSAGE(need_pods_node, "the node with the pod", "der Knoten mit dem Pod")
MESSAGE(need_pod_dies, "the service's pod dies", "der Pod des Dienstes bricht ab")
MESSAGE(need_pair_note, "two faults at once: only the data is asked for", "zwei Störungen zugleich: nur nach den Daten wird gefragt")
