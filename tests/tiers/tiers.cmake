# tiers: registers a test with ctest, and in tests.tsv of the build folder, from which tests/tiers/run chooses.
#
# ernstfall_test(NAME TIER SECONDS [LOAD KIND] COMMAND WORD... [COVERS PATH...]
#                [BUILD SECONDS WORD...])
#   TIER     fast, default, release or all, each of which includes those before it; or benchmarks
#   SECONDS  about how long it takes on two cores
#   LOAD     what it needs of the processors: one of the kinds below
#   COMMAND  is run in the top folder; exit code 77 means skipped
#   COVERS   beginnings of paths: a change there, or to its script, adds the test to the default tier
#   BUILD    makes a further program that the test needs: the seconds of one processor, and the
#            command. It runs as NAME.build in the background, because labs leave much time unused

# tests/tiers/run gives ctest six slots for each processor, and a spare one that only a background test fits into.
set(slots_background 1)  # takes only the processor time that others leave
set(slots_light 2)       # the default
set(slots_lab 6)         # with more than one lab on a processor, their services are too slow to be tested
set(slots_machine 12)    # keeps two processors busy

file(WRITE ${CMAKE_BINARY_DIR}/tests.tsv "")

function(add_to_ctest name tier seconds load script)
  cmake_path(ABSOLUTE_PATH script BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
  math(EXPR timeout "1800 + 3 * ${seconds}")
  set(lock "")
  if(load STREQUAL "background")
    list(PREPEND script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../../.ci/session 19)
    set(timeout 10800)
    set(lock spare_slot)
  endif()
  # ctest starts the highest cost first. The lower tiers come before the others, so that a long run fails early.
  set(cost ${seconds})
  if(tier MATCHES "fast|default")
    math(EXPR cost "${seconds} + 100000")
  endif()
  add_test(NAME ${name} COMMAND ${script} ${ARGN} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES
    LABELS ${tier} COST ${cost} PROCESSORS ${slots_${load}} TIMEOUT ${timeout} SKIP_RETURN_CODE 77
    RESOURCE_LOCK "${lock}")
  if(tier STREQUAL "benchmarks")
    set_tests_properties(${name} PROPERTIES RUN_SERIAL TRUE)
  endif()
endfunction()

function(ernstfall_test name tier seconds)
  cmake_parse_arguments(PARSE_ARGV 3 test "" LOAD "COMMAND;COVERS;BUILD")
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

  add_to_ctest(${name} ${tier} ${seconds} ${test_LOAD} ${test_COMMAND})
  set(build_s 0)
  if(test_BUILD)
    list(POP_FRONT test_BUILD build_s)
    add_to_ctest(${name}.build ${tier} ${build_s} background ${test_BUILD})
    set_tests_properties(${name}.build PROPERTIES FIXTURES_SETUP ${name})
    set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED ${name})
  endif()

  list(GET test_COMMAND 0 script)
  list(JOIN test_COVERS " " covers)
  file(APPEND ${CMAKE_BINARY_DIR}/tests.tsv
       "${name}\t${tier}\t${seconds}\t${slots}\t${script} ${covers}\t${build_s}\n")
endfunction()
