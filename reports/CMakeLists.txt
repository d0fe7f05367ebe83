ernstfall_module(reports ernstfall_lang ernstfall_cluster ernstfall_history ernstfall_faults ernstfall_probes
                 ernstfall_checks ernstfall_analysis ernstfall_lint PkgConfig::pugixml PkgConfig::sqlite3
                 ernstfall_remedy ernstfall_limits ernstfall_outage)
add_subdirectory(analysis)

include(assets/uplot.cmake)
ernstfall_embed(reports assets/report.css assets/report.js assets/threshold.js ${uplot_files})
