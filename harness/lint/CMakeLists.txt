ernstfall_module(lint ernstfall_lang ernstfall_cluster ernstfall_drbd ernstfall_probes ernstfall_remote ernstfall_config
                 ernstfall_kubernetes)
ernstfall_embed(lint host.sh drbd.sh k8s.sh)
