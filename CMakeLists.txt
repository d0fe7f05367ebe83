cmake_minimum_required(VERSION 3.25)

# The quick build takes clang if nobody chose a compiler: it needs far less time than g++ for this code.
if(CMAKE_BUILD_TYPE STREQUAL "Quick" AND NOT DEFINED CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(CMAKE_CXX_COMPILER NAMES clang++ c++)
endif()

project(ernstfall VERSION 2.0.0 LANGUAGES CXX
        DESCRIPTION "Chaos and high-availability validation harness for K3s + DRBD clusters")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # we use no C++ modules, and the scan needs a further tool
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)

option(BUILD_TESTING "Build the tests, which need GoogleTest and RapidCheck" OFF)
option(ERNSTFALL_WERROR "Turn on the compiler's warnings, as errors" OFF)
option(ERNSTFALL_BENCHMARKS "Build the Google Benchmark programs" OFF)
option(ERNSTFALL_FUZZ "Build the programs for libFuzzer, with clang" OFF)
set(ERNSTFALL_SANITIZE "" CACHE STRING "Sanitizers to build with: address,undefined or thread")
option(CMAKE_UNITY_BUILD "Compile many files as one, which is several times quicker from scratch" ON)

include(options)       # build types, warnings, sanitizers, ccache
include(dependencies)  # the libraries
include(precompiled)   # precompiled library headers
include(modules)       # ernstfall_module(): a folder as a library
include(embed)         # ernstfall_embed(): scripts as constants of the program

add_subdirectory(harness)
add_subdirectory(probes)
add_subdirectory(reports)
add_subdirectory(lab)
add_subdirectory(packaging)
if(BUILD_TESTING OR ERNSTFALL_BENCHMARKS OR ERNSTFALL_FUZZ)
  enable_testing()
  add_subdirectory(tests)
endif()
