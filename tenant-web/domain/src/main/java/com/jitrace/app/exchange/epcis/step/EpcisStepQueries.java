package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class EpcisStepQueries {
    record StoredUnit(List<Pieces.Stretch> items, List<String> units) {}

    private final Session session;
    private final SiteRepository siteRepository;
    private final UnitRepository unitRepository;

    @Inject
    EpcisStepQueries(Session session, SiteRepository siteRepository, UnitRepository unitRepository) {
        this.session = session;
        this.siteRepository = siteRepository;
        this.unitRepository = unitRepository;
    }

    StoredUnit findUnit(String id) {
        return new StoredUnit(
                unitRepository.directlyInAny(List.of(id)).stream()
                        .map(row -> new Pieces.Stretch(row.ref(), row.run().span()))
                        .toList(),
                Sql.of(
                                "SELECT COALESCE(l.sscc, u.id) FROM rm_unit u LEFT JOIN unit_label l ON l.unit_id = u.id WHERE u.inside = ?",
                                id)
                        .texts(session));
    }

    static Stream<String> searchableLabels(List<String> epcs) {
        return epcs.stream().map(DocumentGoods::label).map(Sql::ascii);
    }

    List<Selection.Range> itemsMovedBy(List<String> entries) {
        return Sql.of("SELECT ref, first_index, last_index FROM rm_event WHERE entry IN (?)", entries)
                .list(
                        session,
                        row -> new Selection.Range(
                                row.getString("ref"), row.getInt("first_index"), row.getInt("last_index")));
    }

    List<String> unitsMovedBy(List<String> entries) {
        return Sql.of(
                        "SELECT l.sscc FROM rm_unit_event e JOIN unit_label l ON l.unit_id = e.unit WHERE e.entry IN (?) UNION SELECT l.sscc FROM rm_event e JOIN unit_label l ON l.unit_id = e.prior_unit WHERE e.entry IN (?)",
                        entries,
                        entries)
                .texts(session);
    }

    List<Site> ownSitesWithGln() {
        return siteRepository.where(Sql.of("closed = 0 AND copied = 0 AND gln <> ''"), Integer.MAX_VALUE);
    }

    List<Site> partnerSitesWithGln(Party party) {
        Sql forAnyBrand = Sql.of("any_brand AND closed = 0 AND gln <> '' AND party = ?", party.id());
        return siteRepository.where(forAnyBrand, Integer.MAX_VALUE);
    }
}
