order: 30
what:
  en: Uploads are on both disks before they are acknowledged
  de: Uploads liegen auf beiden Datenträgern, bevor sie bestätigt werden
change:
  en: have the volume flushed before the service's answer reaches the user; OpenCloud also needs OC_ASYNC_UPLOADS=false
  de: das Volume schreiben lassen, bevor die Antwort des Dienstes den Benutzer erreicht, und für OpenCloud OC_ASYNC_UPLOADS=false setzen
cost:
  en: Each upload waits for the standby, and OpenCloud before 9.2 sends no notifications of uploads.
  de: Jeder Upload wartet auf den Standby, und OpenCloud vor 9.2 verschickt keine Benachrichtigungen über Uploads.
before:
  en: If Helm or a manifest manages the Deployment, set OC_ASYNC_UPLOADS=false there too.
  de: Verwaltet Helm oder ein Manifest das Deployment, setzen Sie OC_ASYNC_UPLOADS=false auch dort.
proven_by: [kill-prod]
also_changes: [kill-prod-attended, power-cycle-prod, large-upload, sweep-home-link]
stops_service: true
parts:
  - {on: [manager], script: pod-ways.sh, when: {durable_by: flush}}
  - on: [primary, standby]
    script: flush.sh
    when: {durable_by: flush}
    packages: [haproxy, nftables, curl]
    keys: {cluster-addresses: manager}
    cost:
      en: >-
        All requests pass one more proxy, and those that change data wait for one flush of the volume.
        If that takes over 10 s, as when the standby's link drops, Collabora reports a failed save although the file is stored.
        needrestart leaves the proxy alone, so restart flush-proxy yourself after a security update.
      de: >-
        Alle Anfragen passieren einen weiteren Proxy, und solche, die Daten ändern, warten auf ein Schreiben des Volumes.
        Dauert das über 10 s, etwa wenn die Leitung des Standby ausfällt, meldet Collabora einen Fehler beim Speichern, obwohl die Datei gespeichert ist.
        needrestart lässt den Proxy in Ruhe; starten Sie flush-proxy nach einem Sicherheitsupdate selbst neu.
    before:
      en: >-
        The service must answer without TLS on port 9200 (or --set service_port=PORT). Its connections will come from its own node,
        which matters if it trusts only certain proxies. From 8.1 on, OpenCloud also needs the ext4 option
        dioread_lock, or it may not start after a power cut. See docs/how-to/durable-uploads.md.
      de: >-
        Der Dienst muss ohne TLS auf Port 9200 antworten (oder --set service_port=PORT). Seine Verbindungen kommen danach vom eigenen Knoten;
        das zählt, wenn er nur bestimmten Proxys vertraut. Ab 8.1 braucht OpenCloud auch die ext4-Option
        dioread_lock, sonst startet es nach einem Stromausfall womöglich nicht. Siehe docs/how-to/durable-uploads.md.
  - {on: [primary, standby], script: plain-mount.sh, when: {durable_by: flush}}
  - on: [primary, standby]
    script: mount.sh
    when: {durable_by: mount}
    cost:
      en: Mount options make it wait many times. With OpenCloud 6.2 and the standby 24 ms away, a small upload took 3.5 s instead of 1.3 s.
      de: Mit Mount-Optionen wartet er viele Male. Mit OpenCloud 6.2 und 24 ms zum Standby dauerte ein kleiner Upload 3,5 s statt 1,3 s.
    unproven:
      en: >-
        With mount options and OpenCloud, an upload of the last seconds before a crash can stay "in processing", with its content intact.
        --set mount_options=sync prevents that, and large uploads take four times as long, or more over a link.
      de: >-
        Mit Mount-Optionen und OpenCloud kann ein Upload der letzten Sekunden vor einem Absturz „in Verarbeitung“ bleiben; sein Inhalt ist unversehrt.
        --set mount_options=sync verhindert das, und große Uploads dauern viermal so lange, über eine Leitung noch länger.
  - on: [manager]
    script: service.sh
    cost:
      en: Before 9.2, OpenCloud's activity list omits uploads. Its virus scan and content policies could block no file, so the change refuses where they are on.
      de: Vor 9.2 fehlen Uploads in OpenClouds Aktivitäten. Virenscan und Inhaltsrichtlinien könnten keine Datei sperren, daher lehnt die Änderung ab, wo sie aktiv sind.
