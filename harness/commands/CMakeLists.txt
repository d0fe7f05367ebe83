ernstfall_module(commands ernstfall_analysis ernstfall_verdict ernstfall_cluster ernstfall_config ernstfall_drbd ernstfall_faults ernstfall_http
                 ernstfall_init ernstfall_inject ernstfall_lab ernstfall_lang ernstfall_launch ernstfall_limits
                 ernstfall_check ernstfall_notify ernstfall_probes ernstfall_process ernstfall_remedy ernstfall_remote
                 ernstfall_rehearsal ernstfall_reports ernstfall_run ernstfall_scenario ernstfall_suite ernstfall_twin ernstfall_path
                 ernstfall_facts ernstfall_kubernetes ernstfall_outage ernstfall_status)
ernstfall_embed(commands plan/journals.sh setup/volume_bytes.sh plan/ports.sh)

add_subdirectory(launch)
add_subdirectory(cli)
