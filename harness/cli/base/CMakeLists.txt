ernstfall_module(cli_base ernstfall_remote ernstfall_inject ernstfall_run ernstfall_lab ernstfall_launch)
# ./quickstart records with it while the whole program is compiled.
add_executable(recorder ../../recorder.cpp)
target_link_libraries(recorder PRIVATE ernstfall_cli_base)
