// rollout: what stands in the way of a rollout, its commands, and what users notice.
MESSAGE(roll_manifest_strays, "with this manifest, the service's pod may be put on {0}",
        "mit diesem Manifest kann der Pod des Dienstes auf {0} landen")
MESSAGE(roll_manifest_rolls, "the manifest does not give {0} the strategy Recreate",
        "das Manifest gibt {0} nicht die Strategie Recreate")
MESSAGE(roll_image_missing, "its kubelet does not list {0}",
        "sein Kubelet führt {0} nicht auf")
MESSAGE(roll_image_never, "its kubelet does not list {0}, and the imagePullPolicy is Never",
        "sein Kubelet führt {0} nicht auf, und die imagePullPolicy ist Never")
MESSAGE(roll_image_stale, "its {0} is not the image that was tried",
        "sein {0} ist nicht das Image, das geprobt wurde")
MESSAGE(roll_image_always, "its {0} comes from no registry, but the imagePullPolicy is Always",
        "sein {0} stammt aus keiner Registry, aber die imagePullPolicy ist Always")
MESSAGE(roll_no_room, "an image as large as the present one would leave less than 15 % of {0} free",
        "ein Image so groß wie das jetzige ließe weniger als 15 % von {0} frei")
MESSAGE(roll_other_workload, "the manifest creates {0} beside {1}",
        "das Manifest legt {0} neben {1} an")
MESSAGE(roll_leaves_service, "the Service {0} does not select the new pod's labels",
        "der Service {0} wählt die Labels des neuen Pods nicht aus")
MESSAGE(roll_only_so, "The plain commands could cause an outage. Those of the rollout below avoid it.",
        "Die einfachen Befehle könnten einen Ausfall verursachen. Die des Rollouts unten vermeiden ihn.")
MESSAGE(roll_heading, "Rollout",
        "Rollout")
MESSAGE(roll_downtime, "With these commands users are cut off for about {0}, and for at most {1}.",
        "Mit diesen Befehlen dauert der Ausfall etwa {0}, höchstens {1}.")
MESSAGE(roll_downtime_plus, "With these commands users are cut off for about {0}, and for at most {1}, plus the time that you take between the steps.",
        "Mit diesen Befehlen dauert der Ausfall etwa {0}, höchstens {1}, dazu die eigene Zeit zwischen den Schritten.")
MESSAGE(roll_other_workloads, "That does not include the restart of the manifest's other workloads.",
        "Der Neustart der anderen Workloads des Manifests ist darin nicht enthalten.")
MESSAGE(roll_title, "Bring in the new version.",
        "Die neue Version einspielen.")
MESSAGE(roll_downloads, "A pod that only runs `true` downloads the image first; if that fails, nothing is changed.",
        "Ein Pod, der nur `true` ausführt, lädt zuerst das Image; scheitert das, wird nichts geändert.")
MESSAGE(roll_imported, "{0} was imported and has no digest, so make sure that every node got the same file.",
        "{0} wurde importiert und hat keinen Digest; also sicherstellen, dass jeder Knoten dieselbe Datei bekam.")
MESSAGE(roll_keep_source, "Afterwards put the image into your manifest or Helm values, or their next use brings the old one back.",
        "Danach das Image ins eigene Manifest oder in die Helm-Values eintragen, sonst bringt deren nächste Anwendung das alte zurück.")
MESSAGE(roll_copy_manifest, "Copy {0} to your working folder on {1}.",
        "{0} in den Arbeitsordner auf {1} kopieren.")
MESSAGE(roll_helm, "Run Helm, then finish.",
        "Helm ausführen, dann abschließen.")
MESSAGE(roll_helm_how, "Run `helm upgrade {0}` with the chart and values that made {1}, without --wait or --atomic. Then type these commands.",
        "`helm upgrade {0}` mit dem Chart und den Values ausführen, aus denen {1} entstand, ohne --wait und --atomic. Dann diese Befehle eingeben.")
MESSAGE(roll_commit, "Change the source, then finish.",
        "Die Quelle ändern, dann abschließen.")
MESSAGE(roll_commit_how, "Put {1} where {0} reads it. Type these commands only when the new pod has appeared.",
        "{1} dort eintragen, wo {0} es liest. Diese Befehle erst eingeben, wenn der neue Pod erschienen ist.")
MESSAGE(roll_commit_recreate, "The same change has to set the strategy Recreate.",
        "Dieselbe Änderung muss die Strategie Recreate setzen.")
MESSAGE(roll_prepare, "Prepare, then start the new version.",
        "Vorbereiten, dann die neue Version starten.")
MESSAGE(roll_prepare_how, "The service is stopped now. Run your --before-start commands on the real data first.",
        "Der Dienst steht jetzt. Zuerst die eigenen --before-start-Befehle auf den echten Daten ausführen.")
MESSAGE(roll_stop_and_prepare, "First stop the service, and run your --before-start commands on the real data.",
        "Zuerst den Dienst anhalten und die eigenen --before-start-Befehle auf den echten Daten ausführen.")
MESSAGE(roll_after_start, "At the end, run your --after-start commands.",
        "Am Ende die eigenen --after-start-Befehle ausführen.")
MESSAGE(roll_switch, "Switch to it.",
        "Auf sie umschalten.")
MESSAGE(roll_container_how, "Put {0} into the Compose file or unit, and create the container anew on {1}; the old one has to end first. Make the same change on {2} without starting anything, or a failover starts the old version.",
        "{0} in die Compose-Datei oder Unit eintragen und den Container auf {1} neu anlegen; der alte muss zuerst enden. Dieselbe Änderung auf {2} vornehmen, ohne etwas zu starten, sonst startet ein Failover die alte Version.")
MESSAGE(roll_unit_how, "On each of {1}, install the new program, and put your command into the ExecStart of {0} with `systemctl edit`. Otherwise a failover starts the old version.",
        "Auf jedem von {1} das neue Programm installieren und den Befehl mit `systemctl edit` in ExecStart von {0} eintragen. Sonst startet ein Failover die alte Version.")
MESSAGE(roll_back, "The way back.",
        "Der Weg zurück.")
MESSAGE(roll_back_data, "Unless the trial's rollback has passed, the old version also needs your backup of the data.",
        "Hat der Rollback des Probelaufs nicht bestanden, braucht die alte Version auch das Backup der Daten.")
MESSAGE(roll_back_commit, "Cordon the same nodes as above, if any, and revert your change of the source. Type these commands when the old pod has appeared.",
        "Dieselben Knoten wie oben sperren, falls es welche gab, und die Änderung der Quelle zurücknehmen. Diese Befehle eingeben, wenn der alte Pod erschienen ist.")
MESSAGE(roll_back_objects, "These commands restore only the pod. If other objects have changed, restore them first, from the old manifest or with `helm rollback`.",
        "Diese Befehle stellen nur den Pod wieder her. Haben sich andere Objekte geändert, diese zuerst wiederherstellen, aus dem alten Manifest oder mit `helm rollback`.")
MESSAGE(roll_back_host, "Undo your change on every node, and restart the service in the same way.",
        "Die Änderung auf jedem Knoten zurücknehmen und den Dienst ebenso neu starten.")
MESSAGE(roll_reboots, "For packages and kernels, take the nodes in this order, and drain none. On each, install the packages and ask again before you reboot. Ask once more when it is back.",
        "Für Pakete und Kernel die Knoten in dieser Reihenfolge nehmen und keinen leeren (drain). Auf jedem die Pakete installieren und vor dem Neustart erneut fragen. Noch einmal fragen, wenn er zurück ist.")
MESSAGE(roll_unrecognised, "Any reboot may cut users off, because it is not known where these run: {0}.",
        "Jeder Neustart kann einen Ausfall verursachen, denn es ist nicht bekannt, wo diese laufen: {0}.")
MESSAGE(roll_reboot, "Reboot {0}.",
        "{0} neu starten.")
MESSAGE(roll_when_back, "When {0} is back:",
        "Wenn {0} zurück ist:")
MESSAGE(roll_cost_primary, "Users are cut off until it is back and the service has started; how long that takes is unknown.",
        "Der Dienst fällt aus, bis er zurück und der Dienst gestartet ist; wie lange das dauert, ist unbekannt.")
MESSAGE(roll_cost_moves, "Users are cut off until {0} has started the service on another node; how long that takes is unknown.",
        "Der Dienst fällt aus, bis {0} den Dienst auf einem anderen Knoten gestartet hat; wie lange das dauert, ist unbekannt.")
MESSAGE(roll_cost_outage, "Users are cut off until it is back; how long that takes is unknown. Only this node has {0}.",
        "Der Dienst fällt aus, bis er zurück ist; wie lange das dauert, ist unbekannt. Nur dieser Knoten hat {0}.")
MESSAGE(roll_cost_some, "Some requests fail meanwhile, because it shares with other nodes {0}.",
        "Währenddessen scheitern einige Anfragen, denn er teilt sich mit anderen Knoten {0}.")
MESSAGE(roll_cost_none, "Users stay served.",
        "Die Benutzer werden weiter bedient.")
MESSAGE(roll_cost_standby, "Writes may pause until DRBD has noticed that it is gone, and its copy is out of date until it has caught up.",
        "Schreibzugriffe können stocken, bis DRBD sein Fehlen bemerkt hat, und seine Kopie ist veraltet, bis sie aufgeholt hat.")
MESSAGE(roll_cost_member, "Writes may pause until DRBD has noticed that it is gone.",
        "Schreibzugriffe können stocken, bis DRBD sein Fehlen bemerkt hat.")
MESSAGE(roll_start_by_runbook, "The service does not start by itself. If another node has become Primary meanwhile, type none of this, and run `ernstfall check`.",
        "Der Dienst startet nicht von selbst. Ist inzwischen ein anderer Knoten Primary geworden, nichts davon eingeben und `ernstfall check` ausführen.")
MESSAGE(roll_start_yourself, "The service does not start by itself, and the runbook has no steps for that. `ernstfall check` then says what to type.",
        "Der Dienst startet nicht von selbst, und das Runbook hat dafür keine Schritte. `ernstfall check` sagt dann, was einzugeben ist.")
MESSAGE(roll_back_packages, "Leave the other nodes as they are. Choose the former kernel in the boot menu, or install the former packages. If users are cut off, `ernstfall check` says what to type.",
        "Die anderen Knoten lassen, wie sie sind. Im Bootmenü den früheren Kernel wählen oder die früheren Pakete installieren. Ist der Dienst ausgefallen, sagt `ernstfall check`, was einzugeben ist.")
MESSAGE(roll_kubernetes, "Take the nodes in this order, drain none, and ask again after each. K3s' installer would forget the options that it was first given, so these commands only replace the program.",
        "Die Knoten in dieser Reihenfolge nehmen, keinen leeren (drain) und nach jedem erneut fragen. Der Installer von K3s vergäße die Optionen der ersten Installation, daher ersetzen diese Befehle nur das Programm.")
MESSAGE(roll_upgrade_node, "Upgrade {0}.",
        "{0} aktualisieren.")
MESSAGE(roll_cost_server, "Its API is away meanwhile. Pods keep running, but a new version may restart them, or replace the ingress controller and CoreDNS; requests fail until those are back.",
        "Seine API ist währenddessen weg. Die Pods laufen weiter, aber eine neue Version kann sie neu starten oder den Ingress-Controller und CoreDNS ersetzen; Anfragen scheitern, bis diese zurück sind.")
MESSAGE(roll_cost_agent, "Its pods keep running, but a new version may restart them, and they may get no requests until the node is Ready again.",
        "Seine Pods laufen weiter, aber eine neue Version kann sie neu starten, und sie bekommen womöglich keine Anfragen, bis der Knoten wieder Ready ist.")
MESSAGE(roll_put_k3s, "First put the program of K3s {0} there as {1}.new, and make it executable.",
        "Zuerst das Programm von K3s {0} dort als {1}.new ablegen und ausführbar machen.")
MESSAGE(roll_not_k3s, "Follow the steps of your distribution.",
        "Den Schritten der eigenen Distribution folgen.")
MESSAGE(roll_unknown, "There are no commands for this node, because this is unknown: {0}.", "Für diesen Knoten gibt es keine Befehle, weil dies unbekannt ist: {0}.")
MESSAGE(roll_back_kubernetes, "An agent only needs its former program. A server also needs the backup of its datastore, and no agent may be newer than it.",
        "Ein Agent braucht nur sein früheres Programm. Ein Server braucht auch das Backup seines Datastores, und kein Agent darf neuer sein als er.")
