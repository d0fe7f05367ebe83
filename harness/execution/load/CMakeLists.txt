ernstfall_module(load ernstfall_history ernstfall_http ernstfall_remote ernstfall_cluster
                 ernstfall_scenario ernstfall_probes)
ernstfall_embed(load canary.pl counters.sh flush.sh)
