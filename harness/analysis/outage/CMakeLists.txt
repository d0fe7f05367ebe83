ernstfall_module(outage ernstfall_lang ernstfall_cluster ernstfall_drbd ernstfall_facts ernstfall_kubernetes
                 ernstfall_scenario)
