ernstfall_module(core fmt::fmt tl::expected OpenSSL::Crypto nlohmann_json::nlohmann_json Threads::Threads)
set_source_files_properties(source_folder.cpp DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_SOURCE_DIR} PROPERTIES
  COMPILE_DEFINITIONS "ERNSTFALL_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\"")
