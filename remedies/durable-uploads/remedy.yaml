order: 30
what:
  en: Uploads are on both disks before they are acknowledged
  de: Uploads liegen auf beiden Datenträgern, bevor sie bestätigt werden
change:
  en: make the service flush before it answers, or mount ext4 with dirsync,nodelalloc and give OpenCloud OC_ASYNC_UPLOADS=false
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
proven_by: [kill-prod]
stops_service: true
parts:
  - {on: [primary, standby], script: mount.sh}
  - {on: [manager], script: service.sh}
