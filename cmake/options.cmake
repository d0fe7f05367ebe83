# options: the compiler's settings. Every target gets them by linking ernstfall_options.
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, Quick, Debug, or None to use only CXXFLAGS" FORCE)
endif()
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
# Quick is not optimised: the program mostly waits for nodes, while a newcomer waits for the compiler.
set(CMAKE_CXX_FLAGS_QUICK "-O0 -DNDEBUG")

add_library(ernstfall_options INTERFACE)
target_include_directories(ernstfall_options INTERFACE ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
target_compile_definitions(ernstfall_options INTERFACE
  BOOST_ASIO_NO_DEPRECATED BOOST_ASIO_DISABLE_BOOST_COROUTINE FMT_ENFORCE_COMPILE_STRING=0
  ERNSTFALL_VERSION="${PROJECT_VERSION}")

# Warnings are for developers, so that a newer compiler cannot break a user's build. .ci/tidy reads the same list.
if(ERNSTFALL_WERROR)
  file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/warnings.txt warnings REGEX "^-")
  target_compile_options(ernstfall_options INTERFACE ${warnings} -Werror
    # g++ 12 wrongly warns about its own std::string (GCC bug 105651) and std::stop_source.
    "$<$<CXX_COMPILER_ID:GNU>:-Wno-restrict;-Wno-maybe-uninitialized>"
    # Only clang turns these on with -Wall and -Wconversion.
    -Wno-missing-braces -Wno-sign-conversion)
  if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ would report global names of the group's other files. `.ci/tidy --gcc` has the full rule.
    target_compile_options(ernstfall_options INTERFACE -Wno-shadow -Wshadow=local)
  endif()
elseif(CMAKE_BUILD_TYPE STREQUAL "Quick")
  target_compile_options(ernstfall_options INTERFACE -w)  # looking for warnings takes time
endif()

if(CMAKE_BUILD_TYPE STREQUAL "Quick")
  # lld links an unoptimised program several times as fast as the default linker.
  include(CheckLinkerFlag)
  check_linker_flag(CXX -fuse-ld=lld ERNSTFALL_HAS_LLD)
  target_link_options(ernstfall_options INTERFACE $<$<BOOL:${ERNSTFALL_HAS_LLD}>:-fuse-ld=lld>)
endif()

if(ERNSTFALL_SANITIZE)
  target_compile_options(ernstfall_options INTERFACE
    -D_GLIBCXX_ASSERTIONS  # no sanitizer sees the use of an empty std::optional
    -Og -g1 -fsanitize=${ERNSTFALL_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all
    # The tests' own code compiles a third quicker without the checks for undefined behaviour.
    $<$<BOOL:$<TARGET_PROPERTY:ERNSTFALL_TESTS>>:-fno-sanitize=undefined>)
  target_link_options(ernstfall_options INTERFACE -fsanitize=${ERNSTFALL_SANITIZE})
endif()

find_program(ERNSTFALL_CCACHE ccache)
if(ERNSTFALL_CCACHE)
  # Depend mode saves a run of the preprocessor. Without the sloppiness, ccache refuses precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER
      ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${ERNSTFALL_CCACHE})
endif()
