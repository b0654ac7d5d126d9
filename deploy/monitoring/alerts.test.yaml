# For "promtool test rules". Time begins at 0 here, so the first day of each test only passes.
rule_files: [alerts.yaml]
evaluation_interval: 5m
tests:
  - name: backups that never ran
    interval: 5m
    input_series:
      - { series: 'write_once_backup_time_seconds{write_once_node="n1"}', values: _x576 0x100 }
    alert_rule_test:
      - { alertname: WriteOnceNoBackup, eval_time: 49h, exp_alerts: [] }
      - alertname: WriteOnceNoBackup
        eval_time: 50h10m
        exp_alerts: &missing
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: No backup has been completed for more than a day, or none at all.
              runbook: docs/recovery.md#alerts

  # n1 makes a backup at hour 24, and restarts an hour later. n2 makes one at hour 49, which is an hour late. The next one comes at hour 80.
  - name: backups that stop, and begin again
    interval: 5m
    input_series:
      - { series: 'write_once_backup_time_seconds{write_once_node="n1"}', values: 0x287 86400x11 0x659 288000x20 }
      - { series: 'write_once_backup_time_seconds{write_once_node="n2"}', values: 0x587 176400x392 }
    alert_rule_test:
      - { alertname: WriteOnceNoBackup, eval_time: 40h, exp_alerts: [] }
      - { alertname: WriteOnceNoBackup, eval_time: 48h55m, exp_alerts: [] }
      - { alertname: WriteOnceNoBackup, eval_time: 74h, exp_alerts: [] }
      - { alertname: WriteOnceNoBackup, eval_time: 75h10m, exp_alerts: *missing }
      - { alertname: WriteOnceNoBackup, eval_time: 80h10m, exp_alerts: [] }
