add_subdirectory(config)
add_subdirectory(cluster)
add_subdirectory(kubernetes)
add_subdirectory(scenario)
