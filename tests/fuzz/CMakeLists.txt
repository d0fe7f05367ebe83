# Each name is a function of answers_fuzz.cpp. Built by `cmake --preset fuzz`, which wants clang.
foreach(name host drbd k8s survey events2 marks trash)
  add_executable(fuzz_${name} answers_fuzz.cpp)
  target_compile_definitions(fuzz_${name} PRIVATE FUZZED=${name})
  target_link_libraries(fuzz_${name} PRIVATE ernstfall_init ernstfall_check ernstfall_remote ernstfall_probes)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
endforeach()
