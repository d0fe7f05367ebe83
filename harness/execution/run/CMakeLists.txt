ernstfall_module(run ernstfall_lang ernstfall_history ernstfall_http ernstfall_cluster ernstfall_scenario ernstfall_drbd
                 ernstfall_suite ernstfall_faults ernstfall_probes ernstfall_inject ernstfall_load ernstfall_kubernetes
                 ernstfall_remote ernstfall_path ernstfall_facts ernstfall_process)
ernstfall_embed(run guards/bad_moment.sh guards/fresh_start.sh guards/moved_route.sh protection/flush.sh
                recovery/sweep.sh state/pod_nodes.sh state/state.sh timing/settings.sh timing/timeouts.sh
                watchers/api.sh watchers/containers.sh watchers/mounts.sh watchers/other_pods.sh)
