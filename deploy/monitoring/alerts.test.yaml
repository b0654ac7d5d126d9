# For "promtool test rules".
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: backups that never ran
    interval: 5m
    input_series:
      - { series: 'write_once_problems{write_once_problem="backup-missing",write_once_severity="notice"}', values: 1x100 }
    alert_rule_test:
      - { alertname: WriteOnceProblem, eval_time: 1h, exp_alerts: [] }
      - { alertname: WriteOnceNoBackup, eval_time: 1h, exp_alerts: [] }
      - alertname: WriteOnceNoBackup
        eval_time: 2h10m
        exp_alerts: &missing
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A backup is hours late, or the cluster has data and no backup at all.
              runbook: docs/recovery.md#alerts

  - name: a backup that is late from hour 1 to hour 4
    interval: 5m
    input_series:
      - { series: 'write_once_problems{write_once_problem="backup-old",write_once_severity="warning"}', values: 0x11 1x35 0x20 }
    alert_rule_test:
      - alertname: WriteOnceProblem
        eval_time: 1h10m
        exp_alerts:
          - exp_labels: { severity: warning, write_once_problem: backup-old }
            exp_annotations:
              summary: The cluster has problems of the kind backup-old. 'actors status' says what to do.
              runbook: docs/recovery.md#problems
      - { alertname: WriteOnceNoBackup, eval_time: 2h55m, exp_alerts: [] }
      - { alertname: WriteOnceNoBackup, eval_time: 3h10m, exp_alerts: *missing }
      - { alertname: WriteOnceNoBackup, eval_time: 4h10m, exp_alerts: [] }

  - name: a restart of five minutes, and a node that stays behind
    interval: 1m
    input_series:
      - { series: 'write_once_repair_behind{write_once_peer="n3"}', values: 900x4 0x14 1x20 }
    alert_rule_test:
      - { alertname: WriteOnceUnderReplicated, eval_time: 30m, exp_alerts: [] }
      - alertname: WriteOnceUnderReplicated
        eval_time: 36m
        exp_alerts:
          - exp_labels: { severity: warning, write_once_peer: n3 }
            exp_annotations:
              summary: Node n3 may lack confirmed writes. Stop no other node until 'actors sync' has ended.
              runbook: docs/recovery.md#alerts

  - name: an overload of one minute, and a lasting one
    interval: 1m
    input_series:
      - { series: 'write_once_problems{write_once_problem="overloaded",write_once_severity="warning"}', values: 0 1 0 1x10 }
    alert_rule_test:
      - { alertname: WriteOnceOverloaded, eval_time: 3m, exp_alerts: [] }
      - alertname: WriteOnceOverloaded
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A silo keeps shedding or delaying calls. 'actors status' names the bottleneck.
              runbook: docs/recovery.md#alerts
