package com.jitrace.app.goods.lot;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.RunRepository;

/** What this package reads from the tables of others. */
final class LotQueries {

    private LotQueries() {}

    /** How many items of a row of runs count. */
    static Sql itemsOfRow(boolean withSold) {
        return withSold
                ? Sql.of("last_index - first_index + 1")
                : Sql.of("IF(status = 'released', ?, NULL)", RunRepository.UNMARKED_ITEMS);
    }

    static Sql items(boolean withSold) {
        return Sql.of("(SELECT SUM(?) FROM rm_run r WHERE r.lot = l.id)", itemsOfRow(withSold));
    }
}
