ernstfall_module(faults ernstfall_lang ernstfall_history ernstfall_cluster ernstfall_scenario)
file(GLOB programs RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *.sh */*.sh)
ernstfall_embed(faults ${programs})
