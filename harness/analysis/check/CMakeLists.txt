ernstfall_module(check ernstfall_lang ernstfall_cluster ernstfall_drbd ernstfall_probes ernstfall_config
                 ernstfall_kubernetes ernstfall_facts ernstfall_remedy ernstfall_path ernstfall_outage)
