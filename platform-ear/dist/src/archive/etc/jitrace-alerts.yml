# Sample alert rules for Prometheus. They expect a job called jitrace that scrapes the address
# JITRACE_MONITORING of each web node, and a backup every 6 hours.
groups:
  - name: jitrace
    rules:
      - alert: JiTraceDown
        expr: up{job="jitrace"} == 0 or absent(up{job="jitrace"})
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: JiTrace does not answer. Run bin/jitrace status.
      - alert: JiTraceNotReady
        expr: jitrace_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Requests cannot be served. /health/ready says why.
      - alert: JiTraceChainStandsStill
        expr: jitrace_chain_standstill == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No block can become final. See the page Network.
      - alert: JiTraceLeaderShunned
        expr: jitrace_chain_shunned_leaders > 0
        labels:
          severity: warning
        annotations:
          summary: The validators have put out their leader. The page Network says who and why.
      - alert: JiTraceRecordsWait
        expr: jitrace_outbox_lag_seconds > 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Accepted records do not become final.
      - alert: JiTraceBackgroundWorkWaits
        expr: jitrace_work_lag_seconds{kind!="jobs"} > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Background work waits for a thread.
      - alert: JiTraceDatabaseFails
        expr: jitrace_projection_failing > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The database of an organisation fails. The log names it.
      - alert: JiTraceDiskNearlyFull
        expr: jitrace_disk_free_bytes < 2e9
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Less than 2 GB are free for the data folder.
      - alert: JiTraceDiskFillsUp
        expr: predict_linear(jitrace_disk_free_bytes[6h], 3 * 86400) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: At this pace the disk is full within three days.
      - alert: JiTraceBackupIsOld
        expr: min(jitrace_backup_age_seconds) > 13 * 3600 or absent(jitrace_backup_age_seconds)
        for: 30m
        labels:
          severity: critical
        annotations:
          summary: There is no backup of the last 13 hours.
      - alert: JiTraceBackupFails
        expr: jitrace_backup_failing == 1
        for: 20m
        labels:
          severity: warning
        annotations:
          summary: The scheduled backup fails. The home page of operators says why.
      - alert: JiTraceMailWaits
        expr: jitrace_mail_lag_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A letter has waited for an hour. The home page of operators says why.
      - alert: JiTraceServerErrors
        expr: sum(rate(jitrace_http_request_duration_seconds_count{status="5xx"}[5m]))
          / sum(rate(jitrace_http_request_duration_seconds_count[5m])) > 0.02
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More than one request in fifty fails.
      - alert: JiTraceVerdictsAreSlow
        expr: histogram_quantile(0.95, sum by (le)
          (rate(jitrace_http_request_duration_seconds_bucket{area="verdict"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: One consumer in twenty waits more than a second.
      - alert: JiTraceJobsWait
        expr: jitrace_jobs_waiting > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Jobs have been waiting for an hour.
      - alert: JiTracePackFails
        expr: increase(jitrace_pack_faults_total[15m]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The pack {{ $labels.pack }} fails.
      - alert: JiTraceLicencesEnd
        expr: jitrace_licences_ending > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The last licence of a brand ends within 30 days.
