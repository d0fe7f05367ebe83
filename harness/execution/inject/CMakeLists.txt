ernstfall_module(inject ernstfall_lang ernstfall_history ernstfall_process ernstfall_http ernstfall_remote ernstfall_cluster
                 ernstfall_faults ernstfall_probes ernstfall_lab ernstfall_kubernetes
                 nlohmann_json::nlohmann_json PkgConfig::pugixml)
ernstfall_embed(inject cluster_lock.sh dead_man.sh reboot_lock.sh tell_time.sh)
