ernstfall_module(lab ernstfall_process ernstfall_cluster ernstfall_remote ernstfall_config nlohmann_json::nlohmann_json
                 PkgConfig::pugixml)
