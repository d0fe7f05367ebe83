// risks: what threatens a cluster, and what to do about it. Values come in the order in which the
// English sentence first names them.
MESSAGE(weight_untested, "something is untested", "etwas ist ungeprüft")
MESSAGE(weight_warning, "`check` has a warning", "`check` hat eine Warnung")
MESSAGE(weight_slower, "recovery has become slower", "die Erholung dauert länger als früher")
MESSAGE(weight_no_alert, "an alert is missing", "ein Alarm fehlt")
MESSAGE(weight_fails_test, "a test does not pass", "ein Test ist nicht bestanden")
MESSAGE(weight_needs_person, "a failover needs a person", "eine Übernahme braucht einen Menschen")
MESSAGE(weight_stays_down, "one fault can keep users out", "eine Störung kann zum Ausfall führen")
MESSAGE(weight_short_of_room, "a resource is running out", "eine Ressource wird knapp")
MESSAGE(weight_error, "`check` has found an error", "`check` hat einen Fehler gefunden")
MESSAGE(weight_no_standby, "the standby cannot take over", "der Standby kann nicht übernehmen")
MESSAGE(weight_loses_uploads, "uploads can be lost", "Uploads können verloren gehen")
MESSAGE(weight_does_not_start, "a power cut can stop the service for good", "ein Stromausfall kann den Dienst dauerhaft lahmlegen")
MESSAGE(weight_damages_data, "the data is not safe", "die Daten sind nicht sicher")
MESSAGE(weight_left_dirty, "a node may still be broken", "ein Knoten ist vielleicht noch gestört")

MESSAGE(risk_dirty, "The test \"{test}\" could not be undone, so a node may still be broken.",
        "Der Test „{test}“ ließ sich nicht zurücknehmen, daher ist vielleicht noch ein Knoten gestört.")
MESSAGE(risk_damages, "In the test \"{test}\", the copies of the data were no longer safe.",
        "Im Test „{test}“ waren die Kopien der Daten nicht mehr sicher.")
MESSAGE(risk_no_start, "The service did not start again after {bad} of {all} power {all|cut|cuts} on a test copy.",
        "Nach {bad} von {all} {all|Stromausfall|Stromausfällen} auf einer Testkopie startete der Dienst nicht mehr.")
MESSAGE(risk_no_uploads, "The service took no new uploads after {bad} of {all} power {all|cut|cuts} on a test copy.",
        "Nach {bad} von {all} {all|Stromausfall|Stromausfällen} auf einer Testkopie nahm der Dienst keine Uploads mehr an.")
MESSAGE(risk_cut_loses, "A power cut would lose uploads. On a test copy it lost {lost} of {all} that the service had acknowledged.",
        "Ein Stromausfall würde Uploads kosten. Auf einer Testkopie fehlten danach {lost} von {all}, die der Dienst bestätigt hatte.")
MESSAGE(risk_cut_loses_some, "A power cut would lose uploads. On a test copy it lost {lost} that the service had acknowledged.",
        "Ein Stromausfall würde Uploads kosten. Auf einer Testkopie fehlten danach {lost}, die der Dienst bestätigt hatte.")
MESSAGE(risk_loses, "The test \"{test}\" lost {lost} {lost|upload|uploads} that the service had acknowledged.",
        "Der Test „{test}“ kostete {lost} {lost|Upload, den|Uploads, die} der Dienst bestätigt hatte.")
MESSAGE(risk_no_standby, "The standby could not have taken over in its last rehearsal.",
        "In seiner letzten Probe hätte der Standby nicht übernehmen können.")
MESSAGE(risk_error, "`check` reports an error: {finding}.", "`check` meldet einen Fehler: {finding}.")
MESSAGE(risk_exceeded, "On {node}, the {resource} is beyond its limit.", "Auf {node} ist eine Grenze überschritten: {resource}.")
MESSAGE(risk_tight, "On {node}, the {resource} is close to its limit.", "Auf {node} ist eine Grenze fast erreicht: {resource}.")
MESSAGE(risk_stays_down, "The cluster does not recover by itself in the test \"{test}\".",
        "Im Test „{test}“ erholt sich der Cluster nicht von selbst.")
MESSAGE(risk_needs_node, "If {node} fails, users are cut off until it is back.", "Fällt {node} aus, ist der Dienst bis zu dessen Rückkehr nicht erreichbar.")
MESSAGE(risk_needs_person, "If {node} fails, users are cut off until a person acts.", "Fällt {node} aus, ist der Dienst nicht erreichbar, bis jemand eingreift.")
MESSAGE(risk_fails, "The test \"{test}\" does not pass.", "Der Test „{test}“ ist nicht bestanden.")
MESSAGE(risk_slower, "Outages or response times have grown in the test \"{test}\".", "Im Test „{test}“ sind Ausfälle oder Antwortzeiten länger geworden.")
MESSAGE(risk_warning, "`check` warns: {finding}.", "`check` warnt: {finding}.")
MESSAGE(risk_no_result, "The test \"{test}\" has no result yet.", "Der Test „{test}“ hat noch kein Ergebnis.")
MESSAGE(risk_no_nights, "The last {count|nightly run is|nightly runs are} missing, {count} in all.", "{count|Der letzte Nachtlauf fehlt|Die letzten Nachtläufe fehlen}, insgesamt {count}.")
MESSAGE(risk_outdated, "That was before the last change to the cluster.", "Das war vor der letzten Änderung am Cluster.")
MESSAGE(risk_accepted, "You accept this until {day}. Your reason is \"{reason}\".", "Sie akzeptieren das bis {day}. Ihr Grund ist „{reason}“.")
MESSAGE(risk_word, "AT RISK", "GEFÄHRDET")
MESSAGE(risk_remains, "A known risk remains.", "Ein bekanntes Risiko bleibt.")
MESSAGE(risk_to_do, "To do: {action}", "Zu tun: {action}")

MESSAGE(do_heal, "Run `ernstfall heal {run}`.", "Führen Sie `ernstfall heal {run}` aus.")
MESSAGE(do_read_run, "Read the report of that run.", "Lesen Sie den Bericht dieses Laufs.")
MESSAGE(do_find_cure, "Run `ernstfall assess`, which names the change that helps.", "Führen Sie `ernstfall assess` aus; es nennt die Änderung, die hilft.")
MESSAGE(do_flush, "Make the service flush uploads before it answers. `ernstfall plan --only durable-uploads` writes the script.",
        "Lassen Sie den Dienst Uploads vor der Antwort sichern. `ernstfall plan --only durable-uploads` schreibt das Skript dazu.")
MESSAGE(do_plan, "Run `ernstfall plan` to see which change would help.", "Führen Sie `ernstfall plan` aus, um zu sehen, welche Änderung hilft.")
MESSAGE(do_check, "Mend it as `ernstfall check` says under {rule}.", "Beheben Sie das, wie `ernstfall check` es unter {rule} beschreibt.")
MESSAGE(do_make_room, "Make room there.", "Schaffen Sie dort Platz.")
MESSAGE(do_add_alerts, "Add the alert rules that `ernstfall limits` has written.", "Übernehmen Sie die Alarmregeln, die `ernstfall limits` geschrieben hat.")
MESSAGE(do_mend_or_accept, "Read its report, then mend it or use `ernstfall accept`.", "Lesen Sie den Bericht, und beheben Sie die Ursache oder verwenden Sie `ernstfall accept`.")
MESSAGE(do_read_trend, "See below what else changed at that time.", "Sehen Sie unten nach, was sich damals noch geändert hat.")
MESSAGE(do_look_at_timer, "Find out why `ernstfall night` no longer starts.", "Finden Sie heraus, warum `ernstfall night` nicht mehr startet.")
MESSAGE(do_repeat, "Run {scenario} again to see whether it still holds.", "Wiederholen Sie {scenario}, um zu sehen, ob das noch gilt.")
