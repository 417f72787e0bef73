package com.jitrace.app.goods.supplied;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The pairings of a brand's items, in the caller's transaction on its database. A party is the sender's at the customer. */
@Dependent
public class SupplyLinkRepository {
    public static final List<String> TABLES = List.of("supply_link");
    public static final QueryCache.Query<Boolean> ANY = new QueryCache.Query<>("supply_link");

    private final Session session;

    @Inject
    SupplyLinkRepository(Session session) {
        this.session = session;
    }

    /** Repeatable. */
    public void add(PartyId party, StandInItemMapping pairs) {
        Sql.of(
                        "INSERT INTO supply_link (stand_in_ref, party, ref, first_index, last_index, items, taken_back) VALUES (?, '') ON DUPLICATE KEY UPDATE ref = ref",
                        List.of(
                                pairs.standInRef(),
                                party,
                                pairs.ref(),
                                pairs.span().first(),
                                pairs.span().last(),
                                pairs.items().toString()))
                .execute(session);
    }

    /** The chain has the stand-ins, so warnings can name them. */
    public void markIssued(StandInItemMapping pairs) {
        Sql.of("UPDATE supply_link SET issued = TRUE WHERE stand_in_ref = ?", pairs.standInRef())
                .execute(session);
    }

    /** @param cameBack whether the goods had really left */
    public void storeTakenBack(StandInItemMapping pairs, boolean cameBack) {
        Sql.of(
                        "UPDATE supply_link SET taken_back = ?, came_back = ? WHERE stand_in_ref = ?",
                        pairs.takenBack().toByteArray(),
                        cameBack,
                        pairs.standInRef())
                .execute(session);
    }

    /** Empty if its supply was voided. */
    public Optional<ItemReference> standInOf(BatchRef ref, int index) {
        return where(standing(ref, new IndexSpan(index, index))).stream()
                .flatMap(pairs -> pairs.standInOf(index).stream())
                .findFirst();
    }

    /** Those of these items that are with a customer by a supply that stands, and perhaps their neighbours. */
    public BitSet supplied(BatchRef ref, IndexSpan items) {
        BitSet all = new BitSet();
        where(standing(ref, items)).forEach(pairs -> all.or(pairs.supplied()));
        return all;
    }

    /** The stand-ins of a new pairing whose originals this customer has sent back before. */
    public BitSet sentBackBefore(PartyId party, StandInItemMapping next) {
        BitSet returned = new BitSet();
        where(Sql.of("came_back AND party = ? AND ?", party, overlapping(next.ref(), next.span())))
                .forEach(pairs -> returned.or(pairs.originalsOf(pairs.takenBack())));
        return next.standInsOf(returned::get);
    }

    public List<PartyId> parties() {
        return Sql.of("SELECT DISTINCT party FROM supply_link ORDER BY party").ids(session, PartyId::new);
    }

    public List<StandInItemMapping> issuedTo(PartyId party, Collection<BatchRef> refs) {
        return where(Sql.of("issued AND party = ? AND ref IN (?)", party, refs));
    }

    /** Those whose stand-ins the chain has. */
    public List<StandInItemMapping> voided(PartyId party) {
        return where(Sql.of("issued AND voided_at > 0 AND party = ?", party));
    }

    /** Whether one of these parties has supplied the item, and that was voided. */
    public boolean isVoided(Collection<PartyId> parties, BatchRef ref, int index) {
        return where(Sql.of(
                        "voided_at > 0 AND party IN (?) AND ?", parties, overlapping(ref, new IndexSpan(index, index))))
                .stream()
                .anyMatch(pairs -> pairs.standInOf(index).isPresent());
    }

    /** In milliseconds since 1970; empty while the supply stands. */
    public Optional<Long> voidedAt(StandInItemMapping pairs) {
        return Sql.of("SELECT voided_at FROM supply_link WHERE stand_in_ref = ? AND voided_at > 0", pairs.standInRef())
                .first(session, row -> row.getLong("voided_at"));
    }

    private static Sql standing(BatchRef ref, IndexSpan items) {
        return Sql.of("voided_at = 0 AND ?", overlapping(ref, items));
    }

    private static Sql overlapping(BatchRef ref, IndexSpan items) {
        return Sql.of("ref = ? AND first_index <= ? AND last_index >= ?", ref, items.last(), items.first());
    }

    private List<StandInItemMapping> where(Sql condition) {
        return Sql.of("SELECT * FROM supply_link WHERE ?", condition).list(session, StandInPairingRepository::pairing);
    }
}
