# Alert rules for Prometheus; docs/operate/monitoring.md has its settings. They expect a job called
# jitrace that scrapes the address JITRACE_MONITORING of each web node every 15 seconds, and a
# backup every 6 hours.
groups:
  - name: jitrace
    interval: 15s
    rules:
      # An upgrade closes the port for more than a minute.
      - alert: JiTraceDown
        expr: up{job="jitrace"} == 0 or absent(up{job="jitrace"})
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: JiTrace does not answer. Run bin/jitrace status.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracedown'
      # The first half needs no new start; the second notices one between two scrapes.
      - alert: JiTraceRestartsRepeatedly
        expr: resets(up{job="jitrace"}[15m]) > 1
          or changes(process_start_time_seconds{job="jitrace"}[15m]) > 1
        labels:
          severity: critical
        annotations:
          summary: JiTrace has ended twice within 15 minutes. See log/micro.log.1.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracerestartsrepeatedly'
      - alert: JiTraceStartIsSlow
        expr: jitrace_starting == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The start has not finished after five minutes. See log/micro.log.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracestartisslow'
      - alert: JiTraceNotReady
        expr: jitrace_ready == 0 unless jitrace_starting == 1
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: Requests cannot be served. Run bin/jitrace doctor.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracenotready'
      - alert: JiTraceDatabaseDown
        expr: jitrace_database_up == 0
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: Database server {{ $labels.server }} does not answer.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracedatabasedown'
      - alert: JiTraceChainStandsStill
        expr: (jitrace_chain_standstill == 1
          or (jitrace_chain_waiting_batches > 0 and jitrace_chain_block_age_seconds > 30))
          unless jitrace_starting == 1
        for: 45s
        labels:
          severity: critical
        annotations:
          summary: No block becomes final. See the page Network.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracechainstandsstill'
      # The metric has waited 80 seconds already. All web nodes together raise one alert.
      - alert: JiTraceValidatorMissing
        expr: min by (job) (jitrace_chain_missing_validators) > 0
        labels:
          severity: critical
        annotations:
          summary: Validators do not sign ({{ $value }}). The page Network names them.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracevalidatormissing'
      - alert: JiTraceLeaderShunned
        expr: jitrace_chain_shunned_leaders > 0
        labels:
          severity: warning
        annotations:
          summary: The validators have put out their leader. The page Network says who and why.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitraceleadershunned'
      - alert: JiTraceRecordsWait
        expr: jitrace_outbox_lag_seconds > 60
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Accepted records do not become final.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracerecordswait'
      - alert: JiTraceBackgroundWorkWaits
        expr: jitrace_work_lag_seconds{kind!="jobs"} > 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Background work waits for a thread.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracebackgroundworkwaits'
      - alert: JiTraceDatabaseFails
        expr: jitrace_projection_failing > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The database of an organisation fails. The log names it.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracedatabasefails'
      # The last value stays, because a full disk may end the server.
      - alert: JiTraceDiskNearlyFull
        expr: last_over_time(jitrace_disk_free_bytes[15m]) < 2e9
        labels:
          severity: critical
        annotations:
          summary: Less than 2 GB are free for the data folder.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracedisknearlyfull'
      - alert: JiTraceDiskFillsUp
        expr: predict_linear(jitrace_disk_free_bytes[6h], 3 * 86400) < 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: At this pace the disk is full within three days.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracediskfillsup'
      - alert: JiTraceBackupIsOld
        expr: min(jitrace_backup_age_seconds) > 13 * 3600 or absent(jitrace_backup_age_seconds)
        for: 30m
        labels:
          severity: critical
        annotations:
          summary: There is no backup of the last 13 hours.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracebackupisold'
      # The first retry, after 30 seconds, may still succeed.
      - alert: JiTraceBackupFails
        expr: jitrace_backup_failing == 1
        for: 45s
        labels:
          severity: warning
        annotations:
          summary: The scheduled backup fails. The home page of operators says why.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracebackupfails'
      - alert: JiTraceMailWaits
        expr: jitrace_mail_lag_seconds > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A letter has waited for an hour. The home page of operators says why.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracemailwaits'
      - alert: JiTraceMailDropped
        expr: jitrace_mail_dropped > 0
        labels:
          severity: warning
        annotations:
          summary: A letter was given up in the last 24 hours. The home page of operators says why.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracemaildropped'
      - alert: JiTraceServerErrors
        expr: sum(rate(jitrace_http_request_duration_seconds_count{status="5xx"}[5m]))
          / sum(rate(jitrace_http_request_duration_seconds_count[5m])) > 0.02
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More than one request in fifty fails.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitraceservererrors'
      - alert: JiTraceVerdictsAreSlow
        expr: histogram_quantile(0.95, sum by (le)
          (rate(jitrace_http_request_duration_seconds_bucket{area="verdict"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: One consumer in twenty waits more than a second.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitraceverdictsareslow'
      - alert: JiTraceJobsWait
        expr: jitrace_jobs_waiting > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Jobs have been waiting for an hour.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracejobswait'
      - alert: JiTracePackFails
        expr: increase(jitrace_pack_faults_total[15m]) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The pack {{ $labels.pack }} fails.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracepackfails'
      - alert: JiTraceLicencesEnd
        expr: jitrace_licences_ending > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The last licence of a brand ends within 30 days.
          runbook_url: '{{ or $externalLabels.jitrace_manual "/opt/jitrace" }}/docs/operate/monitoring.md#jitracelicencesend'
