# message_ids: writes `enum class Msg` to OUTPUT, in the order of the sentences.
# The file is left untouched if the ids are the same, because nearly every source includes it.
cmake_minimum_required(VERSION 3.25)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/messages.inc includes REGEX "^#include")
set(ids "")
foreach(include IN LISTS includes)
  string(REGEX MATCH "[a-z0-9_]+\\.inc" catalogue "${include}")
  file(READ ${CMAKE_CURRENT_LIST_DIR}/${catalogue} sentences)
  string(REGEX MATCHALL "\n *MESSAGE\\([ \n]*[A-Za-z0-9_]+" found "\n${sentences}")
  list(TRANSFORM found REPLACE ".*[( \n]" "")
  list(APPEND ids ${found})
endforeach()
list(JOIN ids ",\n  " ids)
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT [[
#pragma once
#include <cstdint>

namespace ernstfall {
enum class Msg : std::uint16_t {
  @ids@
};
}
]])
