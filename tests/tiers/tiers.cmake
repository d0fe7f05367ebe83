# tiers: registers a test with ctest, and in tests.tsv of the build folder, from which tests/tiers/run chooses.
#
# ernstfall_test(NAME TIER SECONDS [LOAD KIND] COMMAND WORD... [COVERS PATH...])
#   TIER     fast, default, release or all, each of which includes those before it; or benchmarks
#   SECONDS  about how long it takes on two cores
#   LOAD     what it needs of the processors: one of the kinds below
#   COMMAND  is run in the top folder; exit code 77 means skipped
#   COVERS   beginnings of paths: a change there, or to its script, adds the test to the default tier

# tests/tiers/run gives ctest six slots for each processor, and a spare one that only a background test fits into.
set(slots_background 1)  # takes only the processor time that others leave
set(slots_light 2)       # the default
set(slots_lab 6)         # with more than one lab on a processor, their services are too slow to be tested
set(slots_machine 12)    # keeps two processors busy

file(WRITE ${CMAKE_BINARY_DIR}/tests.tsv "")

function(ernstfall_test name tier seconds)
  cmake_parse_arguments(PARSE_ARGV 3 test "" LOAD "COMMAND;COVERS")
  if(NOT test_LOAD)
    set(test_LOAD light)
  endif()
  set(slots ${slots_${test_LOAD}})
  if(NOT slots OR NOT tier MATCHES "^(fast|default|release|all|benchmarks)$")
    message(FATAL_ERROR "The test ${name} has an unknown tier or load: ${tier}, ${test_LOAD}")
  endif()
  # Without paths, ./test --release --after-mend would keep its pass through every change.
  if(tier STREQUAL "release" AND NOT test_COVERS)
    message(FATAL_ERROR "The release test ${name} needs COVERS")
  endif()
  foreach(path ${test_COVERS})
    file(GLOB found ${CMAKE_SOURCE_DIR}/${path}*)
    if(NOT found)
      message(FATAL_ERROR "The test ${name} covers ${path}, but no path begins with that")
    endif()
  endforeach()

  list(POP_FRONT test_COMMAND script)
  list(JOIN test_COVERS " " covers)
  file(APPEND ${CMAKE_BINARY_DIR}/tests.tsv "${name}\t${tier}\t${seconds}\t${slots}\t${script} ${covers}\n")

  cmake_path(ABSOLUTE_PATH script BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
  math(EXPR timeout "1800 + 3 * ${seconds}")
  set(lock "")
  if(test_LOAD STREQUAL "background")
    list(PREPEND script ${CMAKE_SOURCE_DIR}/.ci/session 19)
    set(timeout 10800)
    set(lock spare_slot)
  endif()
  # ctest starts the highest cost first. The lower tiers come before the others, so that a long run fails early.
  set(cost ${seconds})
  if(tier MATCHES "fast|default")
    math(EXPR cost "${seconds} + 100000")
  endif()
  add_test(NAME ${name} COMMAND ${script} ${test_COMMAND} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES
    LABELS ${tier} COST ${cost} PROCESSORS ${slots} TIMEOUT ${timeout} SKIP_RETURN_CODE 77 RESOURCE_LOCK "${lock}")
  if(tier STREQUAL "benchmarks")
    set_tests_properties(${name} PROPERTIES RUN_SERIAL TRUE)
  endif()
endfunction()
