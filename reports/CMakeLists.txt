ernstfall_module(reports ernstfall_lang ernstfall_cluster ernstfall_history ernstfall_faults ernstfall_probes
                 ernstfall_verdict ernstfall_analysis ernstfall_check PkgConfig::pugixml
                 ernstfall_remedy ernstfall_limits ernstfall_outage ernstfall_status)

include(assets/uplot.cmake)
ernstfall_embed(reports assets/report.css assets/report.js assets/threshold.js ${uplot_files})
