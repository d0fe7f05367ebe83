# embed: turns files into string constants of the program. The second half of this file is the script that does it.
#
# ernstfall_embed(MODULE FILE...): declares each FILE in embedded/MODULE.h, `net/shape.sh` as embedded::net_shape_sh. FILE is
# relative to the current source or build folder. The first line `. ./other.sh` that names a file is replaced by that file,
# also in a here-document, and later ones are dropped.
if(NOT CMAKE_SCRIPT_MODE_FILE)
  function(ernstfall_embed module)
    set(output ${CMAKE_BINARY_DIR}/embedded/${module})
    set(declarations "")
    foreach(file ${ARGN})
      string(MAKE_C_IDENTIFIER ${file} name)
      string(APPEND declarations "extern const std::string_view ${name};\n")
    endforeach()
    file(CONFIGURE OUTPUT ${output}.h CONTENT
         "#pragma once\n#include <string_view>\n\nnamespace ernstfall::embedded {\n${declarations}}\n")
    add_custom_command(
      OUTPUT ${output}.cpp
      COMMAND ${CMAKE_COMMAND} -DMODULE=${module} "-DFILES=${ARGN}" -DBUILT=${CMAKE_CURRENT_BINARY_DIR} -DOUTPUT=${output}
              -P ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      DEPENDS ${ARGN} ${CMAKE_CURRENT_FUNCTION_LIST_FILE}
      DEPFILE ${output}.d
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}
      VERBATIM)
    # A unity group's library belongs to another folder, and sees the command above only through a target.
    add_custom_target(embed_${module} DEPENDS ${output}.cpp)
    ernstfall_library(${module} library)
    add_dependencies(${library} embed_${module})
    target_sources(${library} PRIVATE ${output}.cpp)
    ernstfall_compile_alone(${module} ${output}.cpp)
  endfunction()
  return()
endif()
cmake_minimum_required(VERSION 3.25)

# Sets `text` to that of a file, and adds to `known` what was read.
function(read_whole file)
  get_filename_component(folder ${file} DIRECTORY)
  file(READ ${file} own)
  list(APPEND known ${file})
  string(REGEX REPLACE "^#![^\n]*\n" "" own "${own}")
  string(REGEX MATCHALL "\n\\. \\.[^\n]*" commands "${own}")
  foreach(command ${commands})
    string(SUBSTRING "${command}" 3 -1 other)
    get_filename_component(other ${other} ABSOLUTE BASE_DIR ${folder})
    set(text "")
    if(NOT other IN_LIST known)
      read_whole(${other})
    endif()
    string(REPLACE "${command}\n" "\n${text}" own "${own}")
  endforeach()
  set(text "${own}" PARENT_SCOPE)
  set(known ${known} PARENT_SCOPE)
endfunction()

# Without the suffix `sv`, the compiler counts the characters one by one, which takes seconds.
set(code "#include \"embedded/${MODULE}.h\"\n\nnamespace ernstfall::embedded {\nusing namespace std::string_view_literals;\n")
set(dependencies "")
foreach(file ${FILES})
  get_filename_component(path ${file} ABSOLUTE)
  if(NOT EXISTS ${path})
    set(path ${BUILT}/${file})
  endif()
  set(known "")
  read_whole(${path})
  if(file MATCHES "([^/]*)\\.sh$")
    string(PREPEND text ": script ${CMAKE_MATCH_1}\n")  # for RemoteCommand::name()
  endif()
  string(FIND "${text}" ")ERNSTFALL\"" ends_literal)
  if(NOT ends_literal EQUAL -1)
    message(FATAL_ERROR "${file} holds the end mark of the literal")
  endif()
  string(MAKE_C_IDENTIFIER ${file} name)
  string(APPEND code "\nconst std::string_view ${name} = R\"ERNSTFALL(${text})ERNSTFALL\"sv;\n")
  list(APPEND dependencies ${known})
endforeach()
file(WRITE ${OUTPUT}.cpp "${code}\n}  // namespace ernstfall::embedded\n")
list(REMOVE_DUPLICATES dependencies)
list(JOIN dependencies " " dependencies)
file(WRITE ${OUTPUT}.d "${OUTPUT}.cpp: ${dependencies}\n")
