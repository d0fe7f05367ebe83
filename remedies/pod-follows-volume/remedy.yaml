order: 50
what:
  en: The pod moves with its volume, and only then
  de: Der Pod zieht mit seinem Volume um, und nur dann
change:
  en: delete the old pod by force as soon as another node has the volume; by default Kubernetes waits over five minutes
  de: den alten Pod zwangsweise löschen, sobald ein anderer Knoten das Volume hat; standardmäßig wartet Kubernetes über fünf Minuten
cost:
  en: Two small services to keep running. While the control node is down, the pod cannot move.
  de: Zwei kleine Dienste, die laufen müssen. Solange der Steuerungsknoten fehlt, kann der Pod nicht umziehen.
before:
  en: The pod restarts once. If Helm or a manifest manages the Deployment, add the nodeSelector and the tolerations there too.
  de: Der Pod startet einmal neu. Verwaltet Helm oder ein Manifest das Deployment, tragen Sie nodeSelector und Tolerations auch dort ein.
proven_by: [kill-prod-attended, partition-load-from-prod]
restarts_pod: true
parts:
  - {on: [primary, standby], script: label.sh}
  - {on: [control], script: mover.sh}
