package com.jitrace.app.supply.quality;

import com.jitrace.app.supply.part.PartDrawRepository;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Asks a manufacturer's open database what its recalls cover. */
@Dependent
class CustomerRecallQueries {
    private final Session session;
    private final ReadModelQueries readModelQueries;
    private final PartDrawRepository partDrawRepository;
    private final RecallQueries recallQueries;

    @Inject
    CustomerRecallQueries(
            Session session,
            ReadModelQueries readModelQueries,
            PartDrawRepository partDrawRepository,
            RecallQueries recallQueries) {
        this.session = session;
        this.readModelQueries = readModelQueries;
        this.partDrawRepository = partDrawRepository;
        this.recallQueries = recallQueries;
    }

    /** Its own recalls of this time that are in force; none if it has never taken another brand's goods. */
    List<RecallCoverage> publishedAt(long blockTime) {
        return partDrawRepository.hasStandIns()
                ? recallQueries.coverages(readModelQueries, flag -> flag.blockTime() == blockTime)
                : List.of();
    }
}
