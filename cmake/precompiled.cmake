# precompiled: in the quick build, common headers are parsed once, and their common templates instantiated once.
# Only clang does the latter; with g++ a precompiled header saves too little.
if(CMAKE_BUILD_TYPE STREQUAL "Quick" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT ERNSTFALL_SANITIZE)
  set(ernstfall_precompiles ON)
endif()

# ernstfall_precompile(NAME HEADER LIBRARY...): precompiles HEADER, which includes those libraries' headers.
function(ernstfall_precompile name header)
  if(NOT ernstfall_precompiles)
    return()
  endif()
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} STATIC ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(${name} PUBLIC ernstfall_options ${ARGN})
  target_precompile_headers(${name} PRIVATE ${header})
  if(CMAKE_UNITY_BUILD)
    target_precompile_headers(${name} PRIVATE ${CMAKE_SOURCE_DIR}/cmake/precompiled_unity.h)
  endif()
  # ccache can only reuse a precompiled header that has no timestamp.
  target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")
  if(ERNSTFALL_HAS_LLD)
    ernstfall_share_precompiled_code(${name})
  endif()
endfunction()

# Generates the code of a precompiled header's functions once, instead of in every source that uses them.
# That code calls into our modules, so it needs lld, to which the order of libraries does not matter.
function(ernstfall_share_precompiled_code name)
  set(header ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${name}.dir/cmake_pch.hxx.pch)
  set(object ${CMAKE_CURRENT_BINARY_DIR}/${name}_code.o)
  target_compile_options(${name} PRIVATE -fpch-codegen)
  add_custom_command(OUTPUT ${object} COMMAND ${CMAKE_CXX_COMPILER} -w -c ${header} -o ${object} DEPENDS ${name} VERBATIM)
  add_library(${name}_code STATIC ${object})
  set_target_properties(${name}_code PROPERTIES LINKER_LANGUAGE CXX)
  # Unused functions must be dropped, because they may call a module that the program does not link.
  target_link_options(${name}_code INTERFACE LINKER:--gc-sections)
endfunction()

# ernstfall_use_precompiled(TARGET NAME): every source of TARGET begins with that header.
function(ernstfall_use_precompiled target name)
  if(ernstfall_precompiles)
    target_precompile_headers(${target} REUSE_FROM ${name})
    target_link_libraries(${target} PRIVATE ${name} $<TARGET_NAME_IF_EXISTS:${name}_code>)
  endif()
endfunction()

ernstfall_precompile(precompiled_libraries ${CMAKE_CURRENT_LIST_DIR}/precompiled.h
                     fmt::fmt tl::expected nlohmann_json::nlohmann_json Threads::Threads)

if(CMAKE_BUILD_TYPE STREQUAL "Quick")
  add_library(optimised_templates OBJECT ${CMAKE_CURRENT_LIST_DIR}/optimised_templates.cpp)
  target_compile_options(optimised_templates PRIVATE -O1)
  target_link_libraries(optimised_templates PRIVATE nlohmann_json::nlohmann_json)
endif()

# ernstfall_use_optimised_templates(TARGET PRIVATE|INTERFACE): see optimised_templates.cpp.
function(ernstfall_use_optimised_templates target scope)
  if(TARGET optimised_templates)
    # As a link option it comes before every other object.
    target_link_options(${target} ${scope} $<TARGET_OBJECTS:optimised_templates>)
    set_target_properties(${target} PROPERTIES LINK_DEPENDS $<TARGET_OBJECTS:optimised_templates>
                          INTERFACE_LINK_DEPENDS $<TARGET_OBJECTS:optimised_templates>)
    add_dependencies(${target} optimised_templates)
  endif()
endfunction()
