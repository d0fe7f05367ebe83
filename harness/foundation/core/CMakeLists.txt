ernstfall_module(core fmt::fmt tl::expected OpenSSL::Crypto nlohmann_json::nlohmann_json Threads::Threads
                 Boost::headers CURL::libcurl PkgConfig::libutf8proc)
set_source_files_properties(source_folder.cpp DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR} PROPERTIES
  COMPILE_DEFINITIONS "ERNSTFALL_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\"")
set_source_files_properties(crc32c.cpp DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR} PROPERTIES
  COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON)
ernstfall_compile_alone(core crc32c.cpp)
