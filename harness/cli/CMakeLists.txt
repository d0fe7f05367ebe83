add_subdirectory(base)
ernstfall_module(cli ernstfall_cli_base ernstfall_lang ernstfall_history ernstfall_cluster ernstfall_suite
                 ernstfall_faults ernstfall_probes ernstfall_checks ernstfall_inject ernstfall_run ernstfall_lint
                 ernstfall_init ernstfall_lab ernstfall_notify ernstfall_analysis ernstfall_reports ernstfall_config
                 ernstfall_remedy ernstfall_launch ernstfall_workflows)
add_executable(ernstfall ../main.cpp)
target_link_libraries(ernstfall PRIVATE ernstfall_cli)
