version: "3"
services:
  cloud:
    image: lab/cloud:1
    restart: always
    network_mode: host # a user-mode kernel cannot translate addresses
    environment: {OWN_SETTING: given}
    volumes: ["/srv/cloud:/srv/cloud"]
