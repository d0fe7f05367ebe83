# lab_tests: the tests that start a lab of their own, by tier.

# lab_test(NAME SECONDS SCRIPT ARGUMENT... [OPTION...]): runs SCRIPT_test.sh as e2e.NAME in the
# current `tier`. The options are those of ernstfall_test().
function(lab_test name seconds script)
  ernstfall_test(e2e.${name} ${tier} ${seconds} LOAD lab COMMAND tests/e2e/${script}_test.sh $<TARGET_FILE:ernstfall> ${ARGN})
endfunction()

set(two_machines --topology ${CMAKE_CURRENT_LIST_DIR}/topologies/pair.yaml)
set(with_registry --topology ${CMAKE_CURRENT_LIST_DIR}/topologies/registry.yaml)
set(with_storage --topology ${CMAKE_CURRENT_LIST_DIR}/topologies/storage.yaml)
set(rehearsal_code harness/execution/rehearsal/ harness/execution/faults/drbd/rehearse harness/analysis/verdict/rehearsal tests/e2e/rehearsal)
set(trial_code harness/execution/rehearsal/trial/ harness/commands/run/upgrade_trial harness/analysis/verdict/upgrade_trial tests/e2e/trial/)
set(plan_code harness/analysis/remedy/ harness/commands/plan/ harness/analysis/plan/)
set(k3d_code lab/k3d/ lab/topologies/k3d harness/execution/faults/docker/ harness/foundation/process/docker
             harness/analysis/init/k3d)
set(containers_code harness/analysis/init/draft_containers harness/foundation/node_scripts/engines
                    harness/execution/rehearsal/engine harness/execution/rehearsal/trial/engine)
set(entry_code remedies/second-ingress/ lab/topologies/stock-k3s)
set(limits_code harness/analysis/limits/ harness/execution/facts/resources harness/commands/limits)
set(assess_code harness/commands/assess harness/analysis/assess/)

set(tier default)
lab_test(kill_prod 120 lab test_kill_prod)
lab_test(killed_harness 140 lab ${two_machines} "kill_at baseline 1" "kill_at inject 0" "kill_at hold 2")
lab_test(dead_man 370 dead_man)
lab_test(rehearsal 200 rehearsal ${two_machines} healthy missing_configuration cannot_be_found "killed_at mount: 0" plain_disk
         detaches_briefly only_compares_at_night same_data altered_block)
lab_test(trial 300 trial ${two_machines} units does_not_start no_way_back loses_files migrates_in_background
         breaks_after_a_cut)
lab_test(own_cluster 120 own_cluster)
lab_test(protection 150 protection short_cut skipped_flush)
lab_test(power_cuts 150 power_cuts breaks_on_one_in_four keeps_dying)

set(tier release)
lab_test(owner 320 owner LOAD machine
         COVERS harness/foundation/node_scripts/ harness/input/kubernetes/ harness/execution/faults/k8s/ harness/execution/rehearsal/pod harness/execution/run/preflight harness/execution/run/state/state
                lab/k3s lab/kubernetes/ lab/topologies/owner)
lab_test(stock 900 stock nothing_planted refusals "power_cuts 1" "strands drain-service-node" LOAD machine
         COVERS harness/execution/path/ harness/execution/facts/read_path harness/analysis/run/path/prediction
                harness/input/cluster/pod_steering harness/execution/faults/k8s/
                lab/stock_k3s lab/topologies/stock-k3s)
lab_test(steps 2000 steps take wrong_keys lost_witness "drops 4 7 8.5" drop_while_joining told_it_was_fenced power_cut roll_back
         LOAD machine COVERS remedies/ tests/e2e/ordinary_days)
lab_test(in_use 460 in_use other_resource neighbours repair emergency long_resync pending LOAD machine
         COVERS harness/execution/run/recovery/ harness/execution/run/guards/ harness/execution/run/settle)
set(protection_code harness/execution/run/protection/ harness/execution/faults/net/hold.sh
                    harness/execution/rehearsal/cut tests/e2e/protection)
lab_test(protection_whole 700 protection answers_pass disk_on_network without_protection attended
         "copy_loses some" copy_is_busy COVERS ${protection_code})
lab_test(power_cuts_whole 700 power_cuts breaks_on_one_in_four stays_broken starts_slowly
         needs_other_machines is_sound
         COVERS harness/execution/rehearsal/cut harness/foundation/history/cut_tally)
lab_test(protection_mishaps 1200 protection stop_after_order "late_order 75" standby_away failure_in_rehearsal
         failure_between_cuts
         COVERS harness/execution/run/recovery/order_watch harness/execution/run/recovery/service_care tests/e2e/protection/)
lab_test(protection_busy 900 protection beside_database beside_backup beside_endless_import slow_link_and_cut
         COVERS harness/execution/run/protection/flush.sh tests/e2e/protection/)
lab_test(every_fault 530 faults COVERS harness/execution/faults/ tests/e2e/faults.tsv)
lab_test(check_every_rule 320 check COVERS harness/analysis/check/ harness/execution/facts/ harness/foundation/node_scripts/ tests/e2e/lint.tsv)
lab_test(measurements 420 lab test_kill_prod test_plain_cluster_file test_planted_delays
         COVERS probes/schedule probes/probe_runner harness/execution/run/traffic/ harness/analysis/run/recovery/)
lab_test(takeover 210 lab test_synchronous_replica test_lagging_replica
         COVERS harness/foundation/drbd/ harness/execution/run/hold harness/execution/run/recovery/runbook)
lab_test(lost_data 130 lab test_dead_volume test_lost_files COVERS harness/execution/load/ harness/execution/run/state/volumes harness/analysis/verdict/)
lab_test(night 180 night COVERS harness/commands/night harness/execution/notify/ harness/analysis/night/ tests/e2e/nights/)
lab_test(night_unit 400 night_unit COVERS harness/commands/night packaging/systemd/)
lab_test(rehearsal_defects 550 rehearsal ${two_machines} confined full_room online_verify unknown_user reset needs_repair reset
         dropped_writes reset disconnected reset upgrade reset night_without_standby reset needs_another_machine reset
         second_unit wrong_mount_unit plain_disk edited_resource reset lvm_on_top reset table_changes reset "with_writer large_upload"
         COVERS ${rehearsal_code})
lab_test(trial_defects 700 trial ${two_machines} units is_cured_by_a_mount_option
         names_if_asked migration_fails takes_no_uploads outgrows_room unit_deletes
         ends_when_uploads_fail shuts_the_gate "unit_killed_after new-version"
         "unit_killed_after old-start" "unit_killed_after old-stop" "unit_killed_after new-start" "unit_killed_after upload"
         COVERS ${trial_code})
lab_test(plan 600 plan durable_uploads COVERS ${plan_code} remedies/durable-uploads/)
lab_test(step_proof 420 step_proof COVERS ${plan_code} remedies/actions remedies/files remedies/record lab/hardening/)
lab_test(keepalived 300 keepalived COVERS remedies/second-ingress/)
lab_test(own_cluster_whole 630 own_cluster --all COVERS harness/analysis/init/ harness/execution/facts/survey harness/execution/facts/read_survey harness/commands/gate scenarios/)
lab_test(fresh_system 830 fresh_system LOAD machine COVERS quickstart packages.txt tests/e2e/fresh_system)
lab_test(package 590 package COVERS packaging/ BUILD 800 quickstart --deb)
lab_test(archive 800 archive "bare_system bookworm" night power_cut arm64 "bare_system unstable" night
         power_cut arm64 with_systemd COVERS packaging/portable/ .ci/archive.sh
         BUILD 1400 quickstart --archive)
lab_test(k3d_short 200 k3d the_lab throttle COVERS ${k3d_code})
lab_test(containers_short 340 containers with_compose rehearsal pulled_version keeps_dying
         COVERS ${containers_code})
lab_test(entry_short 620 entry take "control_off 20" LOAD machine COVERS ${entry_code})
lab_test(limits_short 150 limits reads LOAD machine COVERS ${limits_code})
set(advice_code harness/analysis/outage/ harness/analysis/check/member_state harness/analysis/check/outage_state tests/e2e/advice)
lab_test(advice 500 advice --topology homelab "seeds 1 4" COVERS ${advice_code})
lab_test(advice_quorum 500 advice --topology quorum "seeds 1 4" COVERS ${advice_code})
lab_test(no_servers 60 no_servers COVERS .ci/packages.sh .ci/no-services/)
lab_test(assess_unfenced 530 assess unfenced COVERS ${assess_code})
lab_test(assess_quick 330 assess quick COVERS ${assess_code})
lab_test(assess_asynchronous 160 assess asynchronous COVERS ${assess_code})

set(tier all)
lab_test(threshold 380 threshold COVERS harness/execution/suite/ harness/commands/run/suite_run)
set(survival_code harness/execution/run/timing/means harness/analysis/verdict/survives)
lab_test(survival 600 survival restart entry_point COVERS ${survival_code})
lab_test(survival_promotion 600 survival --topology failover promotion COVERS ${survival_code})
lab_test(protection_nightly 2400 protection nightly)
lab_test(protection_k3s 5400 protection --topology owner-k3s attended nightly LOAD machine)
lab_test(unstable_build 1300 unstable_build LOAD machine)
lab_test(two_resources 200 in_use two_resources COVERS harness/execution/run/guards/last_copy)
lab_test(accept_residue 220 in_use accept COVERS harness/execution/run/state/residue harness/execution/run/state/footprint harness/commands/run/heal)
lab_test(lived_in_lab 110 lived_in_lab LOAD machine COVERS lab/life/ lab/lines/ lab/topology_life)
lab_test(lab_up 140 lab test_killed_lab_up test_two_labs test_overlay test_resets_at_once COVERS lab/)
lab_test(dead_man_at_every_step 1000 dead_man "at_every_step killed" "cut_off confirmed net disk node observer"
         "cut_off confirmed unit drbd resource" "restarted confirmed net disk node observer" "restarted applying unit drbd resource"
         test_cut_short test_two_at_it test_planted test_own_state COVERS harness/execution/inject/)
lab_test(rehearsal_coverage 220 rehearsal ${two_machines} part_by_part altered_block finding_stays_until_repaired free_space_differs
         COVERS ${rehearsal_code})
lab_test(rehearsal_under_load 370 rehearsal ${two_machines} "takeovers 5 8" "under_load 4" same_data COVERS ${rehearsal_code})
lab_test(rehearsal_interrupted 700 rehearsal ${two_machines} "killed_at examine 0" "killed_at compare 0" "killed_at inject 0.3"
         "killed_at inject 0.8" "killed_at hold 0" "killed_at mount: 1.5" "killed_at files: 0" "killed_at undo 0.3" same_data
         network_cut mirror_restarts prod_dies prod_dies_with_the_harness plain_disk "killed_at inject 0.6" prod_dies
         mirror_restarts same_data COVERS ${rehearsal_code})
lab_test(rehearsal_storage 450 rehearsal ${with_storage} "file_system xfs" finds_altered_file reset "file_system btrfs"
         has_another_id reset luks reset "lvm thin" reset "lvm thick" "killed_at mount: 0" same_data COVERS ${rehearsal_code})
lab_test(trial_pods 700 trial ${with_registry} pods by_digest unknown_image init_container pod_deletes killed_while_pulling
         "pod_killed_after new-start" COVERS ${trial_code})
lab_test(trial_kubelet 900 trial ${with_registry} too_slow_for_its_probe outgrows_its_memory fits_probes_and_memory
         blocked_by_its_command dies_with_a_secret
         COVERS ${trial_code} harness/execution/rehearsal/supervision.sh harness/execution/facts/dying)
# Without KVM, libvirt's machines are emulated, and too slow beside another lab.
lab_test(libvirt 450 libvirt LOAD machine COVERS lab/machines/libvirt harness/foundation/process/virsh)
lab_test(timed_crash 900 timed_crash LOAD machine
         COVERS harness/execution/faults/node/timed_crash harness/execution/run/timed_crashes)
lab_test(k3s 790 k3s LOAD machine COVERS harness/execution/faults/k8s/ lab/topologies/k3s tests/e2e/faults-k3s)
lab_test(quorum 630 quorum COVERS lab/drbd_modules lab/topologies/quorum tests/e2e/faults-drbd9)
lab_test(stock_questions 1400 stock questions four_faults LOAD machine COVERS lab/topologies/stock-k3s)
lab_test(stock_strands 1300 stock "strands evict-pod" "strands kill-pod" full_root_disk killed_in_drain LOAD machine
         COVERS harness/execution/faults/k8s/ harness/execution/run/recovery/steer_pods harness/execution/run/recovery/kubelet_limits)
lab_test(stock_causes 2400 stock traefik_on_prod coredns_on_prod database_on_prod image_not_on_mirror volume_bound_to_prod
         LOAD machine COVERS harness/analysis/run/path/ tests/e2e/stock/)
lab_test(standby 4500 standby "good_nights 3" "harmless full_quota policies_by_label no_pods_by_hand" nights_name
         moves_fail killed_with_test_pod LOAD machine COVERS harness/execution/rehearsal/way tests/e2e/standby/)
lab_test(standby_database 1500 standby with_database database_rehearsal database_trials
         LOAD machine COVERS harness/execution/rehearsal/companions tests/e2e/standby/)
lab_test(entry 2400 entry fails_before take "control_off 600" k3s_restarts follows_upgrade roll_back LOAD machine
         COVERS ${entry_code})
set(gate_code harness/analysis/gate/ harness/commands/gate/ harness/analysis/check/rollout/ tests/e2e/upgrades/)
lab_test(upgrades 2700 upgrades stray_pod tie_pod good_image broken_image library kubernetes LOAD machine
         COVERS ${gate_code})
lab_test(upgrades_kernel 500 upgrades --topology ${CMAKE_CURRENT_LIST_DIR}/topologies/virtual-standby.yaml kernel
         COVERS ${gate_code})
lab_test(owner_k3s 1800 owner_k3s LOAD machine COVERS remedies/durable-uploads/ lab/topologies/owner-k3s tests/e2e/owner_k3s/)
lab_test(owner_k3s_nights 2800 owner_k3s "nights 1" take_all "nights 3" LOAD machine)
lab_test(outage 800 outage bad_boots foreign_holder power_cut prod_returns day_after
         turned_power_cut second_night turned_gate failback
         COVERS harness/analysis/outage/ harness/input/scenario/directions ${gate_code})
lab_test(outage_k3s 1500 outage --topology stock-k3s power_cut prod_returns day_after
         "trial --image lab/cloud:2" failback LOAD machine)
lab_test(advice_stories 900 advice --topology homelab known_stories COVERS ${advice_code})
lab_test(advice_stories_quorum 1100 advice --topology quorum known_stories COVERS ${advice_code})
lab_test(advice_reactor 700 advice --topology quorum with_reactor "seeds 1 5" COVERS ${advice_code})
lab_test(advice_k3s 1500 advice --topology stock-k3s "seeds 1 5" LOAD machine COVERS ${advice_code})
lab_test(second_month 3000 second_month firewall_refuses allow_pods scan_refuses take every_kind_of_volume conditions_are_watched
         "reload_firewall prod mirror load dash" "reinstall_libc prod mirror load dash" "restart_units prod mirror load dash"
         power_cut LOAD machine COVERS remedies/ tests/e2e/owner_k3s/)
lab_test(short_cuts 3600 second_month allow_pods take_old sweep_finds_empty_folder renew "sweep sweep-prod"
         "sweep sweep-third-member" LOAD machine COVERS remedies/pod-follows-volume/ remedies/drbd-reactor/)
lab_test(k3d 1500 k3d the_lab four_faults throttle swapped_addresses killed_harness more_faults life_cycle own_cluster four_faults
         COVERS ${k3d_code})
lab_test(containers 1200 containers with_compose rehearsal pulled_version broken_version power_cut with_podman rehearsal good_version
         power_cut COVERS ${containers_code})
lab_test(twin 80 twin COVERS harness/analysis/twin/ harness/commands/setup/twin_lab harness/commands/cli/lab_command)
lab_test(pods_twin 220 pods_twin LOAD machine COVERS harness/analysis/twin/)
lab_test(workloads 1100 workloads LOAD machine COVERS harness/input/cluster/pods_runbook harness/execution/faults/kubelet
         harness/foundation/node_scripts/kubelet)
# Each request to the database is a new login, which takes longer than the probes wait while another lab boots.
lab_test(database 900 database LOAD machine COVERS probes/client)
lab_test(opencloud 900 opencloud LOAD machine COVERS probes/upload probes/login_provider harness/execution/facts/try_an_upload)
lab_test(limits 1200 limits LOAD machine COVERS ${limits_code})
lab_test(alerts 300 alerts COVERS harness/analysis/limits/rule harness/analysis/limits/missing_rules)
lab_test(plan_planted 600 plan planted COVERS ${plan_code} tests/e2e/remedies/)
lab_test(steps_upgraded 2400 steps take upgrade power_cut roll_back LOAD machine COVERS remedies/ tests/e2e/ordinary_days)
lab_test(steps_renewed 1400 steps take_old renew LOAD machine COVERS remedies/)
lab_test(manual 800 manual COVERS docs/tutorial/02 lab/topologies/practice)
lab_test(assess_failover 1100 assess failover COVERS ${assess_code} lab/topologies/failover)

# Benchmarks compare times or speeds, so each runs alone.
set(tier benchmarks)
foreach(case capacity "space video" "space photo" "memory video" "memory photo" "line video" "line photo" failover)
  string(REPLACE " " "_" name ${case})
  lab_test(measure_${name} 1000 measure ${case} LOAD machine)
endforeach()
lab_test(trial_opencloud 1600 trial ${with_registry} opencloud_users opencloud_unprepared opencloud_loses_a_user opencloud_prepared
         opencloud_for_real LOAD machine)
lab_test(loss_on_copy 1500 protection "copy_agrees 10" take_durable_uploads "copy_loses nothing"
         LOAD machine)
lab_test(sizes 900 sizes LOAD machine)
lab_test(gap 18000 gap LOAD machine)
lab_test(archive_memory 600 archive "bare_system bookworm" night_memory LOAD machine
         BUILD 700 quickstart --archive x86_64)
