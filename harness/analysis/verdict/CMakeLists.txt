ernstfall_module(verdict ernstfall_lang ernstfall_history ernstfall_cluster ernstfall_scenario ernstfall_drbd
                 ernstfall_faults ernstfall_probes)
