order: 40
what:
  en: A runbook for the failover
  de: Ein Runbook für die Übernahme
change:
  en: write a runbook with the commands for a failover, and test it
  de: ein Runbook mit den Befehlen für die Übernahme schreiben und es testen
cost:
  en: Somebody has to be awake, and has to make sure that the old Primary is off.
  de: Jemand muss wach sein und sicherstellen, dass der alte Primary aus ist.
unproven:
  en: How soon that person reacts. The scenario assumes a time.
  de: Wie schnell diese Person reagiert. Das Szenario nimmt eine Zeit an.
proven_by: [kill-prod-attended]
cluster_file:
  usual_runbook: true
