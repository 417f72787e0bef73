package com.jitrace.app.supply.quality;

import com.jitrace.app.supply.part.PartDrawRepository;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Asks a manufacturer's open database what its recalls cover. */
@Dependent
class CustomerRecallQueries {
    private final PartDrawRepository partDrawRepository;
    private final RecallQueries recallQueries;

    @Inject
    CustomerRecallQueries(PartDrawRepository partDrawRepository, RecallQueries recallQueries) {
        this.partDrawRepository = partDrawRepository;
        this.recallQueries = recallQueries;
    }

    /** Its own recalls of this time that are in force; none if it has never taken another brand's goods. */
    List<RecallCoverage> publishedAt(long blockTime) {
        return partDrawRepository.hasStandIns()
                ? recallQueries.coverages(flag -> flag.blockTime() == blockTime)
                : List.of();
    }
}
