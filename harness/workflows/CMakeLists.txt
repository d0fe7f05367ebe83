ernstfall_module(workflows ernstfall_analysis ernstfall_checks ernstfall_cluster ernstfall_config ernstfall_drbd ernstfall_faults ernstfall_http
                 ernstfall_init ernstfall_inject ernstfall_lab ernstfall_lang ernstfall_launch ernstfall_limits
                 ernstfall_lint ernstfall_notify ernstfall_probes ernstfall_process ernstfall_remedy ernstfall_remote
                 ernstfall_rehearsal ernstfall_reports ernstfall_run ernstfall_scenario ernstfall_suite ernstfall_twin ernstfall_path)
ernstfall_embed(workflows journals.sh hardening.sh plan/ports.sh)
