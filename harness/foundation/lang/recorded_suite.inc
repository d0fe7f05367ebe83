// recorded_suite: sentences that a suite's log stores by id. The rules of recorded.inc apply.

// Scripts compare `end` in suite.json with this English word: keep it.
MESSAGE(rec_suite_complete, "complete", "vollständig")
MESSAGE(rec_none_count, "{0} runs in a row do not count, the last one: {1}", "{0} Läufe in Folge zählen nicht, der letzte: {1}")
MESSAGE(rec_none_began, "{0} runs in a row could not begin, the last one: {1}", "{0} Läufe in Folge konnten nicht beginnen, der letzte: {1}")
MESSAGE(rec_no_reason, "no reason known", "Grund unbekannt")
MESSAGE(rec_run_lost, "Ernstfall ended during this run", "Ernstfall wurde während dieses Laufs beendet")
