package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds sales that are older than their item's last return, as in the export of a till that repeats earlier days. */
@ApplicationScoped
class LaterReturnQueries {

    private record Return(String ref, int firstIndex, int lastIndex, long capturedAt) {}

    private final Databases databases;
    private final Session session;

    @Inject
    LaterReturnQueries(Databases databases, Session session) {
        this.databases = databases;
        this.session = session;
    }

    void refuseOlderSales(OrganisationId self, StepRound round) {
        Set<PlannedStep> timed = round.accepted().stream()
                .filter(one -> one.step.act() == Act.SELL && one.step.at().isPresent())
                .collect(Collectors.toSet());
        if (timed.isEmpty()) {
            return;
        }
        Sql query = Sql.of(
                "SELECT ref, first_index, last_index, captured_at FROM rm_event WHERE ref IN (?) AND act = 'return' AND captured_at > ?",
                timed.stream()
                        .flatMap(one -> one.items().stream())
                        .map(BatchItems::batch)
                        .collect(Collectors.toSet()),
                timed.stream().mapToLong(one -> one.at).min().orElseThrow());
        for (Return back : databases.readOnly(self, () -> query.list(session, Return.class))) {
            round.forEachWith(NamedGoods.items(back.ref(), back.firstIndex(), back.lastIndex()), (one, items) -> {
                if (timed.contains(one) && one.at < back.capturedAt()) {
                    one.refuse(BlockedGoods.of(BlockReason.RETURNED_LATER, items, "")
                            .refusal());
                }
            });
        }
    }
}
