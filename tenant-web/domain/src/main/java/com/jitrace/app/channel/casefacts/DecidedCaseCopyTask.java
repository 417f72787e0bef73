package com.jitrace.app.channel.casefacts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Copies the items and checks of the decided cases that a migration has listed; SQL alone cannot find them. */
@ApplicationScoped
class DecidedCaseCopyTask implements ScheduledTask {
    /** After so many cases, other organisations have their turn. */
    private static final int CASES_PER_RUN_MAX = 100;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final AlertRepository alertRepository;
    private final DecidedCaseRepository decidedCaseRepository;
    private final CaseFactReader caseFactReader;

    @Inject
    DecidedCaseCopyTask(
            UnitOfWork unitOfWork,
            Databases databases,
            AlertRepository alertRepository,
            DecidedCaseRepository decidedCaseRepository,
            CaseFactReader caseFactReader) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.alertRepository = alertRepository;
        this.decidedCaseRepository = decidedCaseRepository;
        this.caseFactReader = caseFactReader;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> decidedCaseRepository.hasPending() ? look.now() : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        boolean found = true;
        for (int done = 0; found && done < CASES_PER_RUN_MAX; done++) {
            found = databases.inTransaction(organisation, this::copyNext);
        }
    }

    private boolean copyNext() {
        Optional<Alert> decided = decidedCaseRepository.lockPending().flatMap(alertRepository::find);
        decided.ifPresent(alert -> {
            long now = unitOfWork.now();
            decidedCaseRepository.insert(alert, caseFactReader.items(alert, now), caseFactReader.checks(alert, now));
        });
        return decided.isPresent();
    }
}
