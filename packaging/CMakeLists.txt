# What is installed beside the program, and `cpack`, which makes a Debian package of it. Nothing here starts, restarts
# or stops anything by itself.
include(GNUInstallDirs)
set(data ${CMAKE_INSTALL_DATADIR}/ernstfall)

install(TARGETS ernstfall RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(DIRECTORY ${CMAKE_SOURCE_DIR}/scenarios ${CMAKE_SOURCE_DIR}/remedies DESTINATION ${data}
        PATTERN .shellcheckrc EXCLUDE)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/lab DESTINATION ${data} USE_SOURCE_PERMISSIONS
        PATTERN "*.cpp" EXCLUDE PATTERN "*.h" EXCLUDE PATTERN CMakeLists.txt EXCLUDE)
# Every user must be able to read the lab's files, even if the checkout was made with a strict umask.
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND
  chmod -R u=rwX,go=rX \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${data}/lab\")")
install(PROGRAMS ${CMAKE_SOURCE_DIR}/probes/clients/folder ${CMAKE_SOURCE_DIR}/probes/clients/postgresql DESTINATION ${data}/probes/clients)
install(DIRECTORY sudo kubernetes grafana DESTINATION ${data})
install(FILES prometheus/ernstfall.rules.yaml DESTINATION ${data}/prometheus)
install(FILES completion.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME ernstfall)
install(FILES systemd/ernstfall-night@.timer DESTINATION lib/systemd/system)

# The unit, the docs and the man pages are generated during the installation, because they need its prefix or the built program.
set(made ${CMAKE_CURRENT_BINARY_DIR}/made)
set(ERNSTFALL_PACKAGER "The Ernstfall developers <ernstfall@noreply.invalid>" CACHE STRING
    "Who makes the Debian package: NAME <ADDRESS>")
install(CODE "
  get_filename_component(prefix \"\${CMAKE_INSTALL_PREFIX}\" ABSOLUTE)
  set(program \${prefix}/${CMAKE_INSTALL_BINDIR}/ernstfall)
  configure_file(${CMAKE_CURRENT_SOURCE_DIR}/systemd/ernstfall-night@.service.in ${made}/ernstfall-night@.service @ONLY)
  execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND
    ${CMAKE_CURRENT_SOURCE_DIR}/installed-docs ${CMAKE_SOURCE_DIR}/docs ${made}/docs \"\${prefix}/${data}\")
  execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND
    ${CMAKE_CURRENT_SOURCE_DIR}/debian/changelog ${CMAKE_SOURCE_DIR}/CHANGELOG.md ${PROJECT_VERSION}
    \"${ERNSTFALL_PACKAGER}\" ${made}/docs/changelog.gz)")
install(FILES ${made}/ernstfall-night@.service DESTINATION lib/systemd/system)
install(DIRECTORY ${made}/docs/ DESTINATION ${CMAKE_INSTALL_DOCDIR})
if(NOT CMAKE_CROSSCOMPILING)
  install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND
    ${CMAKE_CURRENT_SOURCE_DIR}/manual-pages $<TARGET_FILE:ernstfall> ${made}/man1)")
  install(DIRECTORY ${made}/man1 DESTINATION ${CMAKE_INSTALL_MANDIR})
endif()
# This link lets the program and the topologies refer to a page as docs/PAGE.
file(MAKE_DIRECTORY ${made}/link)
file(CREATE_LINK ../doc/ernstfall ${made}/link/docs SYMBOLIC)
install(DIRECTORY ${made}/link/ DESTINATION ${data})

include(debian/package.cmake)
