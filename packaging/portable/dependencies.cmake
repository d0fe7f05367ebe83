# dependencies: the targets of cmake/dependencies.cmake, as static libraries from the sysroot.
function(static_library target)
  add_library(${target} INTERFACE IMPORTED)
  list(TRANSFORM ARGN REPLACE ".+" "-l:lib\\0.a")
  target_link_libraries(${target} INTERFACE ${ARGN})
endfunction()

static_library(OpenSSL::Crypto crypto)
static_library(CURL::libcurl curl ssl crypto)
static_library(PkgConfig::libssh2 ssh2 crypto z)
static_library(PkgConfig::libutf8proc utf8proc)
static_library(PkgConfig::pugixml pugixml)
static_library(PkgConfig::sqlite3 sqlite3)
static_library(yaml-cpp yaml-cpp)
foreach(only_headers fmt::fmt nlohmann_json::nlohmann_json tl::expected Boost::headers)
  add_library(${only_headers} INTERFACE IMPORTED)
endforeach()
target_compile_definitions(fmt::fmt INTERFACE FMT_HEADER_ONLY)

# glibc stays dynamic, so that names and users are looked up as the system does it.
add_library(older_glibc STATIC ${CMAKE_CURRENT_LIST_DIR}/older_glibc.cpp)
target_link_libraries(ernstfall_options INTERFACE older_glibc)
target_link_options(ernstfall_options INTERFACE -static-libstdc++ -static-libgcc -s)
