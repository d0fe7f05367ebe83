ernstfall_module(reports ernstfall_lang ernstfall_cluster ernstfall_history ernstfall_faults ernstfall_probes
                 ernstfall_checks ernstfall_analysis ernstfall_lint PkgConfig::pugixml PkgConfig::sqlite3
                 ernstfall_remedy ernstfall_limits)
add_subdirectory(analysis)

# The chart library comes from its package, checked by hash, and is never committed. Fetched once per
# build folder; npm's own cache serves the next ones.
set(uplot uplot/package/dist/uPlot.iife.min.js uplot/package/dist/uPlot.min.css uplot/package/LICENSE)
find_program(ERNSTFALL_NPM npm)
add_custom_command(
  OUTPUT ${uplot}
  COMMAND ${CMAKE_COMMAND} -DFOLDER=${CMAKE_CURRENT_BINARY_DIR}/uplot -DNPM=${ERNSTFALL_NPM}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/assets/fetch_uplot.cmake
  DEPENDS assets/fetch_uplot.cmake
  COMMENT "Fetching uPlot from the npm registry"
  VERBATIM)
ernstfall_embed(reports assets/report.css assets/report.js assets/threshold.js ${uplot})
