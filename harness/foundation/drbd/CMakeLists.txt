ernstfall_module(drbd ernstfall_core)
