// overview: many runs on one page.
MESSAGE(overview_verdict_unreadable, "NOT READABLE", "NICHT LESBAR")
MESSAGE(overview_dirty_alarm, "Something may still be broken on a node; `ernstfall heal RUN` finishes the undo: {0}", "Auf einem Knoten kann noch etwas gestört sein; `ernstfall heal LAUF` räumt auf: {0}")

MESSAGE(overview_mixed_clusters, "The runs come from {0} clusters: {1}. Each row covers one of them.", "Die Läufe stammen von {0} Clustern: {1}. Jede Zeile gilt für einen davon.")
MESSAGE(overview_mixed_settings, "{0}: {1} {1|setting or version differs|settings or versions differ} between its runs: {2}", "{0}: {1} {1|Einstellung oder Version unterscheidet|Einstellungen oder Versionen unterscheiden} sich zwischen den Läufen: {2}")
MESSAGE(overview_mixed_versions, "{0}: the runs used {1} versions of this scenario; each has its own row.", "{0}: die Läufe verwenden {1} Fassungen dieses Szenarios; jede hat eine eigene Zeile.")
MESSAGE(overview_and_more, "and {0} more", "und {0} weitere")
MESSAGE(overview_cluster_unknown, "unknown cluster", "unbekannter Cluster")

MESSAGE(overview_col_started, "started", "Beginn")
MESSAGE(overview_col_median, "median", "Median")
MESSAGE(overview_up_to, "at most {0}", "höchstens {0}")

MESSAGE(overview_setting, "setting", "Einstellung")
MESSAGE(overview_chart, "Users cut off, run by run", "Ausfall, Lauf für Lauf")
MESSAGE(overview_chart_alt, "Bar chart of {0} runs, oldest first. {1}", "Balkendiagramm von {0} Läufen, der älteste zuerst. {1}")
MESSAGE(overview_chart_see_table, "The table of runs has the numbers.", "Die Zahlen stehen in der Tabelle der Läufe.")
MESSAGE(overview_chart_legend, "Pale end: margin of error; arrow: not recovered; hatched: does not count; ?: unknown.", "Blasses Ende: Messunsicherheit; Pfeil: nicht wiederhergestellt; schraffiert: zählt nicht; ?: unbekannt.")
MESSAGE(overview_chart_allowed, "The dashed line marks the limit of {0}.", "Die gestrichelte Linie markiert die Grenze von {0}.")
MESSAGE(overview_chart_allowed_above, "The limit of {0} is off the chart.", "Die Grenze von {0} liegt außerhalb der Grafik.")
MESSAGE(overview_chart_none, "No run measured how long users were cut off.", "Kein Lauf hat gemessen, wie lange der Ausfall dauerte.")
MESSAGE(overview_chart_oldest, "oldest", "ältester")
MESSAGE(overview_chart_newest, "newest", "neuester")
MESSAGE(overview_runs, "Runs", "Läufe")

MESSAGE(overview_left_out, "Runs that do not count", "Läufe, die nicht zählen")
MESSAGE(page_footer_plain, "This file loads nothing.", "Diese Datei lädt nichts nach.")

MESSAGE(overview_phase, "{0} → {1}", "{0} → {1}")
