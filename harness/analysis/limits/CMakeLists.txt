ernstfall_module(limits ernstfall_lang ernstfall_cluster ernstfall_scenario ernstfall_facts
                 ernstfall_probes ernstfall_process ernstfall_suite ernstfall_analysis ernstfall_faults
                 ernstfall_verdict ernstfall_run ernstfall_http)
