ernstfall_module(http ernstfall_core CURL::libcurl)
