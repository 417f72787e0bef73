package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.work.EpcisTaskDueTimeQueries;
import com.jitrace.app.insight.numbers.TableChangeQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Tells the background work when captures are due, and open pages when they have changed. */
@ApplicationScoped
class CaptureDueQueries implements EpcisTaskDueTimeQueries, TableChangeQueries {
    private final SigningPartyFinder signingPartyFinder;

    @Inject
    CaptureDueQueries(SigningPartyFinder signingPartyFinder) {
        this.signingPartyFinder = signingPartyFinder;
    }

    @Override
    public List<Sql> dueTimes() {
        return List.of(
                CaptureJobRepository.dueTime(),
                PendingEpcisEventRepository.dueTime(),
                EpcisAnchorRepository.dueTime(signingPartyFinder.areAllowed()));
    }

    @Override
    public Sql stamp() {
        return Sql.of(
                "CONCAT_WS('.', (SELECT MAX(finished_at) FROM epcis_capture WHERE state = 'ENDED'), (SELECT COUNT(*) FROM epcis_capture WHERE state IN ('NEW', 'PLANNED', 'STORED')))");
    }
}
