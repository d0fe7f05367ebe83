ernstfall_module(config ernstfall_core yaml-cpp)
