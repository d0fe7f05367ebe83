ernstfall_module(launch ernstfall_cluster ernstfall_scenario ernstfall_faults ernstfall_probes ernstfall_verdict
                 ernstfall_load ernstfall_remote ernstfall_run ernstfall_lab)
