# Three voters on one machine. They need the image of the Dockerfile, and a key:
#
#     (umask 077; gossipd keys new > ring)
#     docker compose up --detach
#     docker compose exec n1 gossipd members
name: orders
x-voter: &voter
  image: localhost/gossipd:0.14.0
  pull_policy: never
  command: [run]
  restart: unless-stopped
  # Time to end the commands that hold leases, and to leave.
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/run/gossipd]
  secrets: [ring]
  healthcheck:
    test: [CMD, /usr/bin/gossipd, wait, ready, --timeout, 1s]
    interval: 5s
x-settings: &settings
  GOSSIP_CLUSTER: orders
  GOSSIP_BIND: 0.0.0.0:7001
  GOSSIP_SEEDS: n1:7001,n2:7001,n3:7001
  GOSSIP_VOTERS: n1,n2,n3
  GOSSIP_DATA: /data
  GOSSIP_KEYS: /run/secrets/ring

services:
  n1:
    <<: *voter
    hostname: n1
    environment: {<<: *settings, GOSSIP_NAME: n1}
    volumes: ["n1:/data"]
  n2:
    <<: *voter
    hostname: n2
    environment: {<<: *settings, GOSSIP_NAME: n2}
    volumes: ["n2:/data"]
  n3:
    <<: *voter
    hostname: n3
    environment: {<<: *settings, GOSSIP_NAME: n3}
    volumes: ["n3:/data"]

volumes: {n1: {}, n2: {}, n3: {}}
secrets:
  ring: {file: ./ring}
