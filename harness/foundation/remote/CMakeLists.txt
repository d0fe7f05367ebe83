ernstfall_module(remote ernstfall_process PkgConfig::libssh2)
ernstfall_embed(remote stream.sh sudo.sh)
