# Tests of docs/grafana/alerts.yml, for `promtool test rules`.

rule_files: [../../../../docs/grafana/alerts.yml]
evaluation_interval: 1m

tests:
  # Each alarm has a minute of its own, so a rule that reads another kind fails.
  - name: alarms of the shop
    interval: 1m
    input_series:
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="replica_down"}'
        values: 0 1 0 0 0 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="b:8010", replica="frontendB", kind="replica_down"}'
        values: 0 1 0 0 0 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="stranded_units"}'
        values: 0 0 1 0 0 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="mail"}'
        values: 0 0 0 1 0 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="backup_failed"}'
        values: 0 0 0 0 1 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="backup_overdue"}'
        values: 0 0 0 0 0 1 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="certificate"}'
        values: 0 0 0 0 0 0 1 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="payment"}'
        values: 0 0 0 0 0 0 0 1 0
    alert_rule_test:
      - alertname: BookendReplicaDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: critical, job: bookend, kind: replica_down }
            exp_annotations:
              summary: "A replica is down."
              description: "`bookend status` shows which one, and `bookend up` starts it."
      - { alertname: BookendReplicaDown, eval_time: 2m, exp_alerts: [] }
      - alertname: BookendStrandedUnits
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: warning, job: bookend, kind: stranded_units }
            exp_annotations:
              summary: "Some units can't be sold, because the catalog that held them has lost its data."
              description: "`bookend status` prints the command that puts them back on sale."
      - { alertname: BookendStrandedUnits, eval_time: 3m, exp_alerts: [] }
      - alertname: BookendMailFails
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: warning, job: bookend, kind: mail }
            exp_annotations:
              summary: "The shop can't send mail."
              description: "Check the mail server in the desk's settings."
      - { alertname: BookendMailFails, eval_time: 4m, exp_alerts: [] }
      - alertname: BookendBackupFailed
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warning, job: bookend, kind: backup_failed }
            exp_annotations:
              summary: "The last backup failed."
              description: "The desk shows the reason. `bookend backup` tries again."
      - { alertname: BookendBackupFailed, eval_time: 5m, exp_alerts: [] }
      - alertname: BookendBackupOverdue
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warning, job: bookend, kind: backup_overdue }
            exp_annotations:
              summary: "A scheduled backup was not made."
              description: "`bookend backup` makes one, or says why it can't."
      - { alertname: BookendBackupOverdue, eval_time: 6m, exp_alerts: [] }
      - alertname: BookendCertificate
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warning, job: bookend, kind: certificate }
            exp_annotations:
              summary: "The certificate expires soon or is not valid, or its renewal was rejected."
              description: "`bookend status` shows the cause."
      - { alertname: BookendCertificate, eval_time: 7m, exp_alerts: [] }
      - alertname: BookendPaymentFails
        eval_time: 7m
        exp_alerts:
          - exp_labels: { severity: critical, job: bookend, kind: payment }
            exp_annotations:
              summary: "Online payment is not working."
              description: "Test the payment provider's key in the desk's settings."
      - { alertname: BookendPaymentFails, eval_time: 8m, exp_alerts: [] }

  - name: disk
    interval: 1m
    input_series:
      - series: 'disk_nearly_full{job="bookend", instance="a:8011", replica="catalogA", space="limit"}'
        values: 0 1 1 1 0
    alert_rule_test:
      - alertname: BookendDiskNearlyFull
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: critical, job: bookend, kind: disk, instance: "a:8011", replica: catalogA, space: limit }
            exp_annotations:
              summary: "catalogA has little space left for its data."
              description: "Free some space on its machine. If the label `space` is `limit`, raise MOST_DATA_MIB."
      - { alertname: BookendDiskNearlyFull, eval_time: 4m, exp_alerts: [] }

  - name: a restart is no alert, an outage is
    interval: 1m
    input_series:
      - series: 'up{job="bookend", instance="a:8010"}'
        values: 1 0 1 0 0 0 1
      - series: 'up{job="other", instance="c:9100"}'
        values: 0 0 0 0 0 0 0
      - series: 'frontend_alarms{job="bookend", instance="a:8010", replica="frontend", kind="mail"}'
        values: 0 stale 0 stale _ _ 0
    alert_rule_test:
      - { alertname: BookendScrapeFails, eval_time: 1m, exp_alerts: [] }
      - alertname: BookendScrapeFails
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical, job: bookend, instance: "a:8010" }
            exp_annotations:
              summary: "The replica at a:8010 is not responding to Prometheus."
              description: "Check its machine and the network. `bookend up` starts any replicas that are not running."
      - { alertname: BookendScrapeFails, eval_time: 6m, exp_alerts: [] }
      - { alertname: BookendNoFrontend, eval_time: 1m, exp_alerts: [] }
      - alertname: BookendNoFrontend
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "No frontend is responding to Prometheus."
              description: "The shop is closed, or no frontend is being scraped. Until one responds, most other alerts can't fire."
      - { alertname: BookendNoFrontend, eval_time: 6m, exp_alerts: [] }
