ernstfall_module(workflows ernstfall_launch ernstfall_analysis ernstfall_cluster ernstfall_config ernstfall_inject
                 ernstfall_lab ernstfall_lang ernstfall_lint ernstfall_notify ernstfall_process ernstfall_remote
                 ernstfall_reports ernstfall_run ernstfall_scenario ernstfall_suite ernstfall_twin ernstfall_remedy
                 ernstfall_limits ernstfall_faults)
ernstfall_embed(workflows journals.sh)
