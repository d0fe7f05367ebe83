# Every NAME_bench.cpp becomes bench_NAME. The target `benchmarks` builds them, and so does `all`
# with -DERNSTFALL_BENCHMARKS=ON.
if(NOT ERNSTFALL_BENCHMARKS)
  set(when EXCLUDE_FROM_ALL)
endif()
add_custom_target(benchmarks)
find_package(benchmark REQUIRED)  # libbenchmark-dev
find_package(GTest REQUIRED)      # of the tests' run folders
file(GLOB benches CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_bench.cpp)
foreach(source ${benches})
  get_filename_component(name ${source} NAME_WE)
  string(REGEX REPLACE "_bench$" "" name ${name})
  add_executable(bench_${name} ${when} ${source})
  add_dependencies(benchmarks bench_${name})
  ernstfall_use_precompiled(bench_${name} precompiled_test_libraries)
  target_link_libraries(bench_${name} PRIVATE ernstfall_rehearsal ernstfall_reports ernstfall_mocks GTest::gtest
                        benchmark::benchmark_main)
endforeach()
# Its nodes are real sshd processes.
target_sources(bench_start PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/foundation/remote/sshd_fixture.cpp)
