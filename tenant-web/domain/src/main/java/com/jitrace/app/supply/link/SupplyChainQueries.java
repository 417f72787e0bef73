package com.jitrace.app.supply.link;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class SupplyChainQueries {

    private final Session session;
    private final UndoingSupplies undoingSupplies;

    @Inject
    SupplyChainQueries(Session session, UndoingSupplies undoingSupplies) {
        this.session = session;
        this.undoingSupplies = undoingSupplies;
    }

    Pieces stillSold(Pieces items) {
        return undoingSupplies.inState(items, state -> state.status().equals(ItemState.SOLD));
    }

    void clear() {
        session.clear();
    }
}
