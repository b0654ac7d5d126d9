# Rules for Prometheus, which gets the metrics of one cluster: from /metrics of every node, or by OTLP. docs/recovery.md says what to do about each.
groups:
  - name: write-once
    rules:
      - alert: WriteOnceNoQuorum
        expr: sum by (write_once_node) (rate(write_once_call_duration_seconds_count{write_once_outcome=~"no_quorum|unknown"}[2m])) > 0
        for: 3m
        labels: { severity: critical }
        annotations:
          summary: Calls at {{ $labels.write_once_node }} have failed for minutes, because too few nodes answer it.
          runbook: docs/recovery.md#alerts
      - alert: WriteOnceNoMetrics
        expr: absent(write_once_store_size_bytes)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: No node reports to Prometheus.
          runbook: docs/recovery.md#alerts
      # By OTLP, Prometheus appends _ratio to this gauge.
      - alert: WriteOnceNodeSkipped
        expr: max by (write_once_peer) ({__name__=~"write_once_peer_suspected(_ratio)?"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Other nodes get no votes from {{ $labels.write_once_peer }}. 'actors status' says what else may fail.
          runbook: docs/recovery.md#alerts
      - alert: WriteOnceUnderReplicated
        expr: max by (write_once_peer) (write_once_repair_behind) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Node {{ $labels.write_once_peer }} may lack confirmed writes. Stop no other node until 'actors sync' has ended.
          runbook: docs/recovery.md#alerts
      - alert: WriteOnceProblem
        expr: max by (write_once_problem) (write_once_problems{write_once_severity="warning"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The cluster has problems of the kind {{ $labels.write_once_problem }}. 'actors status' says what to do.
          runbook: docs/recovery.md#problems
      - alert: WriteOnceOverloaded
        expr: max(write_once_problems{write_once_problem="overloaded"}) > 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: A silo keeps shedding or delaying calls. 'actors status' names the bottleneck.
          runbook: docs/recovery.md#alerts
      - alert: WriteOnceSlowDisk
        expr: histogram_quantile(0.99, sum by (le, write_once_node) (rate(write_once_store_write_duration_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: One of 100 synced writes of {{ $labels.write_once_node }} takes {{ $value | humanizeDuration }} or more.
          runbook: docs/recovery.md#alerts
      - alert: WriteOnceContention
        expr: >-
          sum(rate(write_once_decisions_total{write_once_round="classic"}[10m])) / sum(rate(write_once_decisions_total[10m])) > 0.5
          unless on () max({__name__=~"write_once_peer_suspected(_ratio)?"}) == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of all decisions take more than one round trip, although no node is skipped."
          runbook: docs/recovery.md#alerts
      # The cluster knows how often to expect a backup: 'actors backup expect'. A late one raises WriteOnceProblem first.
      - alert: WriteOnceNoBackup
        expr: max(write_once_problems{write_once_problem=~"backup-old|backup-missing"}) > 0
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: A backup is hours late, or the cluster has data and no backup at all.
          runbook: docs/recovery.md#alerts
