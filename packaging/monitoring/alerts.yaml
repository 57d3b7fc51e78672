# Prometheus alert rules. They expect a job named scrip that scrapes the ops port of every node.
# The table in docs/reference/metrics.md is generated from this file.
groups:
  - name: scrip
    rules:
      - alert: ScripDown
        expr: up{job="scrip"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: Scrip is down or unreachable
          action: Check the process and the end of its log
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdown
      - alert: ScripNotReady
        expr: scrip_engine_state{state="ready"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: The node is not ready
          action: Get the reason from /readyz?verbose on the ops port
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnotready
      - alert: ScripChangesRefused
        expr: sum by (instance, outcome) (rate(scrip_engine_redemptions_total{outcome=~"disk_full|capacity|clock_jump|unavailable|internal_error|outcome_unknown"}[2m])) > 0 or sum by (instance, outcome) (label_replace(scrip_engine_refused_changes, "outcome", "$1", "error", "(.*)")) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: Writes are failing for a server-side reason
          action: Look up the outcome label in the runbook
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripchangesrefused
      - alert: ScripRequestsFailing
        expr: sum by (instance, route) (rate(scrip_httpapi_requests_total{class="5xx"}[5m])) / sum by (instance, route) (rate(scrip_httpapi_requests_total[5m])) > 0.05
        for: 6m # longer than the window, so that one failure or a failover does not page
        labels: {severity: page}
        annotations:
          summary: Over 5% of a route's requests fail with a server error
          action: Check errors by key and list lag on the dashboard
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriprequestsfailing
      - alert: ScripSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(scrip_httpapi_request_seconds_bucket{route=~"redemptions.create|vouchers.redeem"}[5m]))) > 0.1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: p99 redemption latency is above 100 ms
          action: Check latency by stage on the dashboard
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripslow
      - alert: ScripQuoteSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(scrip_httpapi_request_seconds_bucket{route=~"validations.create|vouchers.validate|client.validations|client.validate"}[5m]))) > 0.1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: p99 latency of quotes and cart pricing is above 100 ms
          action: Check for queued requests and slow syncs on the dashboard
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripquoteslow
      - alert: ScripOverloaded
        expr: sum by (instance) (rate(scrip_httpapi_errors_total{error="too_many_requests"}[5m])) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: Requests are being rejected with 429
          action: Find the source of the load, or add capacity
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripoverloaded
      - alert: ScripThroughputLimit
        expr: max by (instance, goroutine) (rate(scrip_serial_busy_seconds_total[5m])) > 0.8
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: A goroutine through which every write passes is over 80% busy
          action: Postpone bulk work or use faster cores; more nodes will not help
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripthroughputlimit
      - alert: ScripDiskEnds
        expr: scrip_engine_disk_free_bytes < 2 * scrip_engine_disk_low_bytes or (predict_linear(scrip_engine_disk_free_bytes[1h], 6 * 3600) < scrip_engine_disk_low_bytes and scrip_engine_disk_free_bytes offset 30m)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: Disk space is running out
          action: Free space or grow the disk
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdiskends
      - alert: ScripMemoryEnds
        expr: scrip_shard_permanent_bytes / scrip_shard_budget_bytes > 0.8 or scrip_shard_logical_bytes / scrip_shard_budget_bytes > 0.9
        labels: {severity: page}
        annotations:
          summary: The memory budget is nearly full
          action: Raise the memory budget
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripmemoryends
      - alert: ScripLimitNear
        expr: scrip_limit_used / scrip_limit_max >= 0.8
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A limit is at least 80% used
          action: Free room for the limit in the label
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriplimitnear
      - alert: ScripArchiveDamaged
        expr: scrip_engine_archive_damaged_segments > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: An archive segment is damaged and could not be repaired
          action: Start a node with an intact copy, or run scrip archive repair
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchivedamaged
      - alert: ScripArchiveUnreachable
        expr: scrip_history_remote_failing > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: Old archive segments cannot be read, copied or uploaded
          # The cause is no label of the alert, since a change of it would restart the five minutes.
          description: >-
            {{ with printf "scrip_history_remote_failure_info{instance=%q} > 0" $labels.instance | query }}Cause: {{ . | first | label "cause" }}{{ end }}
          action: Restore access to the archive location, the backup or a peer
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchiveunreachable
      - alert: ScripArchivingFails
        expr: increase(scrip_engine_seal_failures_total[5m]) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: Records cannot be archived, so memory is filling up
          action: Read the error in the server log, and check the disk
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scriparchivingfails
      - alert: ScripClockJumped
        expr: increase(scrip_engine_clock_refused_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: The node rejects writes because its clock jumped
          action: Correct the clock or confirm the time
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripclockjumped
      - alert: ScripDiskSlow
        expr: increase(scrip_raftstore_slow_writes_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: A disk write took over 5 seconds; the process exits at 10
          action: Transfer leadership and check the disk
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripdiskslow
      - alert: ScripNoLeader
        expr: max by (cluster, group) (scrip_raftstore_leaders) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The cluster has no leader and cannot accept writes
          action: Restart the missing voters or repair the network
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnoleader
      - alert: ScripQuorumInDanger
        expr: scrip_raftstore_spare_voters <= 0 and on (instance, group) scrip_raftstore_members{role="voter"} > 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: One more node failure will stop all writes
          action: Restart or replace the missing voter
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripquorumindanger
      - alert: ScripNodeSilent
        expr: scrip_raftstore_member_silent_seconds > 30
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: A member has not responded to the leader for 30 seconds
          action: Check its process and network
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnodesilent
      - alert: ScripReplicaLags
        expr: scrip_raftstore_replica_age_seconds > 30
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Replication lag is above 30 seconds
          action: Check the follower's disk, CPU and network
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripreplicalags
      - alert: ScripReplicasDiffer
        expr: scrip_engine_differing_replicas > 0
        labels: {severity: page}
        annotations:
          summary: A replica has diverged and may return wrong results
          action: Compare digests and replace the node
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripreplicasdiffer
      - alert: ScripElectionStorm
        expr: max by (cluster, group) (increase(scrip_raftstore_elections_total[10m])) > 5
        labels: {severity: ticket}
        annotations:
          summary: More than 5 leader elections in 10 minutes
          action: Check for slow disks, CPU starvation and packet loss
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripelectionstorm
      - alert: ScripClocksApart
        expr: max by (cluster) (scrip_engine_clock_time_seconds - timestamp(scrip_engine_clock_time_seconds)) - min by (cluster) (scrip_engine_clock_time_seconds - timestamp(scrip_engine_clock_time_seconds)) > 2
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: Clock skew between nodes is above 2 seconds
          action: Fix time synchronization
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripclocksapart
      - alert: ScripSnapshotRefused
        expr: increase(scrip_raftstore_images_refused_total[10m]) > 0 or increase(scrip_raftstore_image_failures_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: Snapshots are failing and the Raft log is growing
          action: Check the server log and free disk space
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsnapshotrefused
      - alert: ScripBackupOld
        expr: time() - scrip_engine_backup_time_seconds > 26 * 3600
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: The last backup is over 26 hours old
          action: Take a backup and check its schedule
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupold
      - alert: ScripBackupBehind
        expr: scrip_engine_backup_behind_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Continuous backup is over 5 minutes behind
          action: Check the log for errors from the destination
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupbehind
      - alert: ScripBackupAtRisk
        expr: scrip_engine_backup_warnings > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: Continuous backup may not be restorable
          action: Look up the reason label in the runbook
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupatrisk
      - alert: ScripBackupBegunAnew
        expr: scrip_engine_backup_from_time_seconds > 0
        labels: {severity: ticket}
        annotations:
          summary: Continuous backup has a gap or was restarted
          action: Keep the previous backup disk and check what can be restored
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupbegunanew
      - alert: ScripBackupUnchecked
        expr: time() - (scrip_engine_backup_checked_time_seconds > 0) > 50 * 3600
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: The backup has not been verified for 50 hours
          action: Run scrip backup verify
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbackupunchecked
      - alert: ScripCertificateEnds
        expr: scrip_httpapi_certificate_end_time_seconds > 0 and scrip_httpapi_certificate_end_time_seconds - time() < 7 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The API certificate expires within 7 days
          action: Replace the certificate files; no restart is needed
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripcertificateends
      - alert: ScripNodeCertificateEnds
        expr: scrip_raftstore_certificate_end_time_seconds > 0 and scrip_raftstore_certificate_end_time_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The node's cluster certificate expires within 14 days
          action: Renew it with scrip cluster certs
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripnodecertificateends
      - alert: ScripBudgetEnds
        expr: scrip_engine_campaign_limit_used_ratio > 0.9
        labels: {severity: ticket}
        annotations:
          summary: A campaign has used over 90% of a limit
          description: The campaign {{ $labels.name }} has used {{ $value | humanizePercentage }} of a limit
          action: Notify the campaign's owner
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripbudgetends
      - alert: ScripSoldBeyondLimit
        expr: time() - scrip_engine_campaign_over_limit_time_seconds < 3600
        labels: {severity: ticket}
        annotations:
          summary: A sale has exceeded a limit or balance within the last hour
          description: A sale exceeded a limit of {{ or $labels.name "a code without a campaign" }}
          action: Review the over-limit sales, and notify the campaign's owner
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsoldbeyondlimit
      - alert: ScripKeyGuesses
        expr: sum by (instance, key) (rate(scrip_engine_key_unknown_codes_total[5m])) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: An API key is requesting over 10 unknown codes per second
          action: Identify the key and revoke it if it has leaked
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripkeyguesses
      - alert: ScripCredentialsTried
        expr: rate(scrip_engine_unauthorized_total[5m]) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Over 10 requests per second fail authentication
          action: Find the app IDs in the log
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripcredentialstried
      - alert: ScripJobRepeats
        expr: increase(scrip_jobs_retries_total[10m]) > 60
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: A background job keeps retrying
          action: Check scrip jobs ls and the log
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripjobrepeats
      - alert: ScripSinkFailing
        expr: increase(scrip_engine_sinks_total{outcome="failed"}[5m]) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: A sink has been failing for 15 minutes
          action: Check its error on the Queues page
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinkfailing
      - alert: ScripSinkRejected
        expr: increase(scrip_engine_sinks_total{outcome="refused"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: A broker or database rejected an event or row
          action: Check the refused list of the sink
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinkrejected
      - alert: ScripSourceFailing
        expr: increase(scrip_engine_sources_total{outcome="failed"}[5m]) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: A source has been failing or paused for 15 minutes
          action: Check its error on the Queues page
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcefailing
      - alert: ScripSourceGap
        expr: increase(scrip_engine_sources_total{outcome="gap"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: A stream removed messages before Scrip read them
          action: Resend the commands and raise the retention limits
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcegap
      - alert: ScripSinkLagging
        expr: scrip_engine_sink_lag_seconds > 300
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: A sink is over 5 minutes behind
          action: Check its error on the Queues page, or enable pipelining
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsinklagging
      - alert: ScripSourceLagging
        expr: scrip_engine_source_lag_messages > 1000
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: Over 1,000 commands are waiting in queues
          action: Check the Queues page and the load on the leader
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripsourcelagging
      - alert: ScripWebhookLagging
        expr: scrip_engine_webhook_lag_seconds > 900
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A webhook is over 15 minutes behind
          action: Check its deliveries on the Webhooks page
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripwebhooklagging
      - alert: ScripWebhookUndelivered
        expr: increase(scrip_engine_webhooks_total{outcome=~"given_up|ended"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: A webhook was disabled or abandoned an event
          action: Fix the endpoint and read the missed events from the event log
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripwebhookundelivered
      - alert: ScripConsumerLagging
        expr: scrip_engine_consumer_lag_seconds > 60
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: Points, rewards, sold cards or automations are over a minute behind
          action: Search the leader's log for the consumer's error
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripconsumerlagging
      - alert: ScripConsumerAbandoned
        expr: increase(scrip_engine_consumer_abandoned_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: Points, a reward, a sold card or a message could not be issued or reversed
          action: Find the cause in the leader's log, and correct the customer's balance
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripconsumerabandoned
      - alert: ScripEmailLagging
        expr: scrip_engine_mail_lag_seconds > 600
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: An email has been queued for over 10 minutes
          action: Check the mail server and the email queue
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemaillagging
      - alert: ScripEmailFailing
        expr: increase(scrip_engine_mails_total{outcome="failed"}[65m]) > 0
        for: 2h
        labels: {severity: ticket}
        annotations:
          summary: Emails have been failing for about an hour or more
          action: Check the mail server error in the log
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemailfailing
      - alert: ScripEmailUndelivered
        expr: increase(scrip_engine_mails_total{outcome="given_up"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: An email could not be delivered
          action: Check the recipient and resend any gift card
          runbook_url: https://github.com/scrip-engine/scrip/blob/main/docs/operations/runbooks.md#scripemailundelivered
