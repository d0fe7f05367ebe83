ernstfall_module(facts ernstfall_cluster ernstfall_config ernstfall_drbd ernstfall_faults ernstfall_inject
                 ernstfall_kubernetes ernstfall_lang ernstfall_path ernstfall_probes ernstfall_remote)
ernstfall_embed(facts api_lists.sh changed_files.sh drbd.sh dying.sh entry.sh folders.sh hardening.sh
                host.sh k8s.sh opencloud_inside.sh
                resources.sh second_look.sh survey.sh verify_steps.sh)
