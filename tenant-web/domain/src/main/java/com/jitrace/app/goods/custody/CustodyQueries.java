package com.jitrace.app.goods.custody;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsGroup;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.RunRepository;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class CustodyQueries {

    private final Session session;
    private final RunRepository runRepository;

    @Inject
    CustodyQueries(Session session, RunRepository runRepository) {
        this.session = session;
        this.runRepository = runRepository;
    }

    List<BatchItems> hulls(String party) {
        return runRepository.bounds(Sql.of(
                "r.addressee = '' AND r.custodian = ? OR r.addressee > '' AND (r.custodian = ? OR r.addressee = ?)",
                party,
                party,
                party));
    }

    long usualTransitMillis(String ref, ItemState state) {
        return Sql.of(
                        "SELECT MAX(usual_millis) FROM rm_holding WHERE ?",
                        ItemQueries.condition(GoodsGroup.of(ref, state)))
                .number(session);
    }
}
