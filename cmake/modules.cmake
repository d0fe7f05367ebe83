# modules: how a folder becomes a library and how its tests become a program.

# Release builds (CMAKE_UNITY_BUILD in the presets) compile each of these rows of modules as one file: most of a cold
# build is the standard library, JSON and Boost, once per file. A row uses only itself and those below it; ninja begins with
# the first. Names in anonymous namespaces are unique in a row; an entry of a catalogue (a probe or check) has a
# namespace of its own. A module in no row is one by itself. The dev preset builds file by file: it finds a missing include.
set(ernstfall_rows
  "cli"
  "workflows"
  "reports"
  "limits"
  "lint init twin notify remedy analysis"
  "cli_base launch inject run rehearsal"
  "probes load checks"
  "cluster config kubernetes scenario suite faults lab"
  "core lang drbd process history http remote")
if(CMAKE_UNITY_BUILD)
  set(above "")
  foreach(row ${ernstfall_rows})
    string(REPLACE " " ";" modules ${row})
    list(GET modules 0 first)
    set(library ernstfall_from_${first})
    add_library(${library} STATIC)
    set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    target_link_libraries(${library} PUBLIC ernstfall_options)
    if(above)
      target_link_libraries(${above} PUBLIC ${library})
    endif()
    set(above ${library})
    foreach(module ${modules})
      set(ernstfall_library_of_${module} ${library})
    endforeach()
  endforeach()
endif()

# The library that the files of module NAME are compiled into.
function(ernstfall_library name result)
  set(library ernstfall_${name})
  if(DEFINED ernstfall_library_of_${name})
    set(library ${ernstfall_library_of_${name}})
  endif()
  set(${result} ${library} PARENT_SCOPE)
endfunction()

# Tests are built quickly; what they test is built as it is shipped.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(ernstfall_test_options -O0)
endif()

# ernstfall_module(NAME DEPS...): every .cpp of the current folder and those below it, as library ernstfall_NAME.
# A folder below with a CMakeLists.txt is a module of its own.
function(ernstfall_module name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
  file(GLOB_RECURSE modules ${CMAKE_CURRENT_SOURCE_DIR}/*/CMakeLists.txt)
  foreach(module ${modules})
    get_filename_component(folder ${module} DIRECTORY)
    list(FILTER sources EXCLUDE REGEX "^${folder}/")
  endforeach()
  ernstfall_library(${name} library)
  if(library STREQUAL ernstfall_${name})
    add_library(${library} STATIC ${sources})
    target_link_libraries(${library} PUBLIC ernstfall_options ${ARGN})
    return()
  endif()
  target_sources(${library} PRIVATE ${sources})
  add_library(ernstfall_${name} INTERFACE)
  target_link_libraries(ernstfall_${name} INTERFACE ${library} ${ARGN})
  set(packages ${ARGN})
  list(FILTER packages EXCLUDE REGEX "^ernstfall_")
  target_link_libraries(${library} PUBLIC ${packages})
endfunction()

# The tests of these folders are compiled together as well: GoogleTest and JSON are read once per row. A folder in no row
# is compiled by itself.
set(ernstfall_test_rows
  "faults run rehearsal inject remote"
  "probes load checks notify"
  "scenario suite cluster lint twin remedy init lab files core drbd process history")

# ernstfall_tests(NAME DEPS...): every .cpp of tests/unit/NAME, as program test_NAME (tests/main.cpp).
# Tests run with the source tree as working folder, so that they find tests/golden and scenarios.
function(ernstfall_tests name)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/tests/unit/${name}/*.cpp)
  if(NOT sources)
    return()
  endif()
  set(objects tests_of_${name})
  if(CMAKE_UNITY_BUILD)
    foreach(row ${ernstfall_test_rows})
      string(REPLACE " " ";" folders ${row})
      list(GET folders 0 first)
      if(name IN_LIST folders)
        set(objects tests_from_${first})
      endif()
    endforeach()
  endif()
  if(NOT TARGET ${objects})
    add_library(${objects} OBJECT)
    set_target_properties(${objects} PROPERTIES UNITY_BUILD_BATCH_SIZE 0 ERNSTFALL_TESTS ON)
    target_compile_options(${objects} PRIVATE ${ernstfall_test_options})
  endif()
  target_sources(${objects} PRIVATE ${sources})
  target_link_libraries(${objects} PUBLIC ${ARGN} GTest::gmock GTest::gtest rapidcheck)
  add_executable(test_${name} $<TARGET_OBJECTS:unit_test_main>)
  target_link_libraries(test_${name} PRIVATE ${objects})
  # What runs on the labs meanwhile goes first: a slow lab asks, waits and works for longer.
  add_test(NAME unit.${name} COMMAND sh -c "exec nice -n \"\${UNIT_TEST_NICE:-0}\" \"$0\"" $<TARGET_FILE:test_${name}>
           WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
  set_tests_properties(unit.${name} PROPERTIES LABELS fast TIMEOUT 900)
endfunction()
