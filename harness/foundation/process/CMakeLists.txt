ernstfall_module(process ernstfall_core Boost::headers $<TARGET_NAME_IF_EXISTS:Boost::process>)
