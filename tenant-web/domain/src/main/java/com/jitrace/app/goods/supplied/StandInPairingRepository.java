package com.jitrace.app.goods.supplied;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Voids the pairings in a maker's open database, and finds those that stand. A party is the sender's at the customer. */
@Dependent
public class StandInPairingRepository {
    private final Session session;
    private final ReadModelQueries readModelQueries;

    @Inject
    StandInPairingRepository(Session session, ReadModelQueries readModelQueries) {
        this.session = session;
        this.readModelQueries = readModelQueries;
    }

    /** The batches of a product from which this party has supplied items, unless that was voided. */
    public List<BatchRef> standingBatches(PartyId party, ProductId productId) {
        return Sql.of("SELECT DISTINCT ref FROM supply_link WHERE party = ? AND voided_at = 0", party)
                .texts(session)
                .stream()
                .map(BatchRef::new)
                .filter(ref -> readModelQueries
                        .batch(ref)
                        .filter(batch -> batch.productId().equals(productId))
                        .isPresent())
                .toList();
    }

    public void voidAll(PartyId party, BatchRef ref, long now) {
        Sql.of("UPDATE supply_link SET voided_at = ? WHERE party = ? AND ref = ? AND voided_at = 0", now, party, ref)
                .execute(session);
    }

    /** The parties whose voided supplies of any of these items are still in their customers' records. */
    public List<PartyId> voidedSuppliers(BatchItems items) {
        return Sql.of("SELECT * FROM supply_link WHERE ref = ? AND voided_at > 0", items.batch())
                .list(
                        session,
                        row -> Map.entry(
                                new PartyId(row.getString("party")),
                                pairing(row).supplied()))
                .stream()
                .filter(link -> items.ranges().ranges().stream()
                        .anyMatch(range -> !link.getValue()
                                .get(range.first(), range.last() + 1)
                                .isEmpty()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Empty if it was voided. */
    public Optional<StandInItemMapping> standing(BatchRef standInRef) {
        return Sql.of("SELECT * FROM supply_link WHERE stand_in_ref = ? AND voided_at = 0", standInRef)
                .first(session, StandInPairingRepository::pairing);
    }

    /** Reads a row that has the columns of {@code supply_link}. */
    public static StandInItemMapping pairing(ResultSet row) throws SQLException {
        return new StandInItemMapping(
                new BatchRef(row.getString("ref")),
                IndexRanges.parse(row.getString("items")),
                new BatchRef(row.getString("stand_in_ref")),
                BitSet.valueOf(row.getBytes("taken_back")));
    }
}
