# The layers, lowest first. Each has a README that says what it may use.
add_subdirectory(foundation)
add_subdirectory(input)
add_subdirectory(execution)
add_subdirectory(analysis)
add_subdirectory(commands)
