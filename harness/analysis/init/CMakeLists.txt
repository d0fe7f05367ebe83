ernstfall_module(init ernstfall_cluster ernstfall_drbd ernstfall_remote ernstfall_kubernetes ernstfall_path ernstfall_process
                 ernstfall_config)
ernstfall_embed(init survey.sh)
