# A public host for members at home: tracker and peer in one container. KINDLING_PUBLIC_ADDRESS is the name or address
# of this machine. Until KINDLING_JOIN has an invitation, only the tracker runs.
#
#   export KINDLING_PUBLIC_ADDRESS=203.0.113.10
#   docker compose --file deploy/package/image/host.yaml up --detach
services:
  host:
    image: kindling:1.0.0
    command: [host, --data, /data/host]
    environment:
      KINDLING_JOIN:
      KINDLING_PUBLIC_ADDRESS: ${KINDLING_PUBLIC_ADDRESS:?is the name or address of this machine}
    # Hole punching needs the source ports of the members, which the proxy of published ports would hide.
    network_mode: host
    volumes: ["host:/data"]
    read_only: true
    tmpfs: ["/tmp:exec"] # for native code, which verifies signatures faster
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
volumes:
  host:
