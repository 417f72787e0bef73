package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.EntryContentQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds the units and items that events name, in the open database. */
@Dependent
class EpcisGoodsQueries {
    record StoredUnit(List<ItemNumberRange> items, List<String> units) {}

    private final Session session;
    private final UnitRepository unitRepository;
    private final EntryContentQueries entryContentQueries;

    @Inject
    EpcisGoodsQueries(Session session, UnitRepository unitRepository, EntryContentQueries entryContentQueries) {
        this.session = session;
        this.unitRepository = unitRepository;
        this.entryContentQueries = entryContentQueries;
    }

    StoredUnit findUnit(String id) {
        return new StoredUnit(
                unitRepository.directlyInAny(List.of(id)).stream()
                        .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                        .toList(),
                Sql.of(
                                "SELECT COALESCE(l.sscc, u.id) FROM (?) u LEFT JOIN unit_label l ON l.unit_id = u.id",
                                WhereaboutsQueries.unitsInside(id))
                        .texts(session));
    }

    List<ItemNumberRange> itemsMovedBy(List<String> entries) {
        return entryContentQueries.itemsMovedBy(entries);
    }

    List<String> unitsMovedBy(List<String> entries) {
        return Sql.of(
                        "SELECT DISTINCT l.sscc FROM (?) e JOIN unit_label l ON l.unit_id = e.unit",
                        EntryContentQueries.unitsChangedBy(entries))
                .texts(session);
    }
}
