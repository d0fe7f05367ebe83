order: 30
what:
  en: Uploads are on both disks before they are acknowledged
  de: Uploads liegen auf beiden Datenträgern, bevor sie bestätigt werden
cost:
  en: Each upload waits for the standby several times, so it slows down with the distance. OpenCloud sends no notifications of uploads.
  de: Jeder Upload wartet mehrmals auf den Standby und wird daher mit der Entfernung langsamer. OpenCloud verschickt keine Benachrichtigungen über Uploads.
before:
  en: If Helm or a manifest manages the Deployment, set OC_ASYNC_UPLOADS=false there too.
  de: Verwaltet Helm oder ein Manifest das Deployment, setzen Sie OC_ASYNC_UPLOADS=false auch dort.
proven_by: [kill-prod]
stops_service: true
parts:
  - {on: [primary, standby], script: mount.sh}
  - {on: [manager], script: service.sh}
