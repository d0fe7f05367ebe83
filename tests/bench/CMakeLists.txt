# Every NAME_bench.cpp becomes bench_NAME. Built with -DERNSTFALL_BENCHMARKS=ON.
find_package(benchmark REQUIRED)  # libbenchmark-dev
find_package(GTest REQUIRED)      # of the tests' run folders
file(GLOB benches CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*_bench.cpp)
foreach(source ${benches})
  get_filename_component(name ${source} NAME_WE)
  string(REGEX REPLACE "_bench$" "" name ${name})
  add_executable(bench_${name} ${source})
  target_link_libraries(bench_${name} PRIVATE ernstfall_rehearsal ernstfall_reports ernstfall_mocks GTest::gtest
                        benchmark::benchmark_main)
endforeach()
# Its nodes are real sshd processes.
target_sources(bench_start PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/foundation/remote/sshd_fixture.cpp)
