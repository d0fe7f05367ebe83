// assess_rules: the rules of the rubric, and the faults that it asks for.
MESSAGE(class_ha_meaning, "it recovers from any single fault by itself within the target, keeps every acknowledged write and restores its redundancy",
        "er übersteht jede einzelne Störung automatisch, innerhalb der Zielzeit, mit allen bestätigten Schreibvorgängen und wiederhergestellter Redundanz")
MESSAGE(class_data_ha_meaning, "it keeps every acknowledged write and can serve its users again during any single fault, but needs a person, takes too long or misses another rule of HA",
        "er behält jeden bestätigten Schreibvorgang und kann Benutzer während jeder einzelnen Störung wieder bedienen, braucht aber einen Eingriff, ist zu langsam oder verfehlt eine andere Regel für HA")
MESSAGE(class_backup_like_meaning, "it has a second copy, but one failure can keep users out for as long as it lasts, or lose acknowledged writes",
        "er hat eine zweite Kopie, aber ein Ausfall kann Benutzer aussperren, solange er dauert, oder bestätigte Schreibvorgänge kosten")
MESSAGE(class_unsafe_meaning, "the copies can no longer be trusted",
        "den Kopien ist nicht mehr zu trauen")
MESSAGE(class_unknown_meaning, "there is not enough evidence for a class",
        "die Belege reichen für keine Einstufung")

MESSAGE(state_met, "met", "erfüllt")
MESSAGE(state_not_met, "not met", "nicht erfüllt")
MESSAGE(state_untested, "untested", "ungeprüft")

MESSAGE(rule_one_primary, "never two writers at the same time: two Primaries, or two pods of the service", "nie zwei schreibende Instanzen zugleich: zwei Primaries oder zwei Pods des Dienstes")
MESSAGE(rule_one_primary_how, "checks single-primary and, where the service runs in pods, single-pod, in every run", "Prüfungen single-primary und, wenn der Dienst in Pods läuft, single-pod, in jedem Lauf")
MESSAGE(rule_no_split_brain, "never a split brain", "nie ein Split-Brain")
MESSAGE(rule_no_split_brain_how, "check no-split-brain, in every run", "Prüfung no-split-brain, in jedem Lauf")
MESSAGE(rule_block_loss, "no acknowledged block lost on the replicated volume",
        "kein bestätigter Block auf dem replizierten Volume verloren")
MESSAGE(rule_block_loss_how, "check block-loss: the block canary's own writes, read back",
        "Prüfung block-loss: die eigenen Schreibvorgänge der Block-Canary, zurückgelesen")
MESSAGE(rule_write_order, "write order on the replicated volume never violated",
        "Schreibreihenfolge auf dem replizierten Volume nie verletzt")
MESSAGE(rule_write_order_how, "check write-order: if a block survived, so did every block acknowledged before it was issued",
        "Prüfung write-order: ist ein Block erhalten, dann auch jeder, der vor seinem Beginn bestätigt war")
MESSAGE(rule_service_loss, "no write acknowledged by the service is lost",
        "kein Schreibvorgang verloren, den der Dienst bestätigt hat")
MESSAGE(rule_service_loss_how, "check rpo: every file in the ledger of acknowledged writes is read back and its hash compared",
        "Prüfung rpo: jede Datei aus dem Verzeichnis der bestätigten Schreibvorgänge, anhand ihres Hashwerts zurückgelesen")
MESSAGE(rule_served_again, "the service recovers during the fault, by itself or with the runbook",
        "der Dienst wird noch während der Störung wiederhergestellt: automatisch oder per Runbook")
MESSAGE(rule_served_again_how, "the service was back for good before the fault was undone, in every unattended run or else in every attended one",
        "der Dienst war vor dem Ende der Störung dauerhaft zurück: in jedem unbeaufsichtigten Lauf oder sonst in jedem beaufsichtigten")
MESSAGE(rule_unattended, "the service recovers without an operator", "der Dienst wird ohne Eingriff wiederhergestellt")
MESSAGE(rule_unattended_how, "the same, in every unattended run of every single fault",
        "dasselbe, in jedem unbeaufsichtigten Lauf jeder einzelnen Störung")
MESSAGE(rule_target, "users cut off for no longer than the target", "kein Ausfall länger als die Zielzeit")
MESSAGE(rule_target_how, "upper bound of the outage, in every unattended run of every single fault; the target is --target, or the scenario's own rto_max",
        "obere Grenze der Ausfallzeit in jedem unbeaufsichtigten Lauf jeder einzelnen Störung; die Zielzeit ist --target oder rto_max des Szenarios")
MESSAGE(rule_redundancy, "redundancy restored after the fault", "Redundanz nach der Störung wiederhergestellt")
MESSAGE(rule_redundancy_how, "check converged: every replica UpToDate and nothing out of sync, in every run of every single fault",
        "Prüfung converged: jede Replik UpToDate und nichts mehr abzugleichen, in jedem Lauf jeder einzelnen Störung")
MESSAGE(rule_fencing, "a proven way to fence every data node, or a quorum that protects the data without fencing",
        "jeder Knoten mit Daten nachweislich abschaltbar (Fencing), oder ein Quorum, das dies für die Daten unnötig macht")
MESSAGE(rule_fencing_how, "a run in which the node's power control was confirmed to switch it off, and no label fenceable: \"false\" on the node, or one in which SBD reset the node while it was cut off from everyone; or DRBD 9, quorum majority or all on every data node, at least three members, and a run in which a data node lost quorum",
        "ein Lauf, in dem die Stromsteuerung des Knotens ihn nachweislich abgeschaltet hat, und kein Label fenceable: \"false\" am Knoten, oder einer, in dem SBD den von allen getrennten Knoten zurückgesetzt hat; oder DRBD 9, quorum majority oder all auf jedem Knoten mit Daten, mindestens drei Mitglieder und ein Lauf, in dem ein Knoten mit Daten sein Quorum verlor")

MESSAGE(need_node_lost, "{0} is lost", "{0} fällt aus")
MESSAGE(need_node_lost_about, "every node without data that carries user traffic or votes in DRBD", "jeder Knoten ohne Daten, der Benutzeranfragen weiterleitet oder bei DRBD mitstimmt")
MESSAGE(need_data_power, "{0} loses power", "bei {0} fällt der Strom aus")
MESSAGE(need_data_power_about, "the node with role drbd-primary", "der Knoten mit der Rolle drbd-primary")
MESSAGE(need_data_isolated, "{0} is cut off from everyone", "{0} ist vom Netz getrennt")
MESSAGE(need_data_isolated_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_data_hang, "{0} hangs", "{0} hängt")
MESSAGE(need_data_hang_about, "the node with role drbd-primary", "der Knoten mit der Rolle drbd-primary")
MESSAGE(need_restart, "{0} restarts", "{0} startet neu")
MESSAGE(need_restart_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_link, "{0} and {1} cannot reach each other", "{0} und {1} erreichen einander nicht")
MESSAGE(need_link_about, "each pair of data nodes, and each ingress with each data node (blocking one port or only DRBD does not count)", "jedes Paar von Datenknoten und jeder Ingress mit jedem Datenknoten (nur einen Port oder nur DRBD zu sperren zählt nicht)")
MESSAGE(need_disk, "{0} loses its disk", "{0} verliert seinen Datenträger")
MESSAGE(need_disk_about, "every node with data", "jeder Knoten mit Daten")
MESSAGE(need_process_dies, "the service on {0} dies", "der Dienst auf {0} stürzt ab")
MESSAGE(need_process_dies_about, "the node with role service, else drbd-primary", "der Knoten mit der Rolle service, sonst drbd-primary")
MESSAGE(need_process_hangs, "the service on {0} hangs", "der Dienst auf {0} hängt")
MESSAGE(need_process_hangs_about, "the same", "derselbe")
MESSAGE(need_stale_failover, "{0} is lost while {1} is behind", "{0} fällt aus, während {1} im Rückstand ist")
MESSAGE(need_stale_failover_about, "pair: the node with role drbd-primary, and each other data node while disconnected from it", "Paar: der Knoten mit der Rolle drbd-primary und jeder andere Knoten mit Daten, der ihn nicht sieht")
MESSAGE(need_quorum_pair, "{0} and {1} are lost together", "{0} und {1} fallen zugleich aus")
MESSAGE(need_quorum_pair_about, "pair: a replica, and a member of DRBD's quorum without data; or the Primary cut off from both", "Paar: eine Replik und ein Mitglied des DRBD-Quorums ohne Daten; oder der Primary von beiden getrennt")
MESSAGE(need_pods_node, "the node with the pod", "der Knoten mit dem Pod")
MESSAGE(need_pod_dies, "the service's pod dies", "der Pod des Dienstes stürzt ab")
MESSAGE(need_pair_note, "two faults at once: only data safety is required", "zwei Störungen zugleich: nur die Datensicherheit zählt")
