cmake_minimum_required(VERSION 3.25)
project(ernstfall VERSION 1.1.0 LANGUAGES CXX
        DESCRIPTION "Chaos and high-availability validation harness for K3s + DRBD clusters")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)

option(ERNSTFALL_BENCHMARKS "Build the Google Benchmark programs" OFF)
option(ERNSTFALL_FUZZ "Build the programs for libFuzzer, with clang" OFF)

include(options)       # warnings, sanitizers, ccache
include(dependencies)  # every library comes from Debian packages
include(modules)       # ernstfall_module(), ernstfall_tests()
include(embed)         # ernstfall_embed(): programs that run on nodes

enable_testing()

add_subdirectory(harness)
add_subdirectory(probes)
add_subdirectory(reports)
add_subdirectory(lab)
add_subdirectory(harness/twin)
add_subdirectory(harness/launch)
add_subdirectory(harness/workflows)
add_subdirectory(harness/cli)
add_subdirectory(packaging)
add_subdirectory(tests)
