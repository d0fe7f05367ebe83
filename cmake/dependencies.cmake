# dependencies: libraries by their Debian packages; `packages.txt` at the top names each one.
find_package(Threads REQUIRED)
if(ERNSTFALL_PORTABLE)
  include(${CMAKE_SOURCE_DIR}/packaging/portable/dependencies.cmake)
  return()
endif()
find_package(fmt 9 REQUIRED)                   # libfmt-dev
find_package(nlohmann_json 3.11 REQUIRED)      # nlohmann-json3-dev
find_package(tl-expected 1.0 REQUIRED)         # libexpected-dev
find_package(OpenSSL 3 REQUIRED)               # libssl-dev
find_package(CURL REQUIRED)                    # libcurl4-openssl-dev
find_package(yaml-cpp REQUIRED)                # libyaml-cpp-dev
# CONFIG, because the FindBoost of CMake 3.25 knows no version after 1.80.
find_package(Boost 1.81 CONFIG REQUIRED)       # libboost-dev, on Debian 12 libboost1.81-dev
# Before 1.86, Boost.Process is only headers.
if(Boost_VERSION VERSION_GREATER_EQUAL 1.86)
  find_package(Boost CONFIG REQUIRED COMPONENTS process)  # libboost-process-dev
endif()
find_package(PkgConfig REQUIRED)
pkg_check_modules(libssh2 REQUIRED IMPORTED_TARGET libssh2)  # libssh2-1-dev
pkg_check_modules(libutf8proc REQUIRED IMPORTED_TARGET libutf8proc)  # libutf8proc-dev
pkg_check_modules(pugixml REQUIRED IMPORTED_TARGET pugixml)  # libpugixml-dev
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3>=3.32)  # libsqlite3-dev
