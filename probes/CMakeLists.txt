ernstfall_module(probes ernstfall_history ernstfall_process ernstfall_http ernstfall_remote ernstfall_cluster
                 ernstfall_scenario ernstfall_drbd PkgConfig::pugixml)
