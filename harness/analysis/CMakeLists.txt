add_subdirectory(verdict)
add_subdirectory(remedy)
add_subdirectory(outage)
add_subdirectory(check)
add_subdirectory(limits)
add_subdirectory(status)
add_subdirectory(init)
add_subdirectory(twin)

ernstfall_module(analysis ernstfall_lang ernstfall_history ernstfall_cluster ernstfall_drbd ernstfall_scenario ernstfall_suite
                 ernstfall_faults ernstfall_probes ernstfall_verdict ernstfall_check ernstfall_inject ernstfall_remedy ernstfall_path
                 ernstfall_facts
                 PkgConfig::sqlite3 Boost::headers)
