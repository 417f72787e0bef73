package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreGap;
import com.jitrace.app.consumer.message.OwnersRecordsLost;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Minute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;

/** Writes a restore into an organisation's own database: review, security log, event, and what a newer chain had. */
@ApplicationScoped
class RecordingRestores {
    private final SecurityLog log;
    private final Events events;
    private final TakingInLostEntries lostEntries;
    private final RestoreRepository restoreRepository;

    @Inject
    RecordingRestores(
            SecurityLog log, Events events, TakingInLostEntries lostEntries, RestoreRepository restoreRepository) {
        this.log = log;
        this.events = events;
        this.lostEntries = lostEntries;
        this.restoreRepository = restoreRepository;
    }

    /** False if an interrupted start or another web node has written it. */
    boolean record(OrganisationId organisation, PendingRestore restore, Map<String, String> owners, RestoreGap gap) {
        if (restoreRepository.lockReview(restore.restoredAt())) {
            return false;
        }
        restoreRepository.insertReview(restore);
        log.recordOfInstallation(SecurityEvent.Kind.RESTORED, Minute.of(restore.backupAt()));
        events.publish(new InstallationRestored(restore.backupAt(), restore.restoredAt()));
        if (gap.losesEntries()) {
            events.publish(new OwnersRecordsLost(restore.restoredAt()));
        }
        lostEntries.takeIn(organisation, restore, owners, gap);
        return true;
    }
}
