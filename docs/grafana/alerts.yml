# Prometheus alerting rules for a shop whose replicas are scraped by the job `bookend`. See docs/monitoring.md.
#
# The shop itself waits for `alarm_after` before it raises an alarm, so those rules need no `for`. All frontends report the
# same alarms, and `max without` makes one alert of them.

groups:
  - name: bookend
    rules:
      - alert: BookendScrapeFails
        expr: up{job="bookend"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The replica at {{ $labels.instance }} does not answer Prometheus."
          description: "Check its machine and the network. `bookend up` starts the replicas that do not run."

      - alert: BookendNoFrontend
        expr: absent(frontend_alarms)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No frontend answers Prometheus."
          description: "The shop is closed, or no frontend is scraped. Until one answers, most other alerts can't fire."

      - alert: BookendReplicaDown
        expr: max without (instance, replica) (frontend_alarms{kind="replica_down"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A replica is down."
          description: "`bookend status` names it, and `bookend up` starts it."

      - alert: BookendStrandedUnits
        expr: max without (instance, replica) (frontend_alarms{kind="stranded_units"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Some units can't be sold, because they belong to lost data of a catalog."
          description: "`bookend status` prints the command that makes them sellable."

      # From the replicas themselves, so that the alert names the replica.
      - alert: BookendDiskNearlyFull
        expr: disk_nearly_full{job="bookend"} > 0
        for: 2m
        labels: { severity: critical, kind: disk }
        annotations:
          summary: "{{ $labels.replica }} has little space left for its data."
          description: "Free some space on its machine. If the label `space` is `limit`, raise MOST_DATA_MIB."

      - alert: BookendMailFails
        expr: max without (instance, replica) (frontend_alarms{kind="mail"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The shop can't send mail."
          description: "Check the mail server in the settings of the desk."

      - alert: BookendBackupFailed
        expr: max without (instance, replica) (frontend_alarms{kind="backup_failed"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The last backup failed."
          description: "The desk shows the reason. `bookend backup` tries again."

      - alert: BookendBackupOverdue
        expr: max without (instance, replica) (frontend_alarms{kind="backup_overdue"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "A scheduled backup was not made."
          description: "`bookend backup` makes one, or says why it can't."

      - alert: BookendOffsiteCopy
        expr: max without (instance, replica) (frontend_alarms{kind="offsite"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The off-site copy is 15 minutes behind."
          description: "The desk and `bookend status` name the cause."

      - alert: BookendCertificate
        expr: max without (instance, replica) (frontend_alarms{kind="certificate"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The certificate ends soon, is not valid, or its renewal was rejected."
          description: "`bookend status` names the cause."

      - alert: BookendClockJumped
        expr: max without (instance, replica) (frontend_alarms{kind="clock"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "The clock of a machine has jumped ahead."
          description: "Set it, or confirm the date at the desk under System, Alarms."

      - alert: BookendPaymentFails
        expr: max without (instance, replica) (frontend_alarms{kind="payment"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "Online payment does not work."
          description: "Test the key of the payment provider in the settings of the desk."

      - alert: BookendManyUnpaidOrders
        expr: max without (instance, replica) (frontend_alarms{kind="unpaid_orders"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Unpaid orders hold an unusual share of the stock."
          description: "Look through them at the desk, and cancel the fakes."

      - alert: BookendVisitorsShareAnAddress
        expr: max without (instance, replica) (frontend_alarms{kind="shared_address"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Customers come from the address of a proxy or a gateway, which has no limits."
          description: "Check trusted_proxies in env.cfg."

      - alert: BookendOutOfConnections
        expr: max without (instance, replica) (frontend_alarms{kind="connections"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A frontend can't accept connections."
          description: "Add a frontend, allow more open files, or have a flood filtered."
