ernstfall_module(rehearsal ernstfall_cluster ernstfall_config ernstfall_facts ernstfall_faults ernstfall_history ernstfall_http
                 ernstfall_inject ernstfall_kubernetes ernstfall_lang ernstfall_probes ernstfall_remote ernstfall_run
                 ernstfall_scenario ernstfall_path)
ernstfall_embed(rehearsal companions.sh copy.sh cut.sh pod.sh replicas.sh service.sh unit.sh
                trial/containers.sh trial/cuts.sh trial/inventory.sh trial/versions.sh
                way/connect.sh way/test_pod.sh)
