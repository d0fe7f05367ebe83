ernstfall_module(cli ernstfall_analysis ernstfall_config ernstfall_faults ernstfall_history
                 ernstfall_lab ernstfall_lang ernstfall_launch ernstfall_check ernstfall_probes
                 ernstfall_remedy ernstfall_reports ernstfall_commands)
add_executable(ernstfall ../../main.cpp)
ernstfall_use_precompiled(ernstfall precompiled_libraries)
ernstfall_use_optimised_templates(ernstfall PRIVATE)
target_link_libraries(ernstfall PRIVATE ernstfall_cli)
