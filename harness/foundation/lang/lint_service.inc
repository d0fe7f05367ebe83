// lint_service: what `ernstfall check` looks for at the service.
MESSAGE(lint_service, "the service does not answer", "der Dienst antwortet nicht")
MESSAGE(lint_service_why, "Users are cut off now, or this machine is.", "Der Dienst ist jetzt ausgefallen, oder dieser Rechner erreicht ihn nicht.")
MESSAGE(lint_login, "the test user cannot access their files", "der Testbenutzer kommt nicht an seine Dateien")
MESSAGE(lint_login_why, "Either no user can, or the cluster file has the wrong user, password or folder; a run would prove nothing. OpenCloud takes an app token instead of the password, and tokens expire.",
        "Niemand kommt an seine Dateien, oder Benutzer, Passwort oder Ordner in der Clusterdatei sind falsch; ein Testlauf könnte nichts beweisen. OpenCloud nimmt statt des Passworts ein App-Token, und das läuft ab.")
MESSAGE(lint_login_folder, "{0}: there is no folder {1}; name the right one as `files:` of the service in the cluster file",
        "{0}: es gibt keinen Ordner {1}; der richtige gehört als `files:` des Dienstes in die Clusterdatei")
MESSAGE(lint_login_no_space, "{0}, but the volume is full, and OpenCloud then refuses good app tokens; free some space before you renew it",
        "{0}, aber das Volume ist voll, und dann weist OpenCloud gültige App-Token ab; erst Platz schaffen, dann erneuern")
MESSAGE(lint_provider, "nobody can log in", "niemand kann sich anmelden")
MESSAGE(lint_provider_why, "The login provider fails, and users who are logged in lose their access when their tokens run out. The test user's app token does not need it.",
        "Der Anmeldedienst ist gestört, und wer angemeldet ist, verliert den Zugang mit dem Ablauf seines Tokens. Das App-Token des Testbenutzers braucht ihn nicht.")
MESSAGE(lint_stuck, "test uploads have never become readable", "Test-Uploads sind nie lesbar geworden")
MESSAGE(lint_stuck_why, "OpenCloud acknowledged the files in this folder of the test user, and has processed none. New uploads may fare the same; `check` tries none, a nightly run does. Restart OpenCloud, and delete the folder once uploads work.",
        "OpenCloud hat die Dateien in diesem Ordner des Testbenutzers bestätigt und keine verarbeitet. Neuen Uploads kann es ebenso gehen; `check` versucht keinen, ein Nachtlauf schon. OpenCloud neu starten und den Ordner löschen, sobald Uploads wieder gehen.")
MESSAGE(lint_maintenance, "the service is in maintenance mode", "der Dienst ist im Wartungsmodus")
MESSAGE(lint_maintenance_why, "Someone is working on it, or forgot to turn the mode off.", "Jemand arbeitet daran oder hat vergessen, ihn zu beenden.")
MESSAGE(lint_certificate, "the service's certificate is about to expire", "das Zertifikat des Dienstes läuft bald ab")
MESSAGE(lint_certificate_why, "It should have been renewed by now; once it expires, every client refuses to connect.",
        "Es hätte längst erneuert sein sollen; nach dem Ablauf verbindet sich kein Client mehr.")
MESSAGE(lint_http, "passwords cross the network in plain text", "Passwörter gehen im Klartext durch das Netz")
MESSAGE(lint_http_why, "Anyone on the network path can read them, and every file.", "Jeder auf dem Übertragungsweg kann sie und alle Dateien mitlesen.")
MESSAGE(lint_durable, "a power cut can break OpenCloud's latest uploads", "ein Stromausfall kann die letzten Uploads von OpenCloud zerstören")
MESSAGE(lint_durable_why, "OpenCloud acknowledges an upload before all of it is on disk. After a failover, `OC_ASYNC_UPLOADS=false opencloud storage-users uploads sessions --processing --resume` frees those that are stuck.", "OpenCloud bestätigt einen Upload, bevor er ganz auf dem Datenträger ist. Nach einer Übernahme löst `OC_ASYNC_UPLOADS=false opencloud storage-users uploads sessions --processing --resume` die hängenden.")
MESSAGE(lint_start_after_cut, "after a power cut, OpenCloud may not start again", "nach einem Stromausfall startet OpenCloud womöglich nicht mehr")
MESSAGE(lint_start_after_cut_why, "A cut can leave the files of its event store full of zeros, on both disks. The ext4 option `dioread_lock` prevents that. Add it wherever the volume is mounted, on every node with a copy.", "Ein Stromausfall kann die Dateien seines Ereignisspeichers voller Nullen hinterlassen, auf beiden Platten. Die ext4-Option `dioread_lock` verhindert das. Tragen Sie sie überall ein, wo das Volume eingehängt wird, auf jedem Knoten mit einer Kopie.")
MESSAGE(lint_way_to_provider, "OpenCloud does not reach its login provider", "OpenCloud erreicht seinen Anmeldedienst nicht")
MESSAGE(lint_way_to_provider_why, "It checks each user's token there, so users are refused, while app tokens still work. Look at the name server, the hosts file and the way to the ingress, as the service has them.", "Es prüft dort das Token jedes Benutzers. Benutzer werden daher abgewiesen, während App-Tokens noch gelten. Prüfen Sie Nameserver, hosts-Datei und den Weg zum Ingress, wie der Dienst sie sieht.")
MESSAGE(lint_restart_policy, "a container would start without its volume", "ein Container würde ohne sein Volume starten")
MESSAGE(lint_restart_policy_why, "Its restart policy starts it at boot, also while the node is Secondary. It can then run on an empty folder, and what users store there is not replicated. Set `restart: \"no\"` in its Compose file too, and start it from a unit that requires the mount.", "Seine Neustart-Regel startet ihn beim Booten, auch wenn der Knoten Secondary ist. Er kann dann auf einem leeren Ordner laufen, und was Benutzer dort speichern, wird nicht repliziert. Auch in der Compose-Datei `restart: \"no\"` setzen und ihn aus einer Unit starten, die das Einhängen voraussetzt.")
