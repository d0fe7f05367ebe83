version: "3"
services:
  cloud:
    image: lab/cloud:1
    restart: always
    network_mode: host # a user-mode kernel cannot translate addresses
    environment: {OWN_SETTING: given, BACKEND: store}
    extra_hosts: ["store:127.0.0.1"]
    volumes: ["/srv/cloud:/srv/cloud"]
  store:
    image: lab/store:1
    network_mode: host
    stop_signal: SIGKILL
    volumes: ["/srv/cloud:/data"]
