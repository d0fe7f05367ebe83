ernstfall_module(analysis ernstfall_lang ernstfall_history ernstfall_cluster ernstfall_drbd ernstfall_scenario ernstfall_suite
                 ernstfall_faults ernstfall_probes ernstfall_checks ernstfall_lint ernstfall_inject ernstfall_remedy ernstfall_path)
