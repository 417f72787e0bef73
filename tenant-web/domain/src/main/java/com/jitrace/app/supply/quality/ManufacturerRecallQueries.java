package com.jitrace.app.supply.quality;

import com.jitrace.app.supply.part.SupplierCodeBatchRepository;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Asks a manufacturer's open database what its recalls cover. */
@Dependent
class ManufacturerRecallQueries {
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;
    private final RecallQueries recallQueries;

    @Inject
    ManufacturerRecallQueries(SupplierCodeBatchRepository supplierCodeBatchRepository, RecallQueries recallQueries) {
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
        this.recallQueries = recallQueries;
    }

    /** Its own recalls of this time that are in force; none if it has never taken another brand's goods. */
    List<RecallCoverage> publishedAt(long blockTime) {
        return supplierCodeBatchRepository.hasStandIns()
                ? recallQueries.coverages(flag -> flag.blockTime() == blockTime)
                : List.of();
    }
}
