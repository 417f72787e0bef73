package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxMessage;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.Session;

/** Says which supplier makes the parts of a batch, in the manufacturer's database and the caller's transaction. */
@Dependent
public class PartMakerQueries {

    private final Session session;

    @Inject
    PartMakerQueries(Session session) {
        this.session = session;
    }

    /** The condition that a supplier has drawn the batch in this column. */
    public static String isDrawn(String refColumn) {
        return "EXISTS (SELECT 1 FROM part_draw drawn WHERE drawn.ref = " + refColumn + ")";
    }

    /** The party of the supplier for which the batch was drawn. */
    public Optional<PartyId> drawerOf(BatchRef ref) {
        return Sql.of(
                        "SELECT a.party_id FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = ?",
                        ref)
                .texts(session)
                .stream()
                .map(PartyId::new)
                .findFirst();
    }

    /** Whether some supplier delivers one of these part numbers under its own marks. */
    public boolean anyHasMarks(Collection<ProductId> products) {
        return !products.isEmpty()
                && Sql.of(
                                        "SELECT COUNT(*) FROM part_allotment WHERE marks AND granted > 0 AND product_id IN (?)",
                                        products)
                                .number(session)
                        > 0;
    }

    /** A maker's records with these serial numbers or, if they have none, lots; without those that the chain refused. */
    public List<StoredPartRecord> records(
            PartyId maker, ProductId product, Collection<String> serials, Collection<String> lots) {
        return session.createQuery("""
                        from StoredPartRecord r where r.authorParty = :maker and r.productId = :product
                          and (r.serial in :serials or r.serial = '' and r.lot in :lots)
                          and not exists (select o.id from OutboxMessage o where o.id = r.outboxId and o.state = :refused)""", StoredPartRecord.class)
                .setParameter("maker", Sql.ascii(maker))
                .setParameter("product", Sql.ascii(product))
                .setParameterList("serials", serials)
                .setParameterList("lots", lots)
                .setParameter("refused", OutboxMessage.State.REFUSED)
                .setReadOnly(true)
                .list();
    }

    /** Those of these lots of which the maker has a record here. Capitals do not matter in the answer. */
    public Set<String> recordedLots(PartyId maker, ProductId product, Collection<String> lots) {
        Set<String> found = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        found.addAll(Sql.of(
                        "SELECT DISTINCT lot FROM part_record r WHERE author_party = ? AND product_id = ? AND lot IN (?)"
                                + " AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')",
                        maker,
                        product,
                        lots)
                .texts(session));
        return found;
    }

    /** A maker's records of one lot, or for "" those without a lot. */
    public List<StoredPartRecord> recordsOfLot(PartyId maker, ProductId product, String lot) {
        return session.createQuery(
                        "from StoredPartRecord r where r.authorParty = :maker and r.productId = :product and r.lot = :lot",
                        StoredPartRecord.class)
                .setParameter("maker", Sql.ascii(maker))
                .setParameter("product", Sql.ascii(product))
                .setParameter("lot", lot)
                .setReadOnly(true)
                .list();
    }

    /** All records of a batch, in the order of its items. */
    public List<StoredPartRecord> records(BatchRef ref) {
        return session.createQuery(
                        "from StoredPartRecord r where r.ref = :ref order by r.firstIndex", StoredPartRecord.class)
                .setParameter("ref", Sql.ascii(ref))
                .list();
    }
}
