# Alert rules for Prometheus. They assume no job name. Each runbook_url is relative to the root of the sources.
groups:
  - name: kindling
    rules:
      - alert: KindlingValidatorMissing
        expr: min by (network, validator) (kindling_validator_missing) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Validator {{ $labels.validator }} of network {{ $labels.network }} is missing."
          runbook_url: docs/monitoring.md#kindlingvalidatormissing
      - alert: KindlingNoFailureTolerated
        expr: >-
          max by (network) (kindling_validators_may_fail) <= 0
          and on (network) (
            min by (network, validator) (kindling_validator_missing) == 1
            or min by (network) (kindling_validators{state="missing"}) > 0)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Network {{ $labels.network }} has missing validators, and tolerates no further failure."
          runbook_url: docs/monitoring.md#kindlingnofailuretolerated
      - alert: KindlingFinalityStalled
        expr: kindling_finality_stalled == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No block becomes final at {{ $labels.instance }}."
          runbook_url: docs/monitoring.md#kindlingfinalitystalled
      - alert: KindlingFinalityConflict
        expr: kindling_finality_conflict == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} knows contradicting final blocks."
          runbook_url: docs/monitoring.md#kindlingfinalityconflict
      - alert: KindlingValidatorKeyMissing
        expr: kindling_own_key_missing == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} was started without its validator key."
          runbook_url: docs/monitoring.md#kindlingvalidatorkeymissing
      - alert: KindlingValidatorHindered
        expr: kindling_own_validator_hindered == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The validator at {{ $labels.instance }} runs, but cannot vote."
          runbook_url: docs/monitoring.md#kindlingvalidatorhindered
      - alert: KindlingDown
        expr: >-
          up == 0
          and on (job, instance) (last_over_time(kindling_build_info[1h]) or ALERTS{alertname="KindlingDown"})
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          runbook_url: docs/monitoring.md#kindlingdown
      - alert: KindlingIsolated
        expr: kindling_links == 0 and kindling_discovery_known > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reaches no other peer."
          runbook_url: docs/monitoring.md#kindlingisolated
      - alert: KindlingFallingBehind
        expr: >-
          kindling_chain_target - kindling_chain_height > 50
          and delta(kindling_chain_target[5m]) >= delta(kindling_chain_height[5m])
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not catch up with the chain."
          runbook_url: docs/monitoring.md#kindlingfallingbehind
      - alert: KindlingUpdateNeeded
        expr: kindling_update_needed == 1
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not know the rules of its network."
          runbook_url: docs/monitoring.md#kindlingupdateneeded
      - alert: KindlingDiskFilling
        expr: kindling_disk_free_bytes / kindling_disk_size_bytes < 0.1 and kindling_disk_free_bytes < 10e9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full."
          runbook_url: docs/monitoring.md#kindlingdiskfilling
      - alert: KindlingStorageFailed
        expr: kindling_storage_fine == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} refuses writes."
          runbook_url: docs/monitoring.md#kindlingstoragefailed
      - alert: KindlingMemoryLow
        expr: kindling_memory_live_bytes / kindling_memory_max_bytes > 0.85
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The heap of {{ $labels.instance }} is nearly full."
          runbook_url: docs/monitoring.md#kindlingmemorylow
      - alert: KindlingCertificateNotRenewed
        expr: kindling_certificate_fine == 0 or kindling_tracker_certificate_fine == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The certificate of {{ $labels.instance }} is unusable, or ends soon."
          runbook_url: docs/monitoring.md#kindlingcertificatenotrenewed
      - alert: KindlingFilesAtRisk
        expr: kindling_files_scarce > 0 or kindling_files_fine == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Files have too few copies, or find no room at {{ $labels.instance }}."
          runbook_url: docs/monitoring.md#kindlingfilesatrisk
      - alert: KindlingReplicaMissing
        expr: kindling_tracker_cluster_missing_members > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The tracker {{ $labels.instance }} misses a replica."
          runbook_url: docs/monitoring.md#kindlingreplicamissing
