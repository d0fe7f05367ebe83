add_subdirectory(base)
ernstfall_module(cli ernstfall_analysis ernstfall_cli_base ernstfall_config ernstfall_faults ernstfall_history
                 ernstfall_lab ernstfall_launch ernstfall_lint ernstfall_probes ernstfall_remedy ernstfall_reports
                 ernstfall_workflows)
add_executable(ernstfall ../main.cpp)
target_link_libraries(ernstfall PRIVATE ernstfall_cli)
