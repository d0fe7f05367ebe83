// lint_upgrade: the sentences of the rules upgrade.*.
MESSAGE(lint_upgrade_k8s, "Kubernetes cannot go to that version in one step",
        "Kubernetes kann nicht in einem Schritt auf diese Version wechseln")
MESSAGE(lint_upgrade_k8s_why, "Only the next minor version is supported, and the upgrade controller does not check that. Going back needs a backup of the datastore.",
        "Nur die nächste Minor-Version wird unterstützt, und der Upgrade-Controller prüft das nicht. Der Weg zurück braucht ein Backup des Datastores.")
MESSAGE(lint_upgrade_service, "the service cannot go to that version in one step",
        "der Dienst kann nicht in einem Schritt auf diese Version wechseln")
MESSAGE(lint_upgrade_service_why, "OpenCloud has to migrate its data with each production release, and Nextcloud with each major version. Going back needs a backup.",
        "OpenCloud muss seine Daten mit jedem Production-Release migrieren, Nextcloud mit jeder Major-Version. Der Weg zurück braucht ein Backup.")
MESSAGE(lint_upgrade_older, "{1} is older than {0}",
        "{1} ist älter als {0}")
MESSAGE(lint_upgrade_skips, "from {0} to {1}: upgrade to {2} first",
        "von {0} auf {1}: zuerst auf {2} aktualisieren")
MESSAGE(lint_upgrade_index, "the new version begins an empty search index",
        "die neue Version beginnt mit einem leeren Suchindex")
MESSAGE(lint_upgrade_index_why, "From version 8 on, OpenCloud finds older files only after they have been indexed again. It serves meanwhile.",
        "Ab Version 8 findet OpenCloud ältere Dateien erst, wenn sie neu indiziert sind. Der Dienst läuft dabei weiter.")
MESSAGE(lint_upgrade_reindex, "rebuild the index after the upgrade, in the service's container",
        "den Index nach dem Upgrade neu aufbauen, im Container des Dienstes")
MESSAGE(lint_upgrade_settings, "the new version needs new settings",
        "die neue Version braucht neue Einstellungen")
MESSAGE(lint_upgrade_settings_why, "Make the patch for opencloud.yaml with the new version, and apply it before its first start. Read it first: it drops your own settings. Only a trial shows whether that is enough.",
        "Den Patch für opencloud.yaml mit der neuen Version erzeugen und vor ihrem ersten Start anwenden. Vorher lesen: Er entfernt eigene Einstellungen. Ob das genügt, zeigt nur ein Probelauf.")
MESSAGE(lint_upgrade_sharing_account, "OpenCloud 7 does not start without a service account for `sharing`; with OpenSearch, also rebuild the index",
        "OpenCloud 7 startet nicht ohne ein Dienstkonto für `sharing`; mit OpenSearch auch den Index neu aufbauen")
MESSAGE(lint_upgrade_more_settings, "OpenCloud 9 adds settings to opencloud.yaml",
        "OpenCloud 9 ergänzt Einstellungen in opencloud.yaml")
MESSAGE(lint_upgrade_backup, "no recent backup of the Kubernetes datastore was found",
        "kein aktuelles Backup des Kubernetes-Datastores gefunden")
MESSAGE(lint_upgrade_backup_why, "Without it the upgrade cannot be rolled back. K3s takes snapshots of etcd, but none of SQLite or an external database. If your backup is elsewhere, ignore this rule.",
        "Ohne es lässt sich das Upgrade nicht zurücknehmen. K3s sichert etcd, aber weder SQLite noch eine externe Datenbank. Liegt das Backup anderswo, diese Regel ignorieren.")
MESSAGE(lint_upgrade_no_snapshot, "no etcd snapshot in the last 24 hours",
        "kein etcd-Snapshot in den letzten 24 Stunden")
MESSAGE(lint_upgrade_no_backup, "no file of the last 24 hours in /var/backups/kubernetes",
        "keine Datei der letzten 24 Stunden in /var/backups/kubernetes")
MESSAGE(lint_upgrade_traefik, "the next K3s will ignore some of your Traefik objects",
        "das nächste K3s ignoriert einige Traefik-Objekte")
MESSAGE(lint_upgrade_traefik_why, "From 1.32.2 on, K3s installs Traefik 3, and the routes that need these objects stop working. Move them to the API group `traefik.io`. Rewrite the named matchers, or set `defaultRuleSyntax: v2` with the upgrade and ignore those.",
        "Ab 1.32.2 installiert K3s Traefik 3, und Routen, die diese Objekte brauchen, fallen aus. Sie gehören in die API-Gruppe `traefik.io`. Die genannten Matcher umschreiben, oder mit dem Upgrade `defaultRuleSyntax: v2` setzen und sie ignorieren.")
MESSAGE(lint_upgrade_signature, "the next kernel will reject the DRBD module",
        "der nächste Kernel wird das DRBD-Modul ablehnen")
MESSAGE(lint_upgrade_signature_why, "This node loads only modules with a trusted signature, so it will have no DRBD after a reboot. Sign the module, and enroll its key with `mokutil --import`; that needs the console at the next boot.",
        "Dieser Knoten lädt nur Module mit vertrauenswürdiger Signatur, hat nach einem Neustart also kein DRBD. Das Modul signieren und den Schlüssel mit `mokutil --import` eintragen; das braucht beim nächsten Start die Konsole.")
MESSAGE(lint_upgrade_unsigned, "the module for {0} is not signed",
        "das Modul für {0} ist nicht signiert")
MESSAGE(lint_upgrade_not_enrolled, "the module for {0} is signed with a key that is not enrolled",
        "das Modul für {0} ist mit einem nicht eingetragenen Schlüssel signiert")
MESSAGE(lint_upgrade_overlap, "the old and the new version would run at once on one volume",
        "die alte und die neue Version liefen zugleich auf einem Volume")
MESSAGE(lint_upgrade_overlap_why, "A RollingUpdate starts the new pod before the old one has ended, even with maxSurge 0. The new version then migrates data that the old one still writes, or waits for its locks.",
        "Ein RollingUpdate startet den neuen Pod, bevor der alte beendet ist, auch mit maxSurge 0. Die neue Version migriert dann Daten, die die alte noch schreibt, oder wartet auf deren Sperren.")
MESSAGE(lint_upgrade_image, "the node that serves does not have the new image",
        "der Knoten, der den Dienst ausführt, hat das neue Image nicht")
MESSAGE(lint_upgrade_image_why, "The old pod ends first, so users wait for ever if this node cannot get the image that was tried. Put it there first.",
        "Der alte Pod endet zuerst, also warten die Benutzer für immer, wenn dieser Knoten das geprüfte Image nicht bekommt. Zuerst dorthin bringen.")
MESSAGE(lint_upgrade_reverted, "a change by hand would be undone",
        "eine Änderung von Hand würde zurückgenommen")
MESSAGE(lint_upgrade_reverted_why, "This controller would start the old version again, on data that the new one has migrated. Change the version where the controller reads it.",
        "Dieser Controller würde die alte Version wieder starten, auf Daten, die die neue migriert hat. Die Version dort ändern, wo der Controller sie liest.")
MESSAGE(lint_upgrade_pod, "the new pod would not take the place of the old one",
        "der neue Pod träte nicht an die Stelle des alten")
MESSAGE(lint_upgrade_pod_why, "The trial runs outside Kubernetes, and does not meet this obstacle. In the real upgrade users would be left without a pod, or two pods would share the volume.",
        "Der Probelauf läuft außerhalb von Kubernetes und trifft nicht auf dieses Hindernis. Beim echten Upgrade blieben die Benutzer ohne Pod, oder zwei Pods teilten sich das Volume.")
