# Prometheus for the services of fleet.yaml.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: kindling
    static_configs:
      - targets:
          - tracker-1:9100
          - tracker-2:9100
          - validator-1:9100
          - validator-2:9100
          - validator-3:9100
          - validator-4:9100
          - peer-1:9100
          - peer-2:9100
          - peer-3:9100
          - peer-4:9100
          - peer-5:9100
          - peer-6:9100
          - peer-7:9100
          - peer-8:9100
          - peer-9:9100
          - peer-10:9100
          - peer-11:9100
          - peer-12:9100
          - peer-13:9100
          - peer-14:9100
          - peer-15:9100
          - peer-16:9100
          - host:9100
