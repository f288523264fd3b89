# Prometheus alerting rules for a shop whose replicas are scraped by the job `bookend`. See docs/server/monitoring.md.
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
          summary: "The replica at {{ $labels.instance }} is not responding to Prometheus."
          description: "Check its machine and the network. `bookend up` starts any replicas that are not running."

      - alert: BookendNoFrontend
        expr: absent(frontend_alarms)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No frontend is responding to Prometheus."
          description: "The shop is closed, or no frontend is being scraped. Until one responds, most other alerts can't fire."

      - alert: BookendReplicaDown
        expr: max without (instance, replica) (frontend_alarms{kind="replica_down"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A replica is down."
          description: "`bookend status` shows which one, and `bookend up` starts it."

      - alert: BookendStrandedUnits
        expr: max without (instance, replica) (frontend_alarms{kind="stranded_units"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Some units can't be sold, because the catalog that held them has lost its data."
          description: "`bookend status` prints the command that puts them back on sale."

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
          description: "Check the mail server in the desk's settings."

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
          description: "The desk and `bookend status` show the cause."

      - alert: BookendSquare
        expr: max without (instance, replica) (frontend_alarms{kind="square"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The till's sales aren't arriving from Square."
          description: "The desk and `bookend status` show the cause."

      - alert: BookendCertificate
        expr: max without (instance, replica) (frontend_alarms{kind="certificate"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The certificate expires soon or is not valid, or its renewal was rejected."
          description: "`bookend status` shows the cause."

      - alert: BookendClockJumped
        expr: max without (instance, replica) (frontend_alarms{kind="clock"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A machine's clock has jumped ahead."
          description: "Correct the clock, or confirm the date at the desk under System, Alarms."

      - alert: BookendPaymentFails
        expr: max without (instance, replica) (frontend_alarms{kind="payment"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "Online payment is not working."
          description: "Test the payment provider's key in the desk's settings."

      - alert: BookendManyUnpaidOrders
        expr: max without (instance, replica) (frontend_alarms{kind="unpaid_orders"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Unpaid orders are holding an unusually large share of the stock."
          description: "Look through them at the desk, and cancel the fakes."

      - alert: BookendVisitorsMeetTheLimit
        expr: max without (instance, replica) (frontend_alarms{kind="visitor_limit"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The daily limit on unpaid orders has kept a customer from ordering."
          description: "If the unpaid orders are genuine, raise the limit in the desk's settings."

      - alert: BookendWebhookFails
        expr: max without (instance, replica) (frontend_alarms{kind="webhook"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "The service at webhook_url does not accept the changes of orders."
          description: "Check that service, and webhook_url and webhook_secret in env.cfg. The shop catches up afterwards."

      - alert: BookendGiftCardOverdrawn
        expr: max without (instance, replica) (frontend_alarms{kind="overdrawn_card"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "A gift card has paid more than its value."
          description: "Find the negative balance in gift-cards.csv under Reports. Refund the payment that wasn't accepted, or block the card."

      - alert: BookendVisitorsShareAnAddress
        expr: max without (instance, replica) (frontend_alarms{kind="shared_address"}) > 0
        labels: { severity: warning }
        annotations:
          summary: "Customers share the address of a proxy or gateway, so visitor limits don't apply to them."
          description: "Check trusted_proxies in env.cfg."

      - alert: BookendOutOfConnections
        expr: max without (instance, replica) (frontend_alarms{kind="connections"}) > 0
        labels: { severity: critical }
        annotations:
          summary: "A frontend can't accept connections."
          description: "Add a frontend, raise the open file limit, or have any flood of traffic filtered."
