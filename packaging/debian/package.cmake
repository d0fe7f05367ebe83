# The Debian package: `cpack --config build/CPackConfig.cmake`, or `./quickstart --deb`.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT ${ERNSTFALL_PACKAGER})
set(CPACK_PACKAGE_NAME ernstfall)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION
"Breaks a cluster that it reaches over SSH on purpose, in scripted ways,
and puts it back. Reports how long recovery really took and why, what
acknowledged data was lost, and whether the set-up is highly available or
only backup-like.

Brings a laboratory of virtual machines with real DRBD, for trying it
first.")

# ssh reaches what libssh2 does not. What the laboratory needs is recommended, so that `apt install` brings it; a machine
# that watches a real cluster does without: `apt install --no-install-recommends`. Every Debian has util-linux.
set(CPACK_DEBIAN_PACKAGE_DEPENDS openssh-client)
file(STRINGS ${CMAKE_SOURCE_DIR}/packages.txt lines)
set(wanted OFF)
set(recommends "")
foreach(line IN LISTS lines)
  if(line MATCHES "^# ")
    set(wanted OFF)
    if(line STREQUAL "# lab")
      set(wanted ON)
    endif()
  elseif(wanted)
    list(APPEND recommends ${line})
  endif()
endforeach()
list(REMOVE_ITEM recommends util-linux openssh-client)
# Only one of the two can be installed, and Debian's installer often has chosen the other.
list(TRANSFORM recommends REPLACE "^busybox-static$" "busybox-static | busybox")
list(JOIN recommends ", " CPACK_DEBIAN_PACKAGE_RECOMMENDS)
# Virtual machines with KVM instead of user-mode kernels, power controls, and what the lab stock-k3s compiles with.
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "qemu-system-x86, qemu-utils, libvirt-clients, ipmitool, openipmi, promtool | prometheus, make, gcc, flex, bison, bc, bash-completion")

set(scripts ${CMAKE_CURRENT_SOURCE_DIR}/debian)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${scripts}/postinst ${scripts}/prerm ${scripts}/postrm)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

install(FILES ${scripts}/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES ${scripts}/lintian-overrides DESTINATION ${CMAKE_INSTALL_DATADIR}/lintian/overrides RENAME ernstfall)
include(CPack)
