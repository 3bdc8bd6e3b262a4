# For `promtool test rules`.
rule_files: [../../../../package/monitoring/alerts.yaml]
tests:
  # Healthy for 70 minutes, then everything fails. Peer b cannot tell, and the target "other" is another program.
  - interval: 1m
    input_series:
      - {series: 'kindling_validator_missing{instance="a",network="n",validator="v"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_validators_may_fail{instance="a",network="n"}', values: 0+0x70 -1+0x90}
      - {series: 'kindling_finality_stalled{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_finality_conflict{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_own_key_missing{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_own_validator_hindered{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_update_needed{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_files_scarce{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_tracker_cluster_missing_members{instance="a"}', values: 0+0x70 1+0x90}
      - {series: 'kindling_links{instance="a"}', values: 3+0x70 0+0x90}
      - {series: 'kindling_discovery_known{instance="a"}', values: 3+0x70 3+0x90}
      - {series: 'kindling_chain_target{instance="a"}', values: 9+0x70 99+0x90}
      - {series: 'kindling_chain_height{instance="a"}', values: 9+0x70 9+0x90}
      - {series: 'kindling_disk_free_bytes{instance="a"}', values: 50+0x70 5+0x90}
      - {series: 'kindling_disk_size_bytes{instance="a"}', values: 100+0x70 100+0x90}
      - {series: 'kindling_storage_fine{instance="a"}', values: 1+0x70 0+0x90}
      - {series: 'kindling_memory_live_bytes{instance="a"}', values: 65+0x70 90+0x90}
      - {series: 'kindling_memory_max_bytes{instance="a"}', values: 100+0x70 100+0x90}
      - {series: 'kindling_certificate_fine{instance="a"}', values: 1+0x70 0+0x90}
      - {series: 'kindling_validator_missing{instance="b",network="n",validator="v"}', values: NaN+0x160}
      - {series: 'kindling_build_info{instance="c"}', values: 1+0x70}
      - {series: 'up{instance="c"}', values: 1+0x70 0+0x90}
      - {series: 'up{instance="other"}', values: 0+0x160}
    promql_expr_test:
      - {expr: "count_over_time(ALERTS[70m])", eval_time: 70m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 160m
        exp_samples:
          - {labels: '{alertname="KindlingValidatorMissing"}', value: 1}
          - {labels: '{alertname="KindlingNoFailureTolerated"}', value: 1}
          - {labels: '{alertname="KindlingFinalityStalled"}', value: 1}
          - {labels: '{alertname="KindlingFinalityConflict"}', value: 1}
          - {labels: '{alertname="KindlingValidatorKeyMissing"}', value: 1}
          - {labels: '{alertname="KindlingValidatorHindered"}', value: 1}
          - {labels: '{alertname="KindlingDown"}', value: 1}
          - {labels: '{alertname="KindlingIsolated"}', value: 1}
          - {labels: '{alertname="KindlingFallingBehind"}', value: 1}
          - {labels: '{alertname="KindlingUpdateNeeded"}', value: 1}
          - {labels: '{alertname="KindlingDiskFilling"}', value: 1}
          - {labels: '{alertname="KindlingStorageFailed"}', value: 1}
          - {labels: '{alertname="KindlingMemoryLow"}', value: 1}
          - {labels: '{alertname="KindlingCertificateNotRenewed"}', value: 1}
          - {labels: '{alertname="KindlingFilesAtRisk"}', value: 1}
          - {labels: '{alertname="KindlingReplicaMissing"}', value: 1}
  # Peer a is cut off and misses the validator, which peer b misses only during a restart. Peer c catches up.
  - interval: 1m
    input_series:
      - {series: 'kindling_validator_missing{instance="a",network="n",validator="v"}', values: 1+0x20}
      - {series: 'kindling_validators_may_fail{instance="a",network="n"}', values: -1+0x20}
      - {series: 'kindling_validator_missing{instance="b",network="n",validator="v"}', values: 0+0x5 1 1 0+0x12}
      - {series: 'kindling_chain_target{instance="c"}', values: 9000+60x20}
      - {series: 'kindling_chain_height{instance="c"}', values: 0+200x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}
  # A split at rest: each side misses the validators of the other.
  - interval: 1m
    input_series:
      - {series: 'kindling_validator_missing{instance="a",network="n",validator="v"}', values: 0+0x10}
      - {series: 'kindling_validators{instance="a",network="n",state="missing"}', values: 2+0x10}
      - {series: 'kindling_validators_may_fail{instance="a",network="n"}', values: -1+0x10}
      - {series: 'kindling_validator_missing{instance="b",network="n",validator="v"}', values: 1+0x10}
      - {series: 'kindling_validators{instance="b",network="n",state="missing"}', values: 2+0x10}
      - {series: 'kindling_validators_may_fail{instance="b",network="n"}', values: -1+0x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="KindlingNoFailureTolerated"}', value: 1}
