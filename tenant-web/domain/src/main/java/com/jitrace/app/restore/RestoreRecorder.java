package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.consumer.message.OwnersRecordsLostEvent;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.MinuteFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;

/** Writes a restore into an organisation's own database: review, security log, event, and what a newer chain had. */
@ApplicationScoped
class RestoreRecorder {
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final LostEntryRecorder lostEntryRecorder;
    private final RestoreRepository restoreRepository;

    @Inject
    RestoreRecorder(
            SecurityLog log,
            EventPublisher eventPublisher,
            LostEntryRecorder lostEntryRecorder,
            RestoreRepository restoreRepository) {
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.lostEntryRecorder = lostEntryRecorder;
        this.restoreRepository = restoreRepository;
    }

    /** False if an interrupted start or another web node has written it. */
    boolean record(
            OrganisationId organisation, PendingRestore restore, Map<String, String> owners, RestoreDataGap gap) {
        if (restoreRepository.lockReview(restore.restoredAt())) {
            return false;
        }
        restoreRepository.insertReview(restore);
        log.recordOfInstallation(SecurityEvent.Kind.RESTORED, MinuteFormat.of(restore.backupAt()));
        eventPublisher.publish(new InstallationRestoredEvent(restore.backupAt(), restore.restoredAt()));
        if (gap.losesEntries()) {
            eventPublisher.publish(new OwnersRecordsLostEvent(restore.restoredAt()));
        }
        lostEntryRecorder.takeIn(organisation, restore, owners, gap);
        return true;
    }
}
