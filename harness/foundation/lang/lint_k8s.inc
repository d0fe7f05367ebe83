// lint_k8s: what `ernstfall check` looks for in Kubernetes.
MESSAGE(lint_k8s_api, "the Kubernetes API is not ready", "die Kubernetes-API ist nicht bereit")
MESSAGE(lint_k8s_api_why, "Running pods continue, but failed ones are not replaced.",
        "Laufende Pods laufen weiter, aber was jetzt ausfällt, startet nirgends neu.")
MESSAGE(lint_k8s_node, "a Kubernetes node is unreachable or not Ready", "ein Kubernetes-Knoten ist unerreichbar oder nicht Ready")
MESSAGE(lint_k8s_node_why, "No pods start there, and its pods are about to be replaced.", "Dort startet nichts mehr, und was dort läuft, wird demnächst ersetzt.")
MESSAGE(lint_k8s_pressure, "a node is short of memory, disk or processes", "einem Knoten gehen Speicher, Platte oder Prozesse aus")
MESSAGE(lint_k8s_pressure_why, "Kubernetes evicts pods to keep the node alive.", "Kubernetes beendet dort Pods, um den Knoten am Leben zu halten.")
MESSAGE(lint_k8s_cordoned, "a node is cordoned", "ein Knoten nimmt keine neuen Pods an")
MESSAGE(lint_k8s_cordoned_why, "It was probably not uncordoned after maintenance: if the other node fails, pods have nowhere to go.",
        "Vermutlich wurde er nach einer Wartung nicht freigegeben: fällt der andere Knoten aus, können die Pods nirgends starten.")
MESSAGE(lint_k8s_taint, "a running node is marked as out of service", "ein laufender Knoten ist als außer Betrieb markiert")
MESSAGE(lint_k8s_taint_why, "Its pods are force-deleted and their volumes detached while the node is still on.",
        "Seine Pods werden zwangsweise gelöscht und ihre Volumes gelöst, obwohl der Knoten läuft.")
MESSAGE(lint_k8s_versions, "the Kubernetes versions are too far apart", "die Kubernetes-Versionen liegen zu weit auseinander")
MESSAGE(lint_k8s_versions_why, "A node may be up to three minor versions older than the API, and never newer: upgrade the control nodes first.",
        "Ein Knoten darf bis zu drei Nebenversionen älter sein als die API und nie neuer: zuerst die Steuerknoten aktualisieren.")
MESSAGE(lint_k8s_versions_what, "{0} has {1}, {2} has {3}", "{0} hat {1}, {2} hat {3}")
MESSAGE(lint_k8s_etcd, "etcd has an even number of members", "etcd hat eine gerade Zahl von Mitgliedern")
MESSAGE(lint_k8s_etcd_why, "It tolerates no more failures than with one member fewer, and has one more that can fail.",
        "Es verkraftet nicht mehr Ausfälle als mit einem Mitglied weniger, aber es kann eines mehr ausfallen.")
MESSAGE(lint_k8s_snapshot, "there is no recent etcd snapshot", "es gibt keinen aktuellen etcd-Snapshot")
MESSAGE(lint_k8s_snapshot_why, "If the control nodes are lost, so is every change since the last snapshot.",
        "Gehen die Steuerknoten verloren, fehlen alle Änderungen seit dem letzten Snapshot.")
MESSAGE(lint_k8s_snapshot_none, "none", "keiner")
MESSAGE(lint_k8s_snapshot_what, "the newest is {0} days old", "der neueste ist {0} Tage alt")
MESSAGE(lint_k8s_certificates, "Kubernetes certificates are about to expire", "Kubernetes-Zertifikate laufen bald ab")
MESSAGE(lint_k8s_certificates_why, "K3s and RKE2 renew them only at startup, kubeadm only on request; once they expire, the components reject each other.",
        "K3s und RKE2 erneuern sie nur beim Start, kubeadm nur auf Befehl; nach dem Ablauf lehnen die Komponenten einander ab.")
MESSAGE(lint_days_left, "{0}: {1} {1|day|days} left", "{0}: noch {1} {1|Tag|Tage}")
MESSAGE(lint_k8s_dns, "CoreDNS has only one replica", "CoreDNS hat nur eine Replik")
MESSAGE(lint_k8s_dns_why, "If its node fails, pods cannot resolve names until it runs elsewhere. A second replica helps only while the API is up. For the loss of the only control node, apply the change second-ingress of plan.",
        "Fällt sein Knoten aus, findet kein Pod mehr einen anderen beim Namen, bis es woanders läuft. Eine zweite Replik hilft nur, solange die API läuft. Gegen den Verlust des einzigen Steuerknotens hilft die Änderung second-ingress von plan.")

MESSAGE(lint_k8s_pod, "a pod that should be running is not", "ein Pod soll laufen und läuft nicht")
MESSAGE(lint_k8s_pod_why, "Later you could not tell whether an upgrade broke it.", "Nach einem Upgrade weiß niemand mehr, ob es daran lag.")
MESSAGE(lint_k8s_stuck, "a pod is stuck terminating", "ein Pod hängt beim Beenden")
MESSAGE(lint_k8s_stuck_why, "Its node is down, or a volume hangs. A StatefulSet starts no replacement until it is gone. Force-delete it only if the node is definitely off.",
        "Sein Knoten ist ausgefallen, oder ein Volume hängt. Solange er existiert, startet ein StatefulSet keinen Ersatz. Nur zwangsweise löschen, wenn der Knoten sicher aus ist.")
MESSAGE(lint_k8s_stuck_what, "{0} on {1}, should have ended {2}", "{0} auf {1}, sollte enden {2}")
MESSAGE(lint_k8s_drain, "a node cannot be drained", "ein Knoten lässt sich nicht leeren")
MESSAGE(lint_k8s_drain_why, "This PodDisruptionBudget allows no evictions: `kubectl drain`, and therefore an upgrade, waits forever.",
        "Dieses PodDisruptionBudget lässt keinen seiner Pods enden: `kubectl drain`, und damit ein Upgrade, wartet für immer.")
MESSAGE(lint_k8s_oom, "a pod was killed for lack of memory", "ein Pod wurde aus Speichermangel beendet")
MESSAGE(lint_k8s_oom_why, "After a failover more pods share one node, and it happens again.", "Nach einem Failover teilen sich mehr Pods einen Knoten, und es geschieht wieder.")
MESSAGE(lint_k8s_rolling, "an update starts the new pod before the old one has ended", "ein Update startet den neuen Pod, bevor der alte geendet hat")
MESSAGE(lint_k8s_rolling_why, "Both need a ReadWriteOnce volume: on the same node both write to it, on another node the new pod waits forever.",
        "Beide wollen ein Volume, das nur ein Knoten zugleich benutzen darf: auf demselben Knoten schreiben beide, auf einem anderen wartet der neue für immer.")
MESSAGE(lint_k8s_folder, "a pod can start without its volume", "ein Pod startet, obwohl sein Volume nicht da ist")
MESSAGE(lint_k8s_folder_why, "On a node where DRBD is not mounted it gets an empty folder, looks healthy, and accepts uploads that have no second copy.",
        "Auf einem Knoten, auf dem DRBD nicht eingehängt ist, bekommt er einen leeren Ordner, sieht gesund aus und nimmt Dateien an, die keine zweite Kopie haben.")

MESSAGE(lint_k8s_nobody, "no pod answers users", "kein Pod antwortet den Benutzern")
MESSAGE(lint_k8s_nobody_why, "The service is down, or the cluster file names other pods.", "Der Dienst steht still, oder die Clusterdatei nennt andere Pods.")
MESSAGE(lint_k8s_stays, "the service is slow to leave a failed node", "der Dienst wartet lange auf einen ausgefallenen Knoten")
MESSAGE(lint_k8s_stays_why, "Kubernetes replaces the pod only after this time. Without fencing, a shorter time risks two pods at once.",
        "Erst nach dieser Zeit ersetzt Kubernetes den Pod. Ohne Fencing drohen bei einer kürzeren Zeit zwei Pods zugleich.")
MESSAGE(lint_k8s_stays_what, "{0}: {1}", "{0}: {1}")
MESSAGE(lint_k8s_stays_ever, "{0}: for ever", "{0}: für immer")
MESSAGE(lint_k8s_pinned, "the service can run on one node only", "der Dienst kann nur auf einem Knoten laufen")
MESSAGE(lint_k8s_pinned_why, "Its volume belongs to that node: when it is lost, the new pod stays Pending, however good the other copy is.",
        "Sein Volume gehört zu diesem Knoten: fällt er aus, bleibt der neue Pod Pending, so gut die andere Kopie auch ist.")
MESSAGE(lint_k8s_pinned_what, "{0}: only on {1}", "{0}: nur auf {1}")
MESSAGE(lint_k8s_readiness, "the service has no readiness probe", "der Dienst hat keine Readiness-Probe")
MESSAGE(lint_k8s_readiness_why, "Users are sent to it while it is still starting, and even when it hangs.", "Benutzer werden ab der ersten Sekunde zu ihm geschickt, auch wenn er hängt.")
MESSAGE(lint_k8s_blind, "the service's health check ignores its storage", "die Gesundheitsprüfung des Dienstes übergeht seinen Speicher")
MESSAGE(lint_k8s_blind_why, "OpenCloud answers this page with 200 even when its volume is hung, full or read-only: Kubernetes never notices.",
        "OpenCloud beantwortet diese Seite auch dann mit 200, wenn sein Volume hängt, voll oder schreibgeschützt ist: Kubernetes merkt es nie.")
MESSAGE(lint_k8s_tag, "the service's image has no fixed version", "das Image des Dienstes hat keine feste Version")
MESSAGE(lint_k8s_tag_why, "After a failover a different version may start and change the data so that the old one cannot read it.",
        "Nach einem Failover kann eine andere Version starten und die Daten so verändern, dass die alte sie nicht mehr liest.")
MESSAGE(lint_k8s_qos, "the service is the first to be killed when memory runs out", "geht der Speicher aus, wird der Dienst zuerst beendet")
MESSAGE(lint_k8s_qos_why, "It has no memory request, so other pods take priority.", "Er fordert keinen eigenen Speicher an; jeder andere Pod geht deshalb vor.")
