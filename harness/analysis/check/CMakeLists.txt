ernstfall_module(check ernstfall_lang ernstfall_cluster ernstfall_drbd ernstfall_probes ernstfall_config
                 ernstfall_kubernetes ernstfall_inject ernstfall_remedy ernstfall_path ernstfall_outage)
ernstfall_embed(check host.sh drbd.sh k8s.sh verify_steps.sh changed_files.sh entry.sh)
