package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.Units;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads how current an item's record is: its block, the statements that are still pending, and whether the network stands still. */
@ApplicationScoped
class FreshnessReader {
    private static final int WAITING_ROWS_MAX = 50;

    private final Outbox outbox;
    private final ChainAvailability chainAvailability;

    @Inject
    FreshnessReader(Outbox outbox, ChainAvailability chainAvailability) {
        this.outbox = outbox;
        this.chainAvailability = chainAvailability;
    }

    Verdict.Record of(Session session, IssuedItem item, ItemState state, Cursor cursor, long now) {
        return new Verdict.Record(
                cursor.height(),
                cursor.blockTime(),
                now,
                waiting(session, item, state),
                chainAvailability.standstill().isPresent());
    }

    private List<String> waiting(Session session, IssuedItem item, ItemState state) {
        PendingStatements waiting = new PendingStatements(
                item.ref(),
                item.index(),
                item.productId(),
                state.lot(),
                new Units(session)
                        .around(state.unit()).stream().map(PackedUnit::id).collect(Collectors.toSet()));
        return outbox.onTheirWay(session, WAITING_ROWS_MAX).stream()
                .flatMap(statements -> waiting.among(statements).stream())
                .distinct()
                .toList();
    }
}
