ernstfall_module(init ernstfall_cluster ernstfall_drbd ernstfall_facts ernstfall_kubernetes ernstfall_path ernstfall_process
                 ernstfall_config)
