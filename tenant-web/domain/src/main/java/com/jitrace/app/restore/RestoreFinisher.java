package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.consumer.availability.RestoreGapRepository;
import com.jitrace.app.consumer.message.OwnersRecordsLostEvent;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.leaving.OrganisationClosureService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.text.MinuteFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Does what a restore left to the first start, before any request is served. After a crash the next start repeats it. */
@ApplicationScoped
public class RestoreFinisher {
    private static final Logger LOG = Logger.getLogger(RestoreFinisher.class.getName());
    private final Databases databases;
    private final AccountService accountService;
    private final RestoreNumberSkipper restoreNumberSkipper;
    private final Clock clock;
    private final LaterBlockReplayer laterBlockReplayer;
    private final RestoreGapRepository restoreGapRepository;
    private final RestoredSessionAndLinkRevoker restoredSessionAndLinkRevoker;
    private final SuspendedAccessRepository suspendedAccessRepository;
    private final RestoreRepository restoreRepository;
    private final OrganisationRepository organisationRepository;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final LostEntryRecorder lostEntryRecorder;

    @Inject
    RestoreFinisher(
            Databases databases,
            AccountService accountService,
            RestoreNumberSkipper restoreNumberSkipper,
            Clock clock,
            LaterBlockReplayer laterBlockReplayer,
            RestoreGapRepository restoreGapRepository,
            RestoredSessionAndLinkRevoker restoredSessionAndLinkRevoker,
            SuspendedAccessRepository suspendedAccessRepository,
            RestoreRepository restoreRepository,
            OrganisationRepository organisationRepository,
            SecurityLog log,
            EventPublisher eventPublisher,
            LostEntryRecorder lostEntryRecorder) {
        this.organisationRepository = organisationRepository;
        this.laterBlockReplayer = laterBlockReplayer;
        this.databases = databases;
        this.accountService = accountService;
        this.restoreNumberSkipper = restoreNumberSkipper;
        this.clock = clock;
        this.restoreGapRepository = restoreGapRepository;
        this.restoredSessionAndLinkRevoker = restoredSessionAndLinkRevoker;
        this.suspendedAccessRepository = suspendedAccessRepository;
        this.restoreRepository = restoreRepository;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.lostEntryRecorder = lostEntryRecorder;
    }

    /** Throws {@link StartRefusedException} if an organisation's database fails, because its revoked access would work again. */
    public void finish() {
        finish(databases.readOnlyControl(organisationRepository::ids));
    }

    void finish(List<OrganisationId> organisations) {
        databases.inControlTransaction(restoreRepository::findPending).ifPresent(restore -> {
            restore.adopted().ifPresent(laterBlockReplayer::awaitChain);
            forEach(organisations, organisation -> {
                restoreNumberSkipper.skip(organisation, restore);
                restore.adopted().ifPresent(blocks -> laterBlockReplayer.project(organisation));
            });
            RestoreDataGap gap = new RestoreDataGap(
                    restore.backupAt(),
                    restore.restoredAt(),
                    restore.losesEntries(),
                    restore.adopted().map(laterBlockReplayer::recover).orElse(Set.of()));
            forEach(organisations, organisation -> {
                inControlDatabase(restore, organisation);
                inOwnDatabase(restore, organisation, gap);
            });
            databases.inControlTransaction(() -> {
                if (restore.mayLoseChanges()) {
                    restoreGapRepository.store(gap);
                }
                restoreRepository.finishPending(restore);
                return true;
            });
        });
    }

    private static void forEach(List<OrganisationId> organisations, Consumer<OrganisationId> step) {
        for (int i = 0; i < organisations.size(); i++) {
            LOG.info("finishing the restore: organisation " + (i + 1) + " of " + organisations.size());
            runOrRefuse(step, organisations.get(i));
        }
    }

    private static void runOrRefuse(Consumer<OrganisationId> step, OrganisationId organisation) {
        try {
            step.accept(organisation);
        } catch (RuntimeException e) {
            LOG.log(Level.SEVERE, "the restore could not be finished", e);
            throw new StartRefusedException("The restore cannot be finished for organisation " + organisation
                    + ", and log/micro.log says why: start again when all database servers work");
        }
    }

    private void inControlDatabase(PendingRestore restore, OrganisationId organisation) {
        List<String> administrators = accountService.administrators(organisation);
        long now = clock.millis();
        databases.inControlTransaction(() -> {
            if (restoreRepository.lockPending()) {
                restoredSessionAndLinkRevoker.inControlDatabase(organisation, now);
                suspended(restore)
                        .filter(SuspendedAccessKind::isInControlDatabase)
                        .forEach(kind -> suspendedAccessRepository.suspend(kind, organisation, administrators, now));
                // an announced end cannot be undone, and may have been withdrawn after the backup
                organisationRepository.postponeEnd(organisation, now + OrganisationClosureService.NOTICE.toMillis());
            }
            return true;
        });
    }

    private void inOwnDatabase(PendingRestore restore, OrganisationId organisation, RestoreDataGap gap) {
        Map<PartyId, String> owners =
                databases.readOnlyControl(() -> organisationRepository.organisationsByParty(organisation));
        long now = clock.millis();
        databases.inTransaction(organisation, () -> {
            if (record(organisation, restore, owners, gap)) {
                restoredSessionAndLinkRevoker.inOwnDatabase(now);

                suspended(restore)
                        .filter(kind -> !kind.isInControlDatabase())
                        .forEach(kind -> suspendedAccessRepository.suspend(kind, organisation, List.of(), now));
            }
            return true;
        });
    }

    private static Stream<SuspendedAccessKind> suspended(PendingRestore restore) {
        return restore.suspends() ? Stream.of(SuspendedAccessKind.values()) : Stream.empty();
    }

    /** Writes the restore into the organisation's own database. Returns false if an interrupted start or another web node has written it. */
    private boolean record(
            OrganisationId organisation, PendingRestore restore, Map<PartyId, String> owners, RestoreDataGap gap) {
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
