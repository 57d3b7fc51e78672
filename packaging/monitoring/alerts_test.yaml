# Each alert fires when what it is about happens: `promtool test rules packaging/monitoring/alerts_test.yaml`.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="scrip", instance="a"}', values: '1 0x10'}
    alert_rule_test:
      - alertname: ScripDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, job: scrip, severity: page}
            exp_annotations:
              summary: Scrip is down or unreachable
              action: Check the process and the end of its log
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdown
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_state{state="ready", instance="a"}', values: '1 0x10'}
    alert_rule_test:
      - alertname: ScripNotReady
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, state: ready, severity: page}
            exp_annotations:
              summary: The node is not ready
              action: Get the reason from /readyz?verbose on the ops port
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnotready
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_redemptions_total{outcome="capacity", instance="a"}', values: '0+5x10'}
    alert_rule_test:
      - alertname: ScripChangesRefused
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, outcome: capacity, severity: page}
            exp_annotations:
              summary: Writes are failing for a server-side reason
              action: Look up the outcome label in the runbook
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripchangesrefused
  - interval: 1m
    input_series: # at night, when nobody redeems
      - {series: 'scrip_engine_refused_changes{error="disk_full", instance="a"}', values: '1x10'}
      - {series: 'scrip_engine_refused_changes{error="capacity", instance="a"}', values: '0x10'}
    alert_rule_test:
      - alertname: ScripChangesRefused
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, outcome: disk_full, severity: page}
            exp_annotations:
              summary: Writes are failing for a server-side reason
              action: Look up the outcome label in the runbook
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripchangesrefused
  - interval: 1m
    input_series:
      - {series: 'scrip_httpapi_request_seconds_bucket{route="redemptions.create", instance="a", le="0.1"}', values: '0+90x20'}
      - {series: 'scrip_httpapi_request_seconds_bucket{route="redemptions.create", instance="a", le="0.25"}', values: '0+100x20'}
      - {series: 'scrip_httpapi_request_seconds_bucket{route="redemptions.create", instance="a", le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - alertname: ScripSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: p99 redemption latency is above 100 ms
              action: Check latency by stage on the dashboard
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripslow
  - interval: 1m
    input_series:
      - {series: 'scrip_httpapi_errors_total{error="too_many_requests", instance="a"}', values: '0+600x20'}
    alert_rule_test:
      - alertname: ScripOverloaded
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: Requests are being rejected with 429
              action: Find the source of the load, or add capacity
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripoverloaded
  - interval: 1m
    input_series:
      - {series: 'scrip_serial_busy_seconds_total{goroutine="views", group="shard-0", instance="a"}', values: '0+54x30'}
      - {series: 'scrip_serial_busy_seconds_total{goroutine="apply", group="shard-0", instance="a"}', values: '0+42x30'}
      - {series: 'scrip_serial_busy_seconds_total{goroutine="apply", group="catalog", instance="a"}', values: '0+42x30'}
    alert_rule_test:
      - alertname: ScripThroughputLimit
        eval_time: 25m
        exp_alerts:
          - exp_labels: {goroutine: views, instance: a, severity: ticket}
            exp_annotations:
              summary: A goroutine through which every write passes is over 80% busy
              action: Postpone bulk work or use faster cores; more nodes will not help
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripthroughputlimit
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_disk_free_bytes{instance="a"}', values: '900x20'}
      - {series: 'scrip_engine_disk_low_bytes{instance="a"}', values: '512x20'}
    alert_rule_test:
      - alertname: ScripDiskEnds
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: Disk space is running out
              action: Free space or grow the disk
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdiskends
  - interval: 1m # a start writes more than the hours after it
    input_series:
      - {series: 'scrip_engine_disk_free_bytes{instance="a"}', values: '100000-1000x20'}
      - {series: 'scrip_engine_disk_low_bytes{instance="a"}', values: '512x20'}
    alert_rule_test:
      - {alertname: ScripDiskEnds, eval_time: 20m, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_disk_free_bytes{instance="a"}', values: '100000-1000x50'}
      - {series: 'scrip_engine_disk_low_bytes{instance="a"}', values: '512x50'}
    alert_rule_test:
      - alertname: ScripDiskEnds
        eval_time: 45m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: Disk space is running out
              action: Free space or grow the disk
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdiskends
  - interval: 1m
    input_series:
      - {series: 'scrip_shard_permanent_bytes{instance="a", shard="0"}', values: '81x20'}
      - {series: 'scrip_shard_budget_bytes{instance="a", shard="0"}', values: '100x20'}
    alert_rule_test:
      - alertname: ScripMemoryEnds
        eval_time: 1m
        exp_alerts:
          - exp_labels: {instance: a, shard: "0", severity: page}
            exp_annotations:
              summary: The memory budget is nearly full
              action: Raise the memory budget
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripmemoryends
  - interval: 1m
    input_series:
      - {series: 'scrip_shard_logical_bytes{instance="a", shard="0"}', values: '95x20'}
      - {series: 'scrip_shard_budget_bytes{instance="a", shard="0"}', values: '100x20'}
    alert_rule_test:
      - alertname: ScripMemoryEnds
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, shard: "0", severity: page}
            exp_annotations:
              summary: The memory budget is nearly full
              action: Raise the memory budget
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripmemoryends
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_clock_refused_total{instance="a"}', values: '0 0 3x10'}
    alert_rule_test:
      - alertname: ScripClockJumped
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: The node rejects writes because its clock jumped
              action: Correct the clock or confirm the time
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripclockjumped
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_slow_writes_total{instance="a"}', values: '0 0 1x10'}
    alert_rule_test:
      - alertname: ScripDiskSlow
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: A disk write took over 5 seconds; the process exits at 10
              action: Transfer leadership and check the disk
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdiskslow
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_images_refused_total{instance="a", group="shard-0"}', values: '0 0 1x10'}
    alert_rule_test:
      - alertname: ScripSnapshotRefused
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, group: shard-0, severity: ticket}
            exp_annotations:
              summary: Snapshots are failing and the Raft log is growing
              action: Check the server log and free disk space
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsnapshotrefused
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_backup_time_seconds{instance="a"}', values: '0x2000'}
    alert_rule_test:
      - alertname: ScripBackupOld
        eval_time: 28h
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The last backup is over 26 hours old
              action: Take a backup and check its schedule
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupold
  - interval: 1m
    input_series:
      - {series: 'scrip_httpapi_certificate_end_time_seconds{instance="a"}', values: '600000x10'}
      - {series: 'scrip_httpapi_certificate_end_time_seconds{instance="without TLS"}', values: '0x10'}
    alert_rule_test:
      - alertname: ScripCertificateEnds
        eval_time: 2m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The API certificate expires within 7 days
              action: Replace the certificate files; no restart is needed
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripcertificateends
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_campaign_limit_used_ratio{instance="a", campaign="camp_1", name="Noon"}', values: '0.95x10'}
    alert_rule_test:
      - alertname: ScripBudgetEnds
        eval_time: 2m
        exp_alerts:
          - exp_labels: {instance: a, campaign: camp_1, name: Noon, severity: ticket}
            exp_annotations:
              summary: A campaign has used over 90% of a limit
              description: The campaign Noon has used 95% of a limit
              action: Notify the campaign's owner
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbudgetends
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_campaign_over_limit_time_seconds{instance="a", campaign="", name=""}', values: '0x200'}
      - {series: 'scrip_engine_campaign_over_limit_time_seconds{instance="a", campaign="camp_1", name="Noon"}', values: '_x70 4200x130'}
    alert_rule_test:
      - alertname: ScripSoldBeyondLimit
        eval_time: 72m
        exp_alerts:
          - exp_labels: {instance: a, campaign: camp_1, name: Noon, severity: ticket}
            exp_annotations:
              summary: A sale has exceeded a limit or balance within the last hour
              description: A sale exceeded a limit of Noon
              action: Review the over-limit sales, and notify the campaign's owner
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsoldbeyondlimit
      - alertname: ScripSoldBeyondLimit
        eval_time: 131m
  - interval: 1m
    input_series:
      - {series: 'scrip_httpapi_request_seconds_bucket{route="validations.create", instance="a", le="0.1"}', values: '0+90x20'}
      - {series: 'scrip_httpapi_request_seconds_bucket{route="validations.create", instance="a", le="0.25"}', values: '0+100x20'}
      - {series: 'scrip_httpapi_request_seconds_bucket{route="validations.create", instance="a", le="+Inf"}', values: '0+100x20'}
    alert_rule_test:
      - alertname: ScripQuoteSlow
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: p99 latency of quotes and cart pricing is above 100 ms
              action: Check for queued requests and slow syncs on the dashboard
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripquoteslow
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_key_unknown_codes_total{instance="a", key="key_1"}', values: '0+6000x20'}
    alert_rule_test:
      - alertname: ScripKeyGuesses
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, key: key_1, severity: ticket}
            exp_annotations:
              summary: An API key is requesting over 10 unknown codes per second
              action: Identify the key and revoke it if it has leaked
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripkeyguesses
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_unauthorized_total{instance="a"}', values: '0+6000x20'}
    alert_rule_test:
      - alertname: ScripCredentialsTried
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Over 10 requests per second fail authentication
              action: Find the app IDs in the log
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripcredentialstried
  - interval: 1m
    input_series:
      - {series: 'scrip_jobs_retries_total{instance="a"}', values: '0+60x40'}
    alert_rule_test:
      - alertname: ScripJobRepeats
        eval_time: 35m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: A background job keeps retrying
              action: Check scrip jobs ls and the log
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripjobrepeats
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_sink_lag_seconds{instance="a"}', values: '301x30'}
      - {series: 'scrip_engine_sink_lag_seconds{instance="recovered"}', values: '301x10 300x20'}
    alert_rule_test:
      - alertname: ScripSinkLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: A sink is over 5 minutes behind
              action: Check its error on the Queues page, or enable pipelining
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinklagging
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_source_lag_messages{instance="a"}', values: '1001x30'}
      - {series: 'scrip_engine_source_lag_messages{instance="recovered"}', values: '1001x10 1000x20'}
    alert_rule_test:
      - alertname: ScripSourceLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Over 1,000 commands are waiting in queues
              action: Check the Queues page and the load on the leader
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcelagging
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_webhook_lag_seconds{instance="a"}', values: '901x30'}
      - {series: 'scrip_engine_webhook_lag_seconds{instance="recovered"}', values: '901x10 900x20'}
    alert_rule_test:
      - alertname: ScripWebhookLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: A webhook is over 15 minutes behind
              action: Check its deliveries on the Webhooks page
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripwebhooklagging
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_consumer_lag_seconds{instance="a", consumer="earnings"}', values: '61x30'}
      - {series: 'scrip_engine_consumer_lag_seconds{instance="a", consumer="referrals"}', values: '61x10 60x20'}
      - {series: 'scrip_engine_consumer_lag_seconds{instance="a", consumer="automations"}', values: '0x15 3600x15'}
    alert_rule_test:
      - alertname: ScripConsumerLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, consumer: earnings, severity: ticket}
            exp_annotations:
              summary: Points, rewards, sold cards or automations are over a minute behind
              action: Search the leader's log for the consumer's error
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripconsumerlagging
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_consumer_abandoned_total{instance="a", consumer="earnings"}', values: '0 1x90'}
      - {series: 'scrip_engine_consumer_abandoned_total{instance="a", consumer="referrals"}', values: '3x91'}
    alert_rule_test:
      - alertname: ScripConsumerAbandoned
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, consumer: earnings, severity: ticket}
            exp_annotations:
              summary: Points, a reward, a sold card or a message could not be issued or reversed
              action: Find the cause in the leader's log, and correct the customer's balance
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripconsumerabandoned
      - alertname: ScripConsumerAbandoned
        eval_time: 90m
        exp_alerts: []
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_webhooks_total{instance="a", outcome="ended"}', values: '0 1x30'}
      - {series: 'scrip_engine_webhooks_total{instance="retried", outcome="failed"}', values: '0 1x30'}
    alert_rule_test:
      - alertname: ScripWebhookUndelivered
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, outcome: ended, severity: ticket}
            exp_annotations:
              summary: A webhook was disabled or abandoned an event
              action: Fix the endpoint and read the missed events from the event log
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripwebhookundelivered
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_mail_lag_seconds{instance="a"}', values: '601x30'}
      - {series: 'scrip_engine_mail_lag_seconds{instance="recovered"}', values: '601x10 600x20'}
    alert_rule_test:
      - alertname: ScripEmailLagging
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: An email has been queued for over 10 minutes
              action: Check the mail server and the email queue
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemaillagging
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_sinks_total{instance="a", outcome="failed"}', values: '0+1x130'}
      - {series: 'scrip_engine_sinks_total{instance="recovered", outcome="failed"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripSinkFailing
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: failed, severity: ticket}
            exp_annotations:
              summary: A sink has been failing for 15 minutes
              action: Check its error on the Queues page
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinkfailing
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_sinks_total{instance="a", outcome="refused"}', values: '0x120 1x10'}
      - {series: 'scrip_engine_sinks_total{instance="recovered", outcome="refused"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripSinkRejected
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: refused, severity: ticket}
            exp_annotations:
              summary: A broker or database rejected an event or row
              action: Check the refused list of the sink
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinkrejected
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_sources_total{instance="a", outcome="failed"}', values: '0+1x130'}
      - {series: 'scrip_engine_sources_total{instance="recovered", outcome="failed"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripSourceFailing
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: failed, severity: ticket}
            exp_annotations:
              summary: A source has been failing or paused for 15 minutes
              action: Check its error on the Queues page
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcefailing
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_sources_total{instance="a", outcome="gap"}', values: '0x120 1x10'}
      - {series: 'scrip_engine_sources_total{instance="recovered", outcome="gap"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripSourceGap
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: gap, severity: ticket}
            exp_annotations:
              summary: A stream removed messages before Scrip read them
              action: Resend the commands and raise the retention limits
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcegap
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_mails_total{instance="a", outcome="failed"}', values: '0+1x130'}
      - {series: 'scrip_engine_mails_total{instance="recovered", outcome="failed"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripEmailFailing
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: failed, severity: ticket}
            exp_annotations:
              summary: Emails have been failing for about an hour or more
              action: Check the mail server error in the log
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemailfailing
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_mails_total{instance="a", outcome="given_up"}', values: '0x120 1x10'}
      - {series: 'scrip_engine_mails_total{instance="recovered", outcome="given_up"}', values: '0 1x130'}
    alert_rule_test:
      - alertname: ScripEmailUndelivered
        eval_time: 125m
        exp_alerts:
          - exp_labels: {instance: a, outcome: given_up, severity: ticket}
            exp_annotations:
              summary: An email could not be delivered
              action: Check the recipient and resend any gift card
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemailundelivered
  # Three nodes: a leads, b follows and is well, c is gone. Nothing is said about b.
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_leaders{instance="a", cluster="x", group="catalog"}', values: '1x10 0x20'}
      - {series: 'scrip_raftstore_leaders{instance="b", cluster="x", group="catalog"}', values: '0x30'}
      - {series: 'scrip_raftstore_spare_voters{instance="a", group="catalog"}', values: '1x4 0x6 _x20'}
      - {series: 'scrip_raftstore_members{instance="a", group="catalog", role="voter"}', values: '3x30'}
      - {series: 'scrip_raftstore_members{instance="b", group="catalog", role="voter"}', values: '3x30'}
      - {series: 'scrip_raftstore_member_silent_seconds{instance="a", group="catalog", member="b"}', values: '0x30'}
      - {series: 'scrip_raftstore_member_silent_seconds{instance="a", group="catalog", member="c"}', values: '0x4 60+60x6 _x20'}
      # A node that is alone has no voter to spare, and never had.
      - {series: 'scrip_raftstore_spare_voters{instance="alone", group="catalog"}', values: '0x30'}
      - {series: 'scrip_raftstore_members{instance="alone", group="catalog", role="voter"}', values: '1x30'}
    alert_rule_test:
      - {alertname: ScripNoLeader, eval_time: 9m}
      - {alertname: ScripQuorumInDanger, eval_time: 4m}
      - {alertname: ScripNodeSilent, eval_time: 4m}
      - alertname: ScripNodeSilent
        eval_time: 8m
        exp_alerts:
          - exp_labels: {instance: a, group: catalog, member: c, severity: ticket}
            exp_annotations:
              summary: A member has not responded to the leader for 30 seconds
              action: Check its process and network
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnodesilent
      - alertname: ScripQuorumInDanger
        eval_time: 8m
        exp_alerts:
          - exp_labels: {instance: a, group: catalog, severity: page}
            exp_annotations:
              summary: One more node failure will stop all writes
              action: Restart or replace the missing voter
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripquorumindanger
      - alertname: ScripNoLeader
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cluster: x, group: catalog, severity: page}
            exp_annotations:
              summary: The cluster has no leader and cannot accept writes
              action: Restart the missing voters or repair the network
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnoleader
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_replica_age_seconds{instance="a", group="shard-0"}', values: '0x20'}
      - {series: 'scrip_raftstore_replica_age_seconds{instance="b", group="shard-0"}', values: '0.03x20'}
      - {series: 'scrip_raftstore_replica_age_seconds{instance="c", group="shard-0"}', values: '0+60x20'}
    alert_rule_test:
      - alertname: ScripReplicaLags
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: c, group: shard-0, severity: ticket}
            exp_annotations:
              summary: Replication lag is above 30 seconds
              action: Check the follower's disk, CPU and network
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripreplicalags
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_elections_total{instance="a", cluster="x", group="shard-0"}', values: '7x10 7+1x10'}
      - {series: 'scrip_raftstore_elections_total{instance="b", cluster="x", group="shard-0"}', values: '7x10 7+1x10'}
    alert_rule_test:
      - {alertname: ScripElectionStorm, eval_time: 12m}
      - alertname: ScripElectionStorm
        eval_time: 20m
        exp_alerts:
          - exp_labels: {cluster: x, group: shard-0, severity: ticket}
            exp_annotations:
              summary: More than 5 leader elections in 10 minutes
              action: Check for slow disks, CPU starvation and packet loss
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripelectionstorm
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_clock_time_seconds{instance="a", cluster="x"}', values: '0.1+60x20'}
      - {series: 'scrip_engine_clock_time_seconds{instance="b", cluster="x"}', values: '0.4+60x20'}
      - {series: 'scrip_engine_clock_time_seconds{instance="a", cluster="y"}', values: '0+60x20'}
      - {series: 'scrip_engine_clock_time_seconds{instance="b", cluster="y"}', values: '3600+60x20'}
    alert_rule_test:
      - alertname: ScripClocksApart
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: y, severity: ticket}
            exp_annotations:
              summary: Clock skew between nodes is above 2 seconds
              action: Fix time synchronization
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripclocksapart
  - interval: 1m
    input_series:
      - {series: 'scrip_raftstore_certificate_end_time_seconds{instance="a"}', values: '1000000x20'}
      - {series: 'scrip_raftstore_certificate_end_time_seconds{instance="b"}', values: '100000000x20'}
      - {series: 'scrip_raftstore_certificate_end_time_seconds{instance="alone"}', values: '0x20'}
    alert_rule_test:
      - alertname: ScripNodeCertificateEnds
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The node's cluster certificate expires within 14 days
              action: Renew it with scrip cluster certs
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnodecertificateends
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_differing_replicas{instance="a", group="catalog"}', values: '0x20'}
      - {series: 'scrip_engine_differing_replicas{instance="a", group="shard-0"}', values: '0x5 1x15'}
    alert_rule_test:
      - {alertname: ScripReplicasDiffer, eval_time: 4m}
      - alertname: ScripReplicasDiffer
        eval_time: 10m
        exp_alerts:
          - exp_labels: {instance: a, group: shard-0, severity: page}
            exp_annotations:
              summary: A replica has diverged and may return wrong results
              action: Compare digests and replace the node
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripreplicasdiffer
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_backup_behind_seconds{instance="a"}', values: '0+60x20'}
      - {series: 'scrip_engine_backup_behind_seconds{instance="b"}', values: '0x20'}
    alert_rule_test:
      - alertname: ScripBackupBehind
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Continuous backup is over 5 minutes behind
              action: Check the log for errors from the destination
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupbehind
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_backup_warnings{instance="a", reason="lost_pieces"}', values: '0x2 1x10'}
      - {series: 'scrip_engine_backup_warnings{instance="a", reason="same_disk"}', values: '0x20'}
    alert_rule_test:
      - alertname: ScripBackupAtRisk
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, reason: lost_pieces, severity: ticket}
            exp_annotations:
              summary: Continuous backup may not be restorable
              action: Look up the reason label in the runbook
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupatrisk
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_backup_from_time_seconds{instance="a"}', values: '0x2 60x10'}
      - {series: 'scrip_engine_backup_from_time_seconds{instance="without a gap"}', values: '0x20'}
    alert_rule_test:
      - alertname: ScripBackupBegunAnew
        eval_time: 5m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Continuous backup has a gap or was restarted
              action: Keep the previous backup disk and check what can be restored
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupbegunanew
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_backup_checked_time_seconds{instance="a"}', values: '60x4000'}
      - {series: 'scrip_engine_backup_checked_time_seconds{instance="without a backup"}', values: '0x4000'}
    alert_rule_test:
      - alertname: ScripBackupUnchecked
        eval_time: 52h
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The backup has not been verified for 50 hours
              action: Run scrip backup verify
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupunchecked
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_archive_damaged_segments{instance="a"}', values: '0x2 1x30'}
      - {series: 'scrip_engine_archive_damaged_segments{instance="transient"}', values: '0x17 1 0x10'}
    alert_rule_test:
      - alertname: ScripArchiveDamaged
        eval_time: 18m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: An archive segment is damaged and could not be repaired
              action: Start a node with an intact copy, or run scrip archive repair
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchivedamaged
  - interval: 1m
    input_series:
      - {series: 'scrip_history_remote_failing{instance="a"}', values: '0x2 1x30'}
      - {series: 'scrip_history_remote_failure_info{instance="a", cause="timeout"}', values: '_x3 1x12 stale'}
      - {series: 'scrip_history_remote_failure_info{instance="a", cause="AccessDenied"}', values: '_x16 1x16'}
      - {series: 'scrip_history_remote_failing{instance="transient"}', values: '0x16 1x2 0x10'}
    alert_rule_test:
      - alertname: ScripArchiveUnreachable
        eval_time: 18m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: Old archive segments cannot be read, copied or uploaded
              description: 'Cause: AccessDenied'
              action: Restore access to the archive location, the backup or a peer
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchiveunreachable
  - interval: 1m
    input_series:
      - {series: 'scrip_engine_seal_failures_total{instance="a"}', values: '0+6x30'}
      - {series: 'scrip_engine_seal_failures_total{instance="transient"}', values: '0x17 1x10'}
    alert_rule_test:
      - alertname: ScripArchivingFails
        eval_time: 18m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Records cannot be archived, so memory is filling up
              action: Read the error in the server log, and check the disk
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchivingfails
  - interval: 1m
    input_series:
      - {series: 'scrip_limit_used{instance="a", limit="promotion_tiers", project="shop"}', values: '8000x20'}
      - {series: 'scrip_limit_max{instance="a", limit="promotion_tiers", project="shop"}', values: '10000x20'}
      - {series: 'scrip_limit_used{instance="a", limit="products"}', values: '799999x20'}
      - {series: 'scrip_limit_max{instance="a", limit="products"}', values: '1000000x20'}
    alert_rule_test:
      - alertname: ScripLimitNear
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, limit: promotion_tiers, project: shop, severity: ticket}
            exp_annotations:
              summary: A limit is at least 80% used
              action: Free room for the limit in the label
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriplimitnear
  - interval: 1m
    input_series: # a busy route does not hide a failing one, and a single failure does not count
      - {series: 'scrip_httpapi_requests_total{route="busy", class="2xx", instance="a"}', values: '0+9000x10'}
      - {series: 'scrip_httpapi_requests_total{route="busy", class="5xx", instance="a"}', values: '0+10x10'}
      - {series: 'scrip_httpapi_requests_total{route="failing", class="2xx", instance="a"}', values: '0+9x10'}
      - {series: 'scrip_httpapi_requests_total{route="failing", class="5xx", instance="a"}', values: '0+1x10'}
      - {series: 'scrip_httpapi_requests_total{route="once", class="5xx", instance="a"}', values: '0x4 1x5'}
    alert_rule_test:
      - alertname: ScripRequestsFailing
        eval_time: 8m
        exp_alerts:
          - exp_labels: {instance: a, route: failing, severity: page}
            exp_annotations:
              summary: Over 5% of a route's requests fail with a server error
              action: Check errors by key and list lag on the dashboard
              runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriprequestsfailing
