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
class WaitingScanTask implements ScheduledTask {
    private static final int SCANS_PER_RUN_MAX = 500;

    private final Databases databases;
    private final PartFactCollector partFactCollector;
    private final GateScanService gateScanService;
    private final RequestContextController requests;
    private final WaitingScanRepository waitingScanRepository;

    @Inject
    WaitingScanTask(
            Databases databases,
            PartFactCollector partFactCollector,
            GateScanService gateScanService,
            RequestContextController requests,
            WaitingScanRepository waitingScanRepository) {
        this.requests = requests;
        this.databases = databases;
        this.partFactCollector = partFactCollector;
        this.gateScanService = gateScanService;
        this.waitingScanRepository = waitingScanRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> {
            long checked = waitingScanRepository.lowestHeight();
            return checked < Long.MAX_VALUE && checked < partFactCollector.height() ? 0 : NEVER;
        };
    }

    @Override
    public void run(OrganisationId organisation) {
        long height = databases.inTransaction(organisation, partFactCollector::height);
        List<WaitingScanRepository.WaitingScan> scans = databases.inTransaction(
                organisation, () -> waitingScanRepository.checkedBelow(height, SCANS_PER_RUN_MAX));
        if (!scans.isEmpty()) {
            judge(organisation, scans);
            databases.inTransaction(organisation, () -> waitingScanRepository.markChecked(scans, height));
        }
    }

    private void judge(OrganisationId organisation, List<WaitingScanRepository.WaitingScan> scans) {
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
