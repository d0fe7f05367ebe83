// lint_host: what `ernstfall check` looks for on every node.
MESSAGE(lint_reachable, "a node does not answer", "ein Knoten antwortet nicht")
MESSAGE(lint_reachable_why, "Nothing is known about it, and one more loss may be one too many.",
        "Über ihn ist nichts bekannt, und noch ein Ausfall kann einer zu viel sein.")
MESSAGE(lint_ours, "an Ernstfall run is in progress or has left something behind", "ein Testlauf ist im Gang oder hat etwas zurückgelassen")
MESSAGE(lint_ours_why, "Its fault is either intended or was never undone: `ernstfall heal` cleans up.",
        "Seine Störung ist beabsichtigt oder wurde nie aufgehoben: `ernstfall heal` räumt auf.")
MESSAGE(lint_space, "a file system is nearly full", "ein Dateisystem ist fast voll")
MESSAGE(lint_space_why, "When it is full, the service stops taking writes; Kubernetes evicts pods before that.",
        "Ist es voll, nimmt der Dienst nichts mehr an; Kubernetes entfernt schon vorher Pods vom Knoten.")
MESSAGE(lint_space_what, "{0}: {1} % used, {2} free", "{0}: {1} % belegt, {2} frei")
MESSAGE(lint_inodes, "a file system has hardly any inodes left", "ein Dateisystem hat kaum noch freie Inodes")
MESSAGE(lint_inodes_why, "Without inodes no file can be created, however much space is free.",
        "Ohne Inode lässt sich keine Datei anlegen, so viel Platz auch frei ist.")
MESSAGE(lint_inodes_what, "{0}: {1} % of the inodes used", "{0}: {1} % der Inodes belegt")
MESSAGE(lint_ext4, "a file system has recorded errors since its last fsck", "ein Dateisystem hat seit dem letzten fsck Fehler vermerkt")
MESSAGE(lint_ext4_why, "The next error may make it read-only, and the damage spreads until fsck has run.",
        "Der nächste Fehler kann es schreibgeschützt machen, und der Schaden wächst, bis fsck gelaufen ist.")
MESSAGE(lint_failed_units, "a unit has failed", "eine Unit ist fehlgeschlagen")
MESSAGE(lint_failed_units_why, "Something that should be running is not, and later you could not tell whether an upgrade broke it.",
        "Etwas läuft nicht, das laufen soll, und nach einem Upgrade weiß niemand mehr, ob es daran lag.")
MESSAGE(lint_raid, "a RAID has lost a disk", "einem RAID fehlt eine Platte")
MESSAGE(lint_raid_why, "One more failed disk destroys this node's copy of the data.", "Fällt noch eine Platte aus, ist die Kopie dieses Knotens verloren.")
MESSAGE(lint_dying, "a disk reports that it is about to fail", "eine Platte meldet, dass sie bald ausfällt")
MESSAGE(lint_dying_why, "Replace it while the other copy is still intact.", "Sie sollte ersetzt werden, solange die andere Kopie noch intakt ist.")
MESSAGE(lint_memory, "the memory has had uncorrectable errors", "der Arbeitsspeicher hatte Fehler, die sich nicht korrigieren ließen")
MESSAGE(lint_memory_why, "Data that passes through it changes silently, and DRBD replicates what it is given.",
        "Daten ändern sich darin unbemerkt, und DRBD repliziert, was es bekommt.")
MESSAGE(lint_thin_pool, "a thin pool is nearly full", "ein Thin-Pool ist fast voll")
MESSAGE(lint_thin_pool_why, "When it is full, writes fail even though its volumes report free space.",
        "Ist er voll, schlagen Schreibvorgänge fehl, obwohl jedes Volume darin noch Platz meldet.")
MESSAGE(lint_thin_pool_what, "{0}: {1} % used", "{0}: {1} % belegt")
MESSAGE(lint_reboot, "an update is waiting for a reboot", "ein Update wartet auf einen Neustart des Knotens")
MESSAGE(lint_reboot_why, "The next crash will boot a different kernel: better to choose the moment yourself.",
        "Nach dem nächsten Absturz startet ein anderer Kernel als der laufende: besser selbst den Zeitpunkt wählen.")

MESSAGE(lint_clock, "the nodes' clocks disagree", "die Uhren der Knoten gehen auseinander")
MESSAGE(lint_clock_why, "Leases, certificates and log timestamps depend on them.", "Leases, Zertifikate und Zeitstempel in Protokollen hängen von ihnen ab.")
MESSAGE(lint_clock_what, "at least {1} ahead of {0}", "geht mindestens {1} vor gegenüber {0}")
MESSAGE(lint_time_sync, "the clock is not synchronized", "die Uhr wird nicht synchronisiert")
MESSAGE(lint_time_sync_why, "It drifts by seconds a day, until certificates and leases are refused.",
        "Sie läuft um Sekunden am Tag davon, bis Zertifikate und Leases nicht mehr gelten.")
MESSAGE(lint_panic, "after a kernel panic the node stays dead", "nach einer Kernel-Panic bleibt der Knoten stehen")
MESSAGE(lint_panic_why, "It waits until somebody presses reset; with kernel.panic it restarts by itself.",
        "Er wartet, bis jemand den Reset-Knopf drückt; mit kernel.panic startet er von selbst neu.")
MESSAGE(lint_watchdog, "no watchdog resets the node in time", "kein Watchdog setzt den Knoten rechtzeitig zurück")
MESSAGE(lint_watchdog_why, "A hung node stays hung; a watchdog would restart it after a minute.",
        "Ein hängender Knoten bleibt hängen; mit Watchdog startet er nach einer Minute neu.")
MESSAGE(lint_watchdog_none, "it has none; softdog helps unless the kernel itself hangs", "er hat keinen; softdog hilft, solange nicht der Kernel selbst hängt")
MESSAGE(lint_watchdog_alarm, "that of Intel AMT (iamt_wdt) only raises an alarm", "der von Intel AMT (iamt_wdt) löst nur einen Alarm aus")
MESSAGE(lint_watchdog_slow, "its watchdog has refused the timeout that feed-watchdog asks for", "sein Watchdog hat die Frist abgelehnt, die feed-watchdog verlangt")
MESSAGE(lint_power_control, "a power control does not say whether its node is on", "eine Stromsteuerung sagt nicht, ob ihr Knoten eingeschaltet ist")
MESSAGE(lint_power_control_why, "Without it no run can switch the node on, and in an outage nothing proves that the node is off. Check its address, and its password or token.",
        "Ohne sie kann kein Testlauf den Knoten einschalten, und bei einem Ausfall beweist nichts, dass er aus ist. Adresse und Passwort oder Token prüfen.")
MESSAGE(lint_journal, "the journal is lost at each restart", "das Journal geht bei jedem Neustart verloren")
MESSAGE(lint_journal_why, "The logs leading up to a crash are gone just when you need them.",
        "Was zum Absturz führte, ist genau dann weg, wenn es jemand lesen will.")
MESSAGE(lint_reboots, "several nodes restart at the same time to finish updates", "mehrere Knoten starten zur selben Zeit neu, um Updates abzuschließen")
MESSAGE(lint_reboots_why, "Both copies of the data are then offline at once.", "Dann sind beide Kopien der Daten gleichzeitig weg.")
MESSAGE(lint_fstab, "the node waits for the replicated volume at boot", "der Knoten wartet beim Start auf das replizierte Volume")
MESSAGE(lint_fstab_why, "On a Secondary it cannot be mounted, and the node ends up in the emergency shell: add noauto or nofail.",
        "Auf einem Secondary lässt es sich nicht einhängen, und der Knoten endet in der Notfall-Shell: noauto oder nofail ergänzen.")
MESSAGE(lint_barriers, "a file system does not flush the disk's cache", "ein Dateisystem leert den Cache der Platte nicht")
MESSAGE(lint_barriers_why, "A power cut loses acknowledged writes and may corrupt the file system.",
        "Ein Stromausfall kostet bestätigte Schreibvorgänge und kann das Dateisystem beschädigen.")
MESSAGE(lint_next_boot, "the node may not boot again", "der Knoten startet womöglich nicht wieder")
MESSAGE(lint_next_boot_why, "Its next kernel is not completely installed, often because /boot was full. Make room there, and install that kernel's package again.",
        "Sein nächster Kernel ist nicht vollständig installiert, oft weil /boot voll war. Dort Platz schaffen und das Paket dieses Kernels erneut installieren.")
MESSAGE(lint_boot_file, "the boot menu needs {0}, which is missing or empty", "das Bootmenü braucht {0}; die Datei fehlt oder ist leer")
MESSAGE(lint_initramfs, "{0} starts next, and has no initramfs", "{0} startet als Nächstes und hat kein initramfs")
MESSAGE(lint_passphrase, "an encrypted disk asks for a passphrase at boot", "eine verschlüsselte Platte fragt beim Start nach einer Passphrase")
MESSAGE(lint_passphrase_why, "After a restart, the node or its data stays away until somebody types it.", "Nach einem Neustart fehlen der Knoten oder seine Daten, bis jemand sie eingibt.")
MESSAGE(lint_not_enabled, "a unit that the cluster needs is not enabled", "eine Unit, die der Cluster braucht, ist nicht aktiviert")
MESSAGE(lint_not_enabled_why, "It was started by hand, and will be missing after the next restart.", "Sie wurde von Hand gestartet und fehlt nach dem nächsten Neustart.")
MESSAGE(lint_manual_start, "the service does not start at boot", "der Dienst startet nicht beim Hochfahren")
MESSAGE(lint_manual_start_why, "That is usual with a manual failover, but after a restart users wait for a person.", "Das ist bei manuellem Failover üblich, aber nach einem Neustart warten die Benutzer auf einen Menschen.")
MESSAGE(lint_unlisted, "a node is missing from the cluster file", "ein Knoten fehlt in der Cluster-Datei")
MESSAGE(lint_unlisted_why, "Ernstfall neither checks nor watches it, so its guards and its advice do not know what runs there. Add it to `nodes`, and a peer of DRBD to `drbd.nodes` too.",
        "Ernstfall prüft und beobachtet ihn nicht; Schutzregeln und Ratschläge wissen also nicht, was dort läuft. Tragen Sie ihn unter `nodes` ein, einen DRBD-Partner auch unter `drbd.nodes`.")
