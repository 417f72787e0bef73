package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.util.List;

/** Looks for the records of waiting parts after new blocks, and has the gate judge those whose records have come. */
@ApplicationScoped
class PartsAwaitingRecordsTask implements ScheduledTask {
    private static final int SCANS_PER_RUN_MAX = 500;

    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final GateScanService gateScanService;
    private final RequestContextController requests;
    private final WaitingGateScanRepository waitingGateScanRepository;

    @Inject
    PartsAwaitingRecordsTask(
            Databases databases,
            PartFactCollector partFactCollector,
            GateScanService gateScanService,
            RequestContextController requests,
            WaitingGateScanRepository waitingGateScanRepository) {
        this.requests = requests;
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.gateScanService = gateScanService;
        this.waitingGateScanRepository = waitingGateScanRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> {
            long checked = waitingGateScanRepository.lowestHeight();
            return checked < Long.MAX_VALUE && checked < partFactCollector.height() ? 0 : NEVER;
        };
    }

    @Override
    public void run(OrganisationId organisation) {
        long height = databases.inTransaction(organisation, partFactCollector::height);
        List<WaitingGateScanRepository.WaitingScan> scans = databases.inTransaction(
                organisation, () -> waitingGateScanRepository.checkedBelow(height, SCANS_PER_RUN_MAX));
        if (!scans.isEmpty()) {
            judge(organisation, scans);
            databases.inTransaction(organisation, () -> waitingGateScanRepository.markChecked(scans, height));
        }
    }

    private void judge(OrganisationId organisation, List<WaitingGateScanRepository.WaitingScan> scans) {
        boolean opened = requests.activate();
        try {
            gateScanService.judgeAgain(organisation, scans);
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }
}
