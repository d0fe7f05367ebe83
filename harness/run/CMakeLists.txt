ernstfall_module(run ernstfall_lang ernstfall_history ernstfall_http ernstfall_cluster ernstfall_scenario ernstfall_drbd
                 ernstfall_suite ernstfall_faults ernstfall_probes ernstfall_inject ernstfall_load ernstfall_kubernetes
                 ernstfall_remote ernstfall_config)
ernstfall_embed(run bad_moment.sh pod_nodes.sh settings.sh state.sh sweep.sh timeouts.sh watchers/api.sh watchers/containers.sh
                rehearsal/copy.sh rehearsal/pod.sh rehearsal/replicas.sh rehearsal/service.sh rehearsal/unit.sh
                trial/containers.sh trial/stock.sh trial/versions.sh)
