ernstfall_module(suite ernstfall_lang ernstfall_cluster ernstfall_scenario ernstfall_faults ernstfall_drbd
                 ernstfall_history)
