package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads sales from a brand's read model, in the caller's transaction. */
@Dependent
public class SaleQueries {
    private static final int PAGE_ROWS = 2_000;

    /**
     * @param seller the author, or the partner for which the brand recorded it
     * @param soldAt milliseconds since 1970
     * @param opening the commitment to its city and day, or ""
     */
    public record Sale(
            long leafIndex,
            int part,
            PartyId author,
            PartyId seller,
            int firstIndex,
            int lastIndex,
            long soldAt,
            String region,
            String opening) {}

    private final Session session;

    @Inject
    SaleQueries(Session session) {
        this.session = session;
    }

    /** The sales of these authors among the items {@code first} to {@code last} of a batch, the newest first. They are read as they are needed. */
    public Stream<Sale> of(Collection<PartyId> authors, BatchRef ref, int first, int last) {
        Sql wanted = Sql.of(
                "e.ref = ? AND e.act = 'sell' AND e.first_index <= ? AND e.last_index >= ? AND e.author IN (?)",
                ref,
                last,
                first,
                authors);
        return Stream.iterate(
                        page(wanted),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE_ROWS ? List.of() : page(before(wanted, page.getLast())))
                .flatMap(List::stream);
    }

    private static Sql before(Sql wanted, Sale last) {
        return Sql.of(
                "? AND (e.leaf_index < ? OR e.leaf_index = ? AND e.part < ?)",
                wanted,
                last.leafIndex(),
                last.leafIndex(),
                last.part());
    }

    private List<Sale> page(Sql wanted) {
        return Sql.of(
                        "SELECT e.leaf_index, e.part, e.author, " + ReturnByNonSellerQueries.SELLER
                                + " AS seller, e.first_index, e.last_index,"
                                + " IF(e.captured_at > 0, e.captured_at, e.block_time) AS sold_at, e.region, e.opening FROM rm_event e"
                                + " WHERE ? ORDER BY e.leaf_index DESC, e.part DESC LIMIT ?",
                        wanted,
                        PAGE_ROWS)
                .list(session, Sale.class);
    }
}
