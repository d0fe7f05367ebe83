# modules: turns a folder into a library.

# A unity build compiles each of these groups of modules as one file, so that library templates are instantiated once per
# group. Two rules follow. A group may only use itself and the groups below it. Names in anonymous namespaces must be
# unique within a group and the headers in precompiled_unity.h, which is why each probe and check has a
# namespace of its own.
set(ernstfall_unity_groups
  "cli commands"
  "reports status limits"
  "check outage init twin notify remedy analysis"
  "launch inject path facts run rehearsal"
  "probes load verdict"
  "cluster config kubernetes scenario suite faults lab"
  "core lang drbd process history http remote")

function(ernstfall_add_library library)
  add_library(${library} STATIC ${ARGN})
  set_target_properties(${library} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
  target_link_libraries(${library} PUBLIC ernstfall_options)
  ernstfall_use_precompiled(${library} precompiled_libraries)
endfunction()

if(CMAKE_UNITY_BUILD)
  set(above "")
  foreach(group ${ernstfall_unity_groups})
    string(REPLACE " " ";" modules ${group})
    list(GET modules 0 first)
    set(library ernstfall_from_${first})
    ernstfall_add_library(${library})
    if(above)
      target_link_libraries(${above} PUBLIC ${library})
    endif()
    set(above ${library})
    foreach(module ${modules})
      set(ernstfall_library_of_${module} ${library})
    endforeach()
  endforeach()
endif()

# Sets RESULT to the library that the files of module NAME are compiled into: its group's, or its own.
function(ernstfall_library name result)
  set(library ernstfall_${name})
  if(DEFINED ernstfall_library_of_${name})
    set(library ${ernstfall_library_of_${name}})
  endif()
  set(${result} ${library} PARENT_SCOPE)
endfunction()

# ernstfall_module(NAME DEPENDENCY...): makes the target ernstfall_NAME of every .cpp in and below the current folder.
# A folder below it that has a CMakeLists.txt is a module of its own.
function(ernstfall_module name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp)
  file(GLOB_RECURSE modules ${CMAKE_CURRENT_SOURCE_DIR}/*/CMakeLists.txt)
  foreach(module ${modules})
    get_filename_component(folder ${module} DIRECTORY)
    file(GLOB_RECURSE others ${folder}/*.cpp)
    list(REMOVE_ITEM sources ${others})
  endforeach()
  ernstfall_library(${name} library)
  if(library STREQUAL ernstfall_${name})
    ernstfall_add_library(${library} ${sources})
    target_link_libraries(${library} PUBLIC ${ARGN})
    return()
  endif()
  target_sources(${library} PRIVATE ${sources})
  add_library(ernstfall_${name} INTERFACE)
  target_link_libraries(ernstfall_${name} INTERFACE ${library} ${ARGN})
  set(packages ${ARGN})
  list(FILTER packages EXCLUDE REGEX "^ernstfall_")
  target_link_libraries(${library} PUBLIC ${packages})
endfunction()

# ernstfall_compile_alone(MODULE SOURCE): keeps a source that changes often out of its unity group.
function(ernstfall_compile_alone module source)
  ernstfall_library(${module} library)
  set_source_files_properties(${source} TARGET_DIRECTORY ${library} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
