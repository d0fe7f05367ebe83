ernstfall_module(limits ernstfall_lang ernstfall_cluster ernstfall_scenario ernstfall_inject ernstfall_check
                 ernstfall_probes ernstfall_process ernstfall_suite ernstfall_analysis ernstfall_faults
                 ernstfall_verdict ernstfall_run ernstfall_http)
ernstfall_embed(limits resources.sh)
