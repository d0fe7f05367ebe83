ernstfall_module(lang ernstfall_core)
ernstfall_compile_alone(lang sentences.cpp)

set(ids ${CMAKE_BINARY_DIR}/embedded/message_ids.h)
set(write_ids ${CMAKE_COMMAND} -DOUTPUT=${ids} -P ${CMAKE_CURRENT_SOURCE_DIR}/message_ids.cmake)
# Linters and editors need the header before anything is built.
execute_process(COMMAND ${write_ids} COMMAND_ERROR_IS_FATAL ANY)
file(GLOB catalogues CONFIGURE_DEPENDS *.inc)
add_custom_command(OUTPUT ${ids} COMMAND ${write_ids} DEPENDS message_ids.cmake ${catalogues} VERBATIM)
add_custom_target(message_ids DEPENDS ${ids})
add_dependencies(ernstfall_options message_ids)
