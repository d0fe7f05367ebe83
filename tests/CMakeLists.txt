add_library(ernstfall_mocks STATIC
  mocks/fake_amt.cpp
  mocks/fake_netcup.cpp
  mocks/fake_power.cpp
  mocks/fake_redfish.cpp
  mocks/fake_remote.cpp
  mocks/fake_webdav.cpp
  mocks/http_server.cpp
  mocks/scheduler.cpp
  mocks/sim_http.cpp
  mocks/tls_identity.cpp)
target_link_libraries(ernstfall_mocks PUBLIC ernstfall_remote ernstfall_http OpenSSL::SSL)
set_target_properties(ernstfall_mocks PROPERTIES UNITY_BUILD OFF)  # Impl classes with local types

add_library(unit_test_main OBJECT main.cpp)
target_link_libraries(unit_test_main PRIVATE GTest::gmock GTest::gtest)
ernstfall_tests(core ernstfall_core)
ernstfall_tests(drbd ernstfall_drbd)
ernstfall_tests(process ernstfall_process)
ernstfall_tests(remote ernstfall_remote ernstfall_mocks)
target_sources(test_remote PRIVATE leaks_of_libssh2.cpp)
ernstfall_tests(cluster ernstfall_cluster ernstfall_kubernetes)
ernstfall_tests(notify ernstfall_notify ernstfall_mocks)
ernstfall_tests(scenario ernstfall_scenario ernstfall_faults ernstfall_process ernstfall_lab)
ernstfall_tests(suite ernstfall_suite ernstfall_faults)
ernstfall_tests(lint ernstfall_lint ernstfall_mocks)
ernstfall_tests(limits ernstfall_workflows ernstfall_mocks)
ernstfall_tests(twin ernstfall_twin)
ernstfall_tests(remedy ernstfall_remedy ernstfall_process)
ernstfall_tests(init ernstfall_init)
ernstfall_tests(history ernstfall_history)
ernstfall_tests(probes ernstfall_probes ernstfall_checks ernstfall_faults ernstfall_mocks)
ernstfall_tests(load ernstfall_load ernstfall_checks ernstfall_mocks)
add_executable(ledger_writer unit/load/child/ledger_writer.cpp)  # for test_load, to be killed
target_link_libraries(ledger_writer PRIVATE ernstfall_load)
add_dependencies(test_load ledger_writer)
ernstfall_tests(checks ernstfall_checks)
ernstfall_tests(reports ernstfall_reports ernstfall_process)
ernstfall_tests(faults ernstfall_faults ernstfall_process)
ernstfall_tests(inject ernstfall_inject ernstfall_mocks)
ernstfall_tests(run ernstfall_run ernstfall_reports ernstfall_mocks)
ernstfall_tests(rehearsal ernstfall_rehearsal ernstfall_mocks)
ernstfall_tests(lab ernstfall_lab)
ernstfall_tests(files ernstfall_faults ernstfall_checks ernstfall_lab)
# Whole runs in simulated time. The model is built like the product, because most of a seed's time is spent in it.
file(GLOB simulation CONFIGURE_DEPENDS sim/*.cpp)
add_library(ernstfall_sim STATIC ${simulation})
target_link_libraries(ernstfall_sim PUBLIC ernstfall_workflows ernstfall_mocks GTest::gtest)
ernstfall_tests(sim ernstfall_sim)
# The program itself, as users start it.
ernstfall_tests(cli ernstfall_inject ernstfall_history)
target_compile_definitions(tests_of_cli PRIVATE ERNSTFALL_PROGRAM="$<TARGET_FILE:ernstfall>")
add_dependencies(test_cli ernstfall)
add_test(NAME style COMMAND ${CMAKE_SOURCE_DIR}/.ci/style)
set_tests_properties(style PROPERTIES LABELS fast TIMEOUT 900)
# clang-tidy starts early and uses only the processor time that the labs leave.
add_test(NAME tidy COMMAND ${CMAKE_SOURCE_DIR}/.ci/session 19 ${CMAKE_SOURCE_DIR}/.ci/tidy)
add_test(NAME tidy_finds_defects COMMAND ${CMAKE_SOURCE_DIR}/tests/cli/tidy_test.sh)
set_tests_properties(tidy tidy_finds_defects PROPERTIES LABELS lint TIMEOUT 7200 SKIP_RETURN_CODE 77)
set_tests_properties(tidy PROPERTIES COST 9000)
add_test(NAME docs COMMAND ${CMAKE_SOURCE_DIR}/tests/cli/docs_test.sh $<TARGET_FILE:ernstfall>)
add_test(NAME samples COMMAND ${CMAKE_SOURCE_DIR}/tests/cli/samples $<TARGET_FILE:ernstfall>)
set_tests_properties(docs samples PROPERTIES LABELS fast TIMEOUT 300)
add_test(NAME lab_kernel COMMAND ${CMAKE_SOURCE_DIR}/tests/cli/lab_kernel_test.sh)
set_tests_properties(lab_kernel PROPERTIES LABELS fast TIMEOUT 600)
add_test(NAME lab_tests_fail COMMAND ${CMAKE_SOURCE_DIR}/tests/cli/lab_tests_fail_test.sh)
set_tests_properties(lab_tests_fail PROPERTIES LABELS fast TIMEOUT 600)
# Ordinary clusters of other people. Their nodes are SSH servers on loopback.
add_test(NAME situations COMMAND ${CMAKE_SOURCE_DIR}/tests/situations/run $<TARGET_FILE:ernstfall>)
set_tests_properties(situations PROPERTIES LABELS fast TIMEOUT 600 SKIP_RETURN_CODE 77 PROCESSORS 2 COST 100)
# The unit tests build themselves first, with what the labs leave of the processors: `./test` builds only the program before.
get_property(unit_tests DIRECTORY PROPERTY BUILDSYSTEM_TARGETS)
list(FILTER unit_tests INCLUDE REGEX "^test_")
add_custom_target(unit_tests DEPENDS ${unit_tests})
add_test(NAME build COMMAND ${CMAKE_SOURCE_DIR}/.ci/session 19 ${CMAKE_COMMAND} --build ${CMAKE_BINARY_DIR} --target unit_tests)
set_tests_properties(build PROPERTIES LABELS fast TIMEOUT 3600 COST 10000 PROCESSORS 3 FIXTURES_SETUP unit_tests)
list(TRANSFORM unit_tests REPLACE "^test_" "unit.")
set_tests_properties(${unit_tests} PROPERTIES FIXTURES_REQUIRED unit_tests)
# Those that take longest begin first, after the labs.
set_tests_properties(unit.faults PROPERTIES COST 90)
set_tests_properties(unit.sim PROPERTIES COST 95 TIMEOUT 2400)

# The whole path on a lab, each on one of its own, beside each other: minutes, and busy processors.
# `./test` runs those with the labels "lab" and "part", `./test --all` those with "lab" and "long", which try whole what
# "part" tries in part.
# lab_test(LABEL SECONDS NAME SCRIPT ARGUMENT...): those that take longest begin first. A lab counts as three of ctest's -j.
function(lab_test label seconds name script)
  add_test(NAME e2e.${name} COMMAND ${CMAKE_SOURCE_DIR}/tests/e2e/${script}_test.sh $<TARGET_FILE:ernstfall> ${ARGN})
  set_tests_properties(e2e.${name} PROPERTIES LABELS ${label} TIMEOUT 3600 SKIP_RETURN_CODE 77 PROCESSORS 3 COST ${seconds})
endfunction()
lab_test(part 490 one_fault_of_each_kind faults --one-of-each-kind)
lab_test(part 370 dead_man dead_man)
lab_test(part 120 kill_prod lab test_kill_prod)
lab_test(part 220 check check host.failed-units drbd.connection upgrade init)
set(two_machines --topology ${CMAKE_SOURCE_DIR}/tests/e2e/topologies/pair.yaml)
lab_test(lab 140 killed_harness lab ${two_machines} "kill_at baseline 1" "kill_at inject 0" "kill_at hold 2")
lab_test(lab 200 rehearsal rehearsal ${two_machines} healthy missing_configuration cannot_be_found "killed_at mount: 0" plain_disk
         detaches_briefly same_data altered_block)
lab_test(lab 220 trial trial ${two_machines} units does_not_start no_way_back loses_files migrates_in_background)
lab_test(part 120 own_cluster own_cluster)
lab_test(lab 300 plan plan durable_uploads)
lab_test(lab 320 owner owner)  # skipped without micromamba, mamba or conda
set_tests_properties(e2e.owner PROPERTIES PROCESSORS 6)  # Kubernetes works as much as another lab
# It also comes first on the processors, and would starve the tests that use real sockets and programs.
set_tests_properties(unit.run unit.probes unit.load unit.remote unit.inject PROPERTIES DEPENDS e2e.owner)
# The logic of these is simulated in `./test`. Here it meets real DRBD.
lab_test(long 420 measurements lab test_kill_prod test_plain_cluster_file test_planted_delays)
lab_test(long 210 takeover lab test_synchronous_replica test_lagging_replica)
lab_test(long 130 lost_data lab test_dead_volume test_lost_files)
lab_test(long 180 night night)
lab_test(long 380 threshold threshold)
lab_test(long 460 in_use in_use other_resource neighbours repair emergency long_resync pending)
lab_test(long 200 two_resources in_use two_resources)
lab_test(long 110 lived_in_lab lived_in_lab)
# Their nodes are busy by design.
set_tests_properties(e2e.in_use e2e.lived_in_lab PROPERTIES PROCESSORS 6)
lab_test(long 530 every_fault faults)
lab_test(long 140 lab_up lab test_killed_lab_up test_two_labs test_overlay)
lab_test(long 220 accept_residue in_use accept)
# The seeds kill the harness and cut it off at any moment. Only a lab shows what each family's scripts then do.
lab_test(long 1000 dead_man_at_every_step dead_man "at_every_step killed" "cut_off confirmed net disk node observer"
         "cut_off confirmed unit drbd resource" "restarted confirmed net disk node observer" "restarted applying unit drbd resource"
         test_cut_short test_two_at_it test_planted test_own_state)
lab_test(long 550 rehearsal_defects rehearsal ${two_machines} confined full_room online_verify unknown_user reset needs_repair reset
         dropped_writes reset disconnected reset upgrade reset night_without_standby reset needs_another_machine reset
         second_unit wrong_mount_unit plain_disk edited_resource reset lvm_on_top reset table_changes reset "with_writer large_upload")
lab_test(long 220 rehearsal_coverage rehearsal ${two_machines} part_by_part altered_block finding_stays_until_repaired free_space_differs)
lab_test(long 300 rehearsal_under_load rehearsal ${two_machines} "takeovers 5 8" "under_load 4" same_data)
lab_test(long 700 rehearsal_interrupted rehearsal ${two_machines} "killed_at examine 0" "killed_at compare 0" "killed_at inject 0.3" "killed_at inject 0.8"
         "killed_at hold 0" "killed_at mount: 1.5" "killed_at files: 0" "killed_at undo 0.3" same_data network_cut mirror_restarts
         prod_dies prod_dies_with_the_harness plain_disk "killed_at inject 0.6" prod_dies mirror_restarts same_data)
lab_test(long 700 trial_defects trial ${two_machines} units names_if_asked migration_fails takes_no_uploads outgrows_room unit_deletes
         ends_when_uploads_fail shuts_the_gate "unit_killed_after new-version"
         "unit_killed_after old-start" "unit_killed_after old-stop" "unit_killed_after new-start" "unit_killed_after upload")
set(with_registry --topology ${CMAKE_SOURCE_DIR}/tests/e2e/topologies/registry.yaml)
lab_test(long 700 trial_pods trial ${with_registry} pods by_digest unknown_image init_container pod_deletes killed_while_pulling
         "pod_killed_after new-start")
lab_test(long 1600 trial_opencloud trial ${with_registry} opencloud_users opencloud_unprepared opencloud_loses_a_user opencloud_prepared
         opencloud_for_real)  # skipped without two versions of OpenCloud
set_tests_properties(e2e.trial_opencloud PROPERTIES RUN_SERIAL TRUE)  # it compares times
lab_test(long 450 rehearsal_storage rehearsal --topology ${CMAKE_SOURCE_DIR}/tests/e2e/topologies/storage.yaml "file_system xfs"
         finds_altered_file reset "file_system btrfs" has_another_id reset luks reset "lvm thin" reset "lvm thick" "killed_at mount: 0" same_data)
lab_test(long 450 libvirt libvirt)
lab_test(long 790 k3s k3s)  # skipped without ERNSTFALL_K3S and micromamba
lab_test(long 630 quorum quorum)  # skipped without ERNSTFALL_DRBD9
lab_test(long 340 owner_takeover owner_takeover)  # skipped without ERNSTFALL_DRBD9
lab_test(long 220 pods_twin pods_twin)
lab_test(long 1100 workloads workloads)
lab_test(long 900 database database)
# Each request is a new login, which takes longer than the probes wait while another lab boots.
set_tests_properties(e2e.database PROPERTIES PROCESSORS 6)
lab_test(long 1200 limits limits)
set_tests_properties(e2e.limits e2e.workloads e2e.owner_takeover e2e.pods_twin PROPERTIES PROCESSORS 6)
lab_test(long 7000 measure measure)
set_tests_properties(e2e.measure PROPERTIES RUN_SERIAL TRUE TIMEOUT 14400)  # it compares speeds
lab_test(long 320 check_every_rule check)
lab_test(long 400 plan_planted plan planted)
lab_test(long 2700 steps steps)
lab_test(long 1400 steps_renewed steps take_old renew)
set_tests_properties(e2e.steps e2e.steps_renewed PROPERTIES PROCESSORS 6 TIMEOUT 5400)
lab_test(long 80 twin twin)
lab_test(long 800 manual manual)
lab_test(long 630 own_cluster_whole own_cluster --all)
lab_test(long 830 fresh_system fresh_system)
lab_test(long 430 package package)  # skipped without a package
# Labs whose class is known.
lab_test(long 1100 assess_failover assess failover)
lab_test(long 330 assess_unfenced assess unfenced)
lab_test(long 160 assess_asynchronous assess asynchronous)
# Without KVM its machines are emulated, and soon too slow to be tested. It begins first: later it would wait until half of
# the others have ended.
set_tests_properties(e2e.libvirt PROPERTIES PROCESSORS 6 COST 3500)

add_test(NAME seeds_find_defects COMMAND ${CMAKE_SOURCE_DIR}/.ci/session 19 ${CMAKE_SOURCE_DIR}/tests/sim/plant_defects)
set_tests_properties(seeds_find_defects PROPERTIES LABELS long TIMEOUT 7200 COST 3000)

# The fast tests with sanitizers. They begin when their build is about done, and before the shorter labs.
add_test(NAME sanitized COMMAND ${CMAKE_SOURCE_DIR}/.ci/sanitize)
set_tests_properties(sanitized PROPERTIES LABELS long TIMEOUT 3600 PROCESSORS 3 COST 600)

if(ERNSTFALL_FUZZ)
  add_subdirectory(fuzz)
endif()
if(ERNSTFALL_BENCHMARKS)
  add_subdirectory(bench)
endif()
