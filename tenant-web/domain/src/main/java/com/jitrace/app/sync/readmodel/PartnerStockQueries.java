package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import org.hibernate.Session;

/** The released goods that partners hold or expect. */
@Dependent
public class PartnerStockQueries {
    private final Session session;

    @Inject
    PartnerStockQueries(Session session) {
        this.session = session;
    }

    /** The rows {@code custodian, items} of the released goods that are not on their way. */
    public static Sql inStock() {
        return Sql.of("SELECT custodian, items FROM rm_holding WHERE addressee = '' AND status = 'released'");
    }

    /** The rows {@code ref, product_id, custodian, addressee, place, items, since, due} of a brand's own goods that are expected by some time. */
    public static Sql expectedGoods() {
        return Sql.of(
                "SELECT ref, product_id, custodian, addressee, place, items, since, due FROM rm_holding WHERE due > 0 AND product_id <> ''");
    }

    /**
     * The rows {@code ref, first_index, last_index} of the items that are on their way to a party, each with {@code custodian, addressee, place, items,
     * since, due} of the goods that it belongs to.
     *
     * @param ref a batch, or "" for all
     */
    public static Sql runsExpectedBy(PartyId party, BatchRef ref) {
        return Sql.of("""
                SELECT r.ref, r.first_index, r.last_index, h.custodian, h.addressee, h.place, h.items, h.since, h.due FROM rm_holding h
                JOIN rm_run r ON r.ref = h.ref AND r.custodian = h.custodian AND r.addressee = h.addressee AND r.place = h.place AND r.status = h.status
                WHERE h.addressee = ? AND ? IN ('', h.ref)""", party, ref);
    }

    /** The number of items that are neither sold nor opened, by the party that has or expects them. */
    public Map<PartyId, Long> itemsByHolder() {
        return byHolder("items - opened", Sql.of("TRUE"));
    }

    /** The same for some parties. */
    public Map<PartyId, Long> itemsHeldBy(Collection<PartyId> parties) {
        return byHolder("items - opened", isHeldBy(parties));
    }

    /** The opened items that are still with these parties on record. */
    public Map<PartyId, Long> openedHeldBy(Collection<PartyId> parties) {
        return byHolder("opened", isHeldBy(parties));
    }

    private static Sql isHeldBy(Collection<PartyId> parties) {
        return Sql.of("addressee IN (?) OR addressee = '' AND custodian IN (?)", parties, parties);
    }

    private Map<PartyId, Long> byHolder(String items, Sql condition) {
        return Sql.of(
                        "SELECT IF(addressee = '', custodian, addressee), SUM(" + items
                                + ") FROM rm_holding WHERE status = 'released' AND (?) GROUP BY 1",
                        condition)
                .sumsBy(session, PartyId::new);
    }
}
