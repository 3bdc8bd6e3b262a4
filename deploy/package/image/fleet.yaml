# Two replicated trackers, four validators, sixteen further peers and Prometheus on one machine; see docs/fleet.md.
# FLEET_FILES is the absolute path of the directory with the files of the fleet.
#
#   FLEET_FILES=$PWD/fleet docker compose --file deploy/package/image/fleet.yaml --profile validators up --detach
name: kindling

x-restricted: &restricted
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-image: &image
  <<: *restricted
  image: kindling:1.0.0

x-service: &service
  <<: *image
  tmpfs: ["/tmp:exec"] # for native code, which verifies signatures faster
  restart: unless-stopped
  stop_grace_period: 30s
  depends_on:
    keys: {condition: service_completed_successfully}
  healthcheck:
    # The image need not have curl, and a JVM for each check would cost more than the peer.
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/9100 && printf 'GET /readyz HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 &&
        read -r _ status _ <&3 && [ "$$status" = 200 ]
    interval: 10s
    timeout: 5s
    start_period: 10m

x-tracker: &tracker
  <<: *service
  mem_limit: 512m
  command:
    - tracker
    - --data=/data/tracker
    - --listen=0.0.0.0:7070
    - --metrics-listen=0.0.0.0:9100
    - --cluster=tracker-1,tracker-2
    - --cluster-secret=/keys/secret

x-peer: &peer
  <<: *service
  mem_limit: 1g
  command: [peer, "@/keys/options", "--listen=0.0.0.0:7000"]

x-options: &options
  KINDLING_DATA: /data/peer
  KINDLING_METRICS_LISTEN: 0.0.0.0:9100
  KINDLING_TRACKER: http://tracker-1:7070,http://tracker-2:7070

services:
  # Compose mounts files with their owner and mode, so the user of the image cannot read them. This gives each service a
  # volume with only its own secrets, and ends.
  keys:
    <<: *image
    user: "0:10001"
    cap_add: [DAC_OVERRIDE]
    network_mode: none
    entrypoint: [sh, -euc]
    command:
      - |
        kindling-keys /files /keys/peer
        for wallet in /files/validator-*.wallet; do
          [ -f "$$wallet" ] || continue
          name=$$(basename "$$wallet" .wallet)
          [ -d "/keys/$$name" ] || { echo "the Compose file lacks $$name; add its service and volumes" >&2; exit 4; }
        done
        for to in /keys/validator-*; do
          if [ -f "/files/$${to##*/}.wallet" ]; then
            kindling-keys /files "$$to" "$${to##*-}"
          else
            rm -f "$$to"/*
            echo "--validator=/keys/$${to##*/}.wallet" >"$$to/options"
          fi
        done
        umask 027
        [ -s /keys/tracker/secret ] || head -c 32 /dev/urandom | base64 >/keys/tracker/secret
    volumes:
      - type: bind
        source: ${FLEET_FILES:?is the absolute path of the directory with network.spec or join.capsule}
        target: /files
        read_only: true
        bind: {create_host_path: false, selinux: z}
      - tracker-keys:/keys/tracker
      - peer-keys:/keys/peer
      - validator-1-keys:/keys/validator-1
      - validator-2-keys:/keys/validator-2
      - validator-3-keys:/keys/validator-3
      - validator-4-keys:/keys/validator-4

  tracker-1:
    <<: *tracker
    volumes: ["tracker-1:/data", "tracker-keys:/keys:ro"]
  tracker-2:
    <<: *tracker
    volumes: ["tracker-2:/data", "tracker-keys:/keys:ro"]

  validator-1:
    <<: *peer
    profiles: [validators]
    environment: {<<: *options, KINDLING_ADVERTISE: "validator-1:7000"}
    volumes: ["validator-1:/data", "validator-1-keys:/keys:ro"]
  validator-2:
    <<: *peer
    profiles: [validators]
    environment: {<<: *options, KINDLING_ADVERTISE: "validator-2:7000"}
    volumes: ["validator-2:/data", "validator-2-keys:/keys:ro"]
  validator-3:
    <<: *peer
    profiles: [validators]
    environment: {<<: *options, KINDLING_ADVERTISE: "validator-3:7000"}
    volumes: ["validator-3:/data", "validator-3-keys:/keys:ro"]
  validator-4:
    <<: *peer
    profiles: [validators]
    environment: {<<: *options, KINDLING_ADVERTISE: "validator-4:7000"}
    volumes: ["validator-4:/data", "validator-4-keys:/keys:ro"]

  peer-1:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-1:7000", KINDLING_API_LISTEN: "0.0.0.0:7080"}
    ports: ["127.0.0.1:7080:7080"]
    volumes: ["peer-1:/data", "peer-keys:/keys:ro"]
  peer-2:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-2:7000"}
    volumes: ["peer-2:/data", "peer-keys:/keys:ro"]
  peer-3:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-3:7000"}
    volumes: ["peer-3:/data", "peer-keys:/keys:ro"]
  peer-4:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-4:7000"}
    volumes: ["peer-4:/data", "peer-keys:/keys:ro"]
  peer-5:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-5:7000"}
    volumes: ["peer-5:/data", "peer-keys:/keys:ro"]
  peer-6:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-6:7000"}
    volumes: ["peer-6:/data", "peer-keys:/keys:ro"]
  peer-7:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-7:7000"}
    volumes: ["peer-7:/data", "peer-keys:/keys:ro"]
  peer-8:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-8:7000"}
    volumes: ["peer-8:/data", "peer-keys:/keys:ro"]
  peer-9:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-9:7000"}
    volumes: ["peer-9:/data", "peer-keys:/keys:ro"]
  peer-10:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-10:7000"}
    volumes: ["peer-10:/data", "peer-keys:/keys:ro"]
  peer-11:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-11:7000"}
    volumes: ["peer-11:/data", "peer-keys:/keys:ro"]
  peer-12:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-12:7000"}
    volumes: ["peer-12:/data", "peer-keys:/keys:ro"]
  peer-13:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-13:7000"}
    volumes: ["peer-13:/data", "peer-keys:/keys:ro"]
  peer-14:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-14:7000"}
    volumes: ["peer-14:/data", "peer-keys:/keys:ro"]
  peer-15:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-15:7000"}
    volumes: ["peer-15:/data", "peer-keys:/keys:ro"]
  peer-16:
    <<: *peer
    environment: {<<: *options, KINDLING_ADVERTISE: "peer-16:7000"}
    volumes: ["peer-16:/data", "peer-keys:/keys:ro"]

  # For peers on other machines. FLEET_ADDRESS is the name or address at which they reach this one.
  host:
    <<: *peer
    profiles: [public]
    command: [host, "@/keys/options", "--public-address=${FLEET_ADDRESS:-}"]
    environment: {<<: *options, KINDLING_API_LISTEN: "0.0.0.0:7081"}
    ports: ["7000:7000", "7070:7070", "127.0.0.1:7081:7081"]
    volumes: ["host:/data", "peer-keys:/keys:ro"]

  prometheus:
    <<: *restricted
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    mem_limit: 1g
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yaml:/etc/prometheus/prometheus.yml:ro,z
      - ../monitoring/alerts.yaml:/etc/prometheus/alerts.yaml:ro,z
      - prometheus:/prometheus

volumes:
  tracker-keys:
  peer-keys:
  validator-1-keys:
  validator-2-keys:
  validator-3-keys:
  validator-4-keys:
  tracker-1:
  tracker-2:
  validator-1:
  validator-2:
  validator-3:
  validator-4:
  peer-1:
  peer-2:
  peer-3:
  peer-4:
  peer-5:
  peer-6:
  peer-7:
  peer-8:
  peer-9:
  peer-10:
  peer-11:
  peer-12:
  peer-13:
  peer-14:
  peer-15:
  peer-16:
  host:
  prometheus:
