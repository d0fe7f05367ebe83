ernstfall_module(limits ernstfall_lang ernstfall_cluster ernstfall_scenario ernstfall_inject ernstfall_lint
                 ernstfall_probes ernstfall_process ernstfall_suite ernstfall_analysis ernstfall_faults
                 ernstfall_checks ernstfall_run ernstfall_http)
ernstfall_embed(limits resources.sh)
