# unit_tests: one program test_NAME, and one test unit.NAME, for each folder that holds tests.
# The folders mirror those of the modules.
ernstfall_precompile(precompiled_test_libraries ${CMAKE_CURRENT_SOURCE_DIR}/precompiled.h
                     precompiled_libraries GTest::gmock GTest::gtest rapidcheck)

file(GLOB mocks CONFIGURE_DEPENDS mocks/*.cpp)
ernstfall_add_library(ernstfall_mocks ${mocks})
target_link_libraries(ernstfall_mocks PUBLIC ernstfall_remote ernstfall_http OpenSSL::SSL)
set_target_properties(ernstfall_mocks PROPERTIES UNITY_BUILD OFF)  # several of them use the same local names
# Every simulated wait goes through the scheduler.
set_source_files_properties(mocks/scheduler.cpp PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Quick>:-O1> SKIP_PRECOMPILE_HEADERS ON)

file(GLOB simulation CONFIGURE_DEPENDS sim/*.cpp claims/*.cpp)
ernstfall_add_library(ernstfall_sim ${simulation})
target_link_libraries(ernstfall_sim PUBLIC ernstfall_commands ernstfall_mocks GTest::gtest)

add_library(unit_test_main OBJECT main.cpp)
target_link_libraries(unit_test_main PUBLIC ernstfall_options GTest::gmock GTest::gtest rapidcheck)
ernstfall_use_precompiled(unit_test_main precompiled_test_libraries)

ernstfall_use_optimised_templates(unit_test_main INTERFACE)

# A unity build compiles and links each of these groups of folders once. test_NAME is then a link to the group's program,
# which picks its tests by the name that it was called with (tests/main.cpp).
set(unity_test_groups
  "faults run path rehearsal inject remote"
  "probes load verdict notify"
  "reports analysis"
  "scenario suite cluster check outage twin remedy init lab files core drbd process history")
if(ERNSTFALL_SANITIZE)
  string(REPLACE " remote" "" unity_test_groups "${unity_test_groups}")  # it needs sanitizer options of its own
endif()

file(GLOB_RECURSE unclaimed_tests CONFIGURE_DEPENDS unit/*_test.cpp)

# unit_tests(NAME SECONDS DEPENDENCY... [TIER TIER] [LOAD KIND] [LONG FILTER] [FOLDERS FOLDER...])
# The sources are in the folder called NAME, or else in the given folders below tests/unit.
# The tier is fast unless given. The cases in GoogleTest's FILTER are left to the default tier, as unit.NAME.long.
function(unit_tests name seconds)
  cmake_parse_arguments(PARSE_ARGV 2 unit "" "TIER;LOAD;LONG" FOLDERS)
  if(NOT unit_TIER)
    set(unit_TIER fast)
  endif()
  if(NOT unit_LOAD)
    set(unit_LOAD light)
  endif()
  set(program tests_with_${name})
  foreach(group ${unity_test_groups})
    string(REPLACE " " ";" folders ${group})
    if(CMAKE_UNITY_BUILD AND name IN_LIST folders)
      list(GET folders 0 first)
      set(program tests_with_${first})
    endif()
  endforeach()
  if(NOT TARGET ${program})
    add_executable(${program})
    set_target_properties(${program} PROPERTIES UNITY_BUILD_BATCH_SIZE 0 ERNSTFALL_TESTS ON)
    target_compile_options(${program} PRIVATE $<$<CONFIG:Release>:-O0>)  # only what they test is optimised
    target_link_libraries(${program} PRIVATE unit_test_main)
    ernstfall_use_precompiled(${program} precompiled_test_libraries)
  endif()
  if(NOT unit_FOLDERS)
    set(unit_FOLDERS ${name} */${name})
  endif()
  list(TRANSFORM unit_FOLDERS REPLACE ".+" "unit/\\0/*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB sources CONFIGURE_DEPENDS ${patterns})
  list(REMOVE_ITEM unclaimed_tests ${sources})
  set(unclaimed_tests ${unclaimed_tests} PARENT_SCOPE)
  target_sources(${program} PRIVATE ${sources})
  target_link_libraries(${program} PRIVATE ${unit_UNPARSED_ARGUMENTS})
  file(CREATE_LINK ${program} ${CMAKE_BINARY_DIR}/test_${name} SYMBOLIC)
  add_custom_target(test_${name})
  add_dependencies(test_${name} ${program})
  ernstfall_test(unit.${name} ${unit_TIER} ${seconds} LOAD ${unit_LOAD}
                 COMMAND ${CMAKE_BINARY_DIR}/test_${name} --gtest_filter=*-${unit_LONG})
  if(unit_LONG)
    ernstfall_test(unit.${name}.long default 100 LOAD background
                   COMMAND ${CMAKE_BINARY_DIR}/test_${name} --gtest_filter=${unit_LONG})
  endif()
endfunction()

unit_tests(core 5 ernstfall_core ernstfall_lang)
unit_tests(drbd 5 ernstfall_drbd)
unit_tests(process 5 ernstfall_process)
unit_tests(remote 80 ernstfall_remote ernstfall_mocks TIER default)  # it starts hundreds of SSH sessions
unit_tests(cluster 5 ernstfall_cluster ernstfall_kubernetes)
unit_tests(notify 5 ernstfall_notify ernstfall_mocks)
unit_tests(scenario 5 ernstfall_scenario ernstfall_faults ernstfall_process ernstfall_lab)
unit_tests(suite 5 ernstfall_suite ernstfall_faults FOLDERS execution/suite)
unit_tests(check 15 ernstfall_check ernstfall_mocks)
unit_tests(outage 20 ernstfall_outage)
unit_tests(limits 10 ernstfall_commands ernstfall_mocks)
unit_tests(twin 5 ernstfall_twin)
unit_tests(remedy 5 ernstfall_remedy ernstfall_process)
unit_tests(init 5 ernstfall_init)
unit_tests(history 5 ernstfall_history)
unit_tests(probes 80 ernstfall_probes ernstfall_verdict ernstfall_faults ernstfall_mocks)
unit_tests(load 90 ernstfall_load ernstfall_verdict ernstfall_mocks)
unit_tests(verdict 5 ernstfall_verdict)
unit_tests(analysis 30 ernstfall_reports ernstfall_process
           FOLDERS analysis/assess analysis/overview analysis/table analysis/compare analysis/gate analysis/night
                   analysis/plan analysis/run analysis/status analysis/suite analysis/trend)
unit_tests(reports 40 ernstfall_reports ernstfall_process LONG SuiteFolders.*)
unit_tests(faults 110 ernstfall_faults ernstfall_process)
unit_tests(node_scripts 400 ernstfall_faults ernstfall_process TIER default LOAD machine)
unit_tests(inject 110 ernstfall_inject ernstfall_mocks)
unit_tests(run 90 ernstfall_run ernstfall_rehearsal ernstfall_reports ernstfall_mocks
           FOLDERS execution/run)
unit_tests(path 5 ernstfall_path ernstfall_run)
unit_tests(rehearsal 5 ernstfall_rehearsal ernstfall_mocks)
unit_tests(lab 5 ernstfall_lab)
unit_tests(files 5 ernstfall_faults ernstfall_verdict ernstfall_lab)
unit_tests(sim 70 ernstfall_sim
           LONG SimulatedYear.*:SimulatedNights.*:SimulatedSearch.*:SimulatedLimits.*:SimulatedGate.*:*NextNight*)
unit_tests(cli 60 ernstfall_facts ernstfall_inject ernstfall_history)

if(unclaimed_tests)
  message(FATAL_ERROR "No call of unit_tests() builds ${unclaimed_tests}")
endif()

if(ERNSTFALL_SANITIZE)
  target_sources(tests_with_remote PRIVATE leaks_of_libssh2.cpp)
endif()

# The tests of `load` kill this program while it writes.
add_executable(ledger_writer unit/execution/load/child/ledger_writer.cpp)
target_link_libraries(ledger_writer PRIVATE ernstfall_load)
ernstfall_use_precompiled(ledger_writer precompiled_libraries)
add_dependencies(test_load ledger_writer)

# The tests of `cli` start the program as users do.
target_compile_definitions(tests_with_cli PRIVATE ERNSTFALL_PROGRAM="$<TARGET_FILE:ernstfall>")
add_dependencies(test_cli ernstfall)

# The test `seeds` tries the long list of seeds.
set(seeds 1-10)
if(ERNSTFALL_SANITIZE)
  set(seeds 1-40)
endif()
set_tests_properties(unit.sim PROPERTIES ENVIRONMENT ERNSTFALL_SEEDS=${seeds})
