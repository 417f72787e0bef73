package com.jitrace.app.supply.quality;

import com.jitrace.app.supply.part.Allotments;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.sync.readmodel.ReadModel;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Asks a manufacturer's open database what its recalls cover. */
@Dependent
class CustomerRecallQueries {
    private final Session session;
    private final ReadModel model;

    @Inject
    CustomerRecallQueries(Session session, ReadModel model) {
        this.session = session;
        this.model = model;
    }

    /** Its own recalls of this time that are in force; none if it has never taken another brand's goods. */
    List<RecallCoverage> publishedAt(long blockTime) {
        return Allotments.hasStandIns(session)
                ? RecallCoverage.read(model, session, flag -> flag.blockTime() == blockTime)
                : List.of();
    }
}
