# Alert rules for Prometheus. The job that scrapes the ops addresses is called scrip.
# The table in docs/reference/metrics.md is made from this file.
groups:
  - name: scrip
    rules:
      - alert: ScripDown
        expr: up{job="scrip"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: The process ended, or the machine is not reached
          action: Read the last lines of the log ([code 70](running.md#the-process-ended-with-code-70))
      - alert: ScripNotReady
        expr: scrip_engine_state{state="ready"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: The node starts, drains, waits in recovery, has no leader, or catches up with it
          action: Ask `/readyz?verbose` of the ops address
      - alert: ScripChangesRefused
        expr: sum by (instance, outcome) (rate(scrip_engine_redemptions_total{outcome=~"disk_full|capacity|clock_jump|unavailable|internal_error|outcome_unknown"}[2m])) > 0 or sum by (instance, outcome) (label_replace(scrip_engine_refused_changes, "outcome", "$1", "error", "(.*)")) > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: Customers cannot redeem, for a reason of the server
          action: Read the page of the [error key](errors/) in `outcome`
      - alert: ScripSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(scrip_httpapi_request_seconds_bucket{route=~"redemptions.create|vouchers.redeem"}[5m]))) > 0.1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: One redemption in a hundred takes more than a tenth of a second
          action: See [which stage](#the-stages-of-a-redemption) takes it
      - alert: ScripOverloaded
        expr: sum by (instance) (rate(scrip_httpapi_errors_total{error="too_many_requests"}[5m])) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: Requests are refused because the processors do not keep up
          action: See [overload](running.md#many-clients)
      - alert: ScripDiskEnds
        expr: scrip_engine_disk_free_bytes < 2 * scrip_engine_disk_low_bytes or (predict_linear(scrip_engine_disk_free_bytes[1h], 6 * 3600) < scrip_engine_disk_low_bytes and scrip_engine_disk_free_bytes offset 30m)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: The disk fills; changes will get `disk_full`
          action: "[Free space](capacity.md#the-disk-is-almost-full)"
      - alert: ScripMemoryEnds
        expr: scrip_shard_logical_bytes / scrip_shard_budget_bytes > 0.9
        for: 10m
        labels: {severity: page}
        annotations:
          summary: Memory fills; new codes and redemptions will get `capacity`
          action: "[Raise the budget](capacity.md#memory)"
      - alert: ScripClockJumped
        expr: increase(scrip_engine_clock_refused_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: The clock jumped, and changes are refused
          action: "[Set the clock right](clock.md)"
      - alert: ScripDiskSlow
        expr: increase(scrip_raftstore_slow_writes_total[5m]) > 0
        labels: {severity: page}
        annotations:
          summary: The disk took more than five seconds for one write; after ten the process ends
          action: Look at the disk
      - alert: ScripNoLeader
        expr: max by (cluster, group) (scrip_raftstore_leaders) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: No node leads, so nothing can be changed
          action: "[Start the nodes that are down](runbooks.md#no-node-leads)"
      - alert: ScripQuorumInDanger
        expr: scrip_raftstore_spare_voters <= 0 and on (instance, group) scrip_raftstore_members{role="voter"} > 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: One more node that fails stops all changes
          action: "[Start the node that is missing, or replace it](runbooks.md#a-node-is-gone)"
      - alert: ScripNodeSilent
        expr: scrip_raftstore_member_silent_seconds > 30
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: The leader gets no answer of the node in `member`
          action: "[See whether its process runs](runbooks.md#a-node-is-gone), and whether the nodes reach each other"
      - alert: ScripReplicaLags
        expr: scrip_raftstore_replica_age_seconds > 30
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A node is far behind its leader, or cut off from it
          action: Look at its disk and processors, and at the network between the nodes
      - alert: ScripReplicasDiffer
        expr: scrip_engine_differing_replicas > 0
        labels: {severity: page}
        annotations:
          summary: A node holds something else than the others, and answers wrongly
          action: "[Find out which, and replace it](runbooks.md#replicas-differ)"
      - alert: ScripElectionStorm
        expr: max by (cluster, group) (increase(scrip_raftstore_elections_total[10m])) > 5
        labels: {severity: ticket}
        annotations:
          summary: Leaders change again and again; each time changes wait for a moment
          action: "[Look for a slow disk](runbooks.md#leaders-change-again-and-again), a machine without processor time, or a network that loses packets"
      - alert: ScripClocksApart
        expr: max by (cluster) (scrip_engine_clock_time_seconds - timestamp(scrip_engine_clock_time_seconds)) - min by (cluster) (scrip_engine_clock_time_seconds - timestamp(scrip_engine_clock_time_seconds)) > 2
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: The clocks of two nodes are more than two seconds apart
          action: "[Set the clocks right](clock.md)"
      - alert: ScripSnapshotRefused
        expr: increase(scrip_raftstore_images_refused_total[10m]) > 0 or increase(scrip_raftstore_image_failures_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: No snapshot can be written, and the log grows
          action: "[Free space](capacity.md#the-disk-is-almost-full)"
      - alert: ScripBackupOld
        expr: time() - scrip_engine_backup_time_seconds > 26 * 3600
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: There is no backup of the last day
          action: "[Make one](backup.md), or mend what makes them"
      - alert: ScripBackupBehind
        expr: scrip_engine_backup_behind_seconds > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: The backup that is kept all the time does not get what is new
          action: "[See why](runbooks.md#the-backup-is-old): the log says it"
      - alert: ScripBackupAtRisk
        expr: scrip_engine_backup_warnings > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: The backup that is kept all the time may not help when it is needed; `reason` says why
          action: "[See what to do](runbooks.md#the-backup-is-at-risk)"
      - alert: ScripBackupBegunAnew
        expr: scrip_engine_backup_from_time_seconds > 0
        labels: {severity: ticket}
        annotations:
          summary: The backup has a gap, or was begun anew in an empty place. Older moments may be only on the disk that was there before
          action: "[Keep that disk, and see what is left](runbooks.md#the-backup-was-begun-anew)"
      - alert: ScripBackupUnchecked
        expr: time() - (scrip_engine_backup_checked_time_seconds > 0) > 50 * 3600
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: Nobody has read the backup for two days, so that nobody knows whether it can be restored
          action: "[Verify it](runbooks.md#the-backup-is-at-risk)"
      - alert: ScripCertificateEnds
        expr: scrip_httpapi_certificate_end_time_seconds > 0 and scrip_httpapi_certificate_end_time_seconds - time() < 7 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The certificate of the API ends within a week
          action: Renew it; the server reads the [new files](running.md#tls) by itself
      - alert: ScripNodeCertificateEnds
        expr: scrip_raftstore_certificate_end_time_seconds > 0 and scrip_raftstore_certificate_end_time_seconds - time() < 14 * 86400
        labels: {severity: ticket}
        annotations:
          summary: The certificate by which other nodes know this one ends within two weeks
          action: "[Renew it](runbooks.md#a-certificate-ends)"
      - alert: ScripBudgetEnds
        expr: scrip_engine_campaign_limit_used_ratio > 0.9
        labels: {severity: ticket}
        annotations:
          summary: A campaign has less than a tenth of a limit left
          action: Tell whoever runs it; `campaign` has its id
      - alert: ScripKeyGuesses
        expr: sum by (instance, key) (rate(scrip_engine_key_unknown_codes_total[5m])) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: A program asks for many codes that do not exist
          action: "`scrip keys ls` says whose key it is; [end it](access-keys.md) if it leaked"
      - alert: ScripCredentialsTried
        expr: rate(scrip_engine_unauthorized_total[5m]) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: Many requests have wrong credentials
          action: The log names the app ids once a minute
      - alert: ScripJobRepeats
        expr: increase(scrip_jobs_retries_total[10m]) > 60
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: A job, such as an import, does not get on
          action: The log says what it waits for
