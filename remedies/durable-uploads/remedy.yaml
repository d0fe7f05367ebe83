order: 30
what:
  en: Uploads are on both disks before they are acknowledged
  de: Uploads liegen auf beiden Datenträgern, bevor sie bestätigt werden
change:
  en: make the service flush before it answers, or mount ext4 with dirsync,nodelalloc; OpenCloud also needs OC_ASYNC_UPLOADS=false
  de: den Dienst vor der Antwort auf den Datenträger schreiben lassen, oder ext4 mit dirsync,nodelalloc einhängen und für OpenCloud OC_ASYNC_UPLOADS=false setzen
cost:
  en: >-
    Each upload waits for the standby several times. With OpenCloud 6.2 a small one took twice as long, and ten times as long with the standby 20 ms away.
    OpenCloud sends no notifications of uploads.
  de: >-
    Jeder Upload wartet mehrmals auf den Standby. Mit OpenCloud 6.2 dauerte ein kleiner doppelt so lange, und zehnmal so lange bei 20 ms Entfernung.
    OpenCloud verschickt keine Benachrichtigungen über Uploads.
before:
  en: If Helm or a manifest manages the Deployment, set OC_ASYNC_UPLOADS=false there too.
  de: Verwaltet Helm oder ein Manifest das Deployment, setzen Sie OC_ASYNC_UPLOADS=false auch dort.
unproven:
  en: >-
    With OpenCloud, an upload of the last seconds before a crash can stay "in processing", with its content intact.
    --set mount_options=sync prevents that, and large uploads take four times as long, or more over a line.
  de: >-
    Mit OpenCloud kann ein Upload der letzten Sekunden vor einem Absturz „in Verarbeitung“ bleiben; sein Inhalt ist unversehrt.
    --set mount_options=sync verhindert das, und große Uploads dauern viermal so lange, über eine Leitung noch länger.
proven_by: [kill-prod]
also_changes: [kill-prod-attended, power-cycle-prod, large-upload, sweep-home-link]
stops_service: true
parts:
  - {on: [primary, standby], script: mount.sh}
  - {on: [manager], script: service.sh}
