# A tracker and a peer. KINDLING_JOIN is the capsule of the network. KINDLING_ADVERTISE is the address at which other
# machines reach this one: inside its container, the peer sees only an address of Docker's own network.
#
#   export KINDLING_JOIN=kindling:… KINDLING_ADVERTISE=203.0.113.80:7000
#   docker compose --file deploy/package/image/compose.yaml up --detach
services:
  tracker:
    image: kindling:1.0.0
    command: [tracker, --data, /data, --listen, "0.0.0.0:7070"]
    ports: ["7070:7070", "7070:7070/udp"]
    volumes: ["tracker:/data"]
    read_only: true
    tmpfs: ["/tmp:exec"] # for native code, which verifies signatures faster
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
  peer:
    image: kindling:1.0.0
    command: [peer, --data, /data/peer, --listen, "0.0.0.0:7000", --tracker, "http://tracker:7070"]
    environment:
      KINDLING_JOIN: ${KINDLING_JOIN:?is the capsule of the network to join}
      KINDLING_ADVERTISE: ${KINDLING_ADVERTISE:?is the address of this machine with port 7000, such as 203.0.113.80:7000}
    ports: ["7000:7000"]
    volumes: ["peer:/data"]
    read_only: true
    tmpfs: ["/tmp:exec"] # for native code, which verifies signatures faster
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
volumes:
  tracker:
  peer:
