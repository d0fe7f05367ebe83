# uplot: unpacks the chart library from its npm package, and sets `uplot_files`. Debian has no package of it.
# If it cannot be had, those files are empty, and reports say that their charts are missing.
set(version 1.6.32)
set(sha512 2883159c6ebccefbb95d751b0b82d010f9e1c0ec41b8bc96d401eda66e882935c89a46cb824332fa369b8cb8122cc6ac36e186cd09bf7a9ded3a4c93c6989023)
set(uplot_files uplot/package/dist/uPlot.iife.min.js uplot/package/dist/uPlot.min.css uplot/package/LICENSE)
set(ERNSTFALL_UPLOT "" CACHE FILEPATH "uplot-${version}.tgz, from `npm pack uplot@${version}`; empty: ask npm for it")
option(ERNSTFALL_REQUIRE_UPLOT "Fail, rather than build a program whose reports lack charts" OFF)

set(folder ${CMAKE_CURRENT_BINARY_DIR}/uplot)
set(archive ${folder}/uplot-${version}.tgz)
file(MAKE_DIRECTORY ${folder})
if(ERNSTFALL_UPLOT)
  file(COPY_FILE ${ERNSTFALL_UPLOT} ${archive} ONLY_IF_DIFFERENT)
elseif(NOT EXISTS ${archive})
  execute_process(
    COMMAND npm pack uplot@${version} --prefer-offline --ignore-scripts --loglevel=error --fetch-retry-maxtimeout=2000
            --fetch-retry-mintimeout=1000
    WORKING_DIRECTORY ${folder} TIMEOUT 90 RESULT_VARIABLE npm_result OUTPUT_QUIET ERROR_VARIABLE npm_error)
endif()

if(NOT EXISTS ${archive})
  set(level WARNING)
  if(ERNSTFALL_REQUIRE_UPLOT)
    set(level FATAL_ERROR)
  endif()
  message(${level} "npm could not fetch uPlot, which draws the reports' charts of latency and of searches. Run "
          "`npm pack uplot@${version}` elsewhere, and pass the file as -DERNSTFALL_UPLOT=FILE.\nnpm: ${npm_result}\n${npm_error}")
  foreach(file ${uplot_files})
    file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/${file} "")
  endforeach()
  return()
endif()

file(SHA512 ${archive} found)
if(NOT found STREQUAL sha512)
  file(REMOVE ${archive})
  message(FATAL_ERROR "This is not uPlot ${version}: its SHA-512 is ${found}, expected ${sha512}")
endif()
if(${archive} IS_NEWER_THAN ${folder}/package/LICENSE)
  # TOUCH, because the archive's own dates would never trigger a rebuild.
  file(ARCHIVE_EXTRACT INPUT ${archive} DESTINATION ${folder} TOUCH)
endif()
