# The tests that need no lab. tiers/tiers.cmake explains ernstfall_test().
find_package(GTest REQUIRED)              # libgtest-dev, libgmock-dev
find_package(rapidcheck CONFIG REQUIRED)  # librapidcheck-dev
include(tiers/tiers.cmake)
include(unit/unit_tests.cmake)
include(e2e/lab_tests.cmake)

set(program $<TARGET_FILE:ernstfall>)
ernstfall_test(docs fast 10 COMMAND tests/cli/docs_test.sh ${program})
ernstfall_test(samples fast 5 COMMAND tests/cli/samples ${program})
ernstfall_test(lab_host fast 1 COMMAND tests/cli/lab_host_test.sh)
ernstfall_test(both_sides fast 1 COMMAND tests/cli/both_sides_test.sh)
ernstfall_test(tiers fast 5 COMMAND tests/cli/tiers_test.sh)
foreach(test systemd_units installed)
  ernstfall_test(${test} fast 5 COMMAND tests/cli/${test}_test.sh ${CMAKE_BINARY_DIR})
  # Both generate the installed files in the build folder.
  set_tests_properties(${test} PROPERTIES RESOURCE_LOCK installation)
endforeach()

ernstfall_test(style default 30 LOAD background COMMAND .ci/style)
ernstfall_test(tidy default 300 LOAD background COMMAND .ci/tidy)
ernstfall_test(gcc_warnings default 300 LOAD background COMMAND .ci/tidy --gcc)
ernstfall_test(tidy_finds_defects default 5 COMMAND tests/cli/tidy_test.sh)
ernstfall_test(situations default 200 COMMAND tests/situations/run ${program})
set_tests_properties(situations PROPERTIES PROCESSORS 4)  # it runs several at a time
ernstfall_test(docker_nodes default 80 COMMAND tests/cli/docker_nodes_test.sh ${program})
ernstfall_test(flush_proxy default 15 COMMAND tests/cli/flush_proxy_test.sh)
ernstfall_test(free_volume default 5 COMMAND tests/cli/free_volume_test.sh)
ernstfall_test(pod_volumes default 5 COMMAND tests/cli/pod_volumes_test.sh)
ernstfall_test(connections default 35 COMMAND tests/cli/connections_test.sh)
ernstfall_test(step_services fast 1 COMMAND tests/cli/step_services_test.sh)
ernstfall_test(watchdog fast 1 COMMAND tests/cli/watchdog_test.sh)
ernstfall_test(bench_programs default 200 COMMAND tests/bench/run_briefly ${CMAKE_BINARY_DIR})
ernstfall_test(lab_kernel default 20 COMMAND tests/cli/lab_kernel_test.sh)
ernstfall_test(lab_tests_fail default 30 COMMAND tests/cli/lab_tests_fail_test.sh)
ernstfall_test(seeds default 400 LOAD background COMMAND ${CMAKE_BINARY_DIR}/test_sim --gtest_filter=Seeds.Runs*)

ernstfall_test(route release 300 COMMAND tests/cli/route_test.sh
               COVERS remedies/second-ingress/route remedies/second-ingress/netcup-route remedies/second-ingress/keepalived.sh lab/hoster/
                      tests/cli/route/)
ernstfall_test(seeds_find_defects release 900 LOAD background COMMAND tests/sim/plant_defects
               COVERS tests/sim/)
ernstfall_test(sanitized release 1300 LOAD machine COMMAND .ci/sanitize
               COVERS harness/ probes/ reports/ lab/ tests/unit/ tests/mocks/
               BUILD 2100 .ci/sanitize --build)
ernstfall_test(newest_kernel release 30 COMMAND tests/cli/newest_kernel_test.sh COVERS lab/kernels/ensure-kernel)
ernstfall_test(offline_build release 110 LOAD machine COMMAND tests/cli/offline_build_test.sh ${program}
               COVERS cmake/ reports/assets/uplot.cmake)

if(ERNSTFALL_FUZZ)
  add_subdirectory(fuzz)
endif()
find_package(benchmark QUIET)
if(ERNSTFALL_BENCHMARKS OR benchmark_FOUND)
  add_subdirectory(bench)
endif()
