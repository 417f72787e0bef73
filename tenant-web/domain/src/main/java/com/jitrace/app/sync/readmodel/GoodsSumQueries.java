package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads the sums of goods: what each party holds or expects, and what went from one to another. */
@Dependent
public class GoodsSumQueries {
    /** The table that a cached query over {@link #followedBy} depends on. */
    public static final String HOLDINGS_TABLE = "rm_holding";

    /** The same for {@link #flowsFollowedBy}. */
    public static final String FLOWS_TABLE = "rm_flow";

    /** Which items of a product count. */
    public enum Counted {
        ALL,
        /** In stock or on the way. */
        IN_MARKET
    }

    /** The last run of a batch's items that are not released, and the number of all such items. */
    public record UnreleasedItems(BatchRef ref, int runFirst, int runLast, long total) {}

    private final Session session;

    @Inject
    GoodsSumQueries(Session session) {
        this.session = session;
    }

    /**
     * The groups of goods that an organisation follows: its own products anywhere, and others' only while it has or expects them. The rows are
     * {@code ref, custodian, addressee, place, status, product_id, items, opened, since, due, usual_millis}; only its own goods name their product.
     */
    public static Sql followedBy(List<PartyId> ownParties) {
        return Sql.of(
                "SELECT ref, custodian, addressee, place, status, product_id, items, opened, since, due, usual_millis FROM rm_holding WHERE ?",
                isFollowedBy(ownParties));
    }

    /** The condition for those rows. */
    public static Sql isFollowedBy(List<PartyId> ownParties) {
        return Sql.of("(product_id <> '' OR custodian IN (?) OR addressee IN (?))", ownParties, ownParties);
    }

    /**
     * The rows {@code quarter_hour, ref, source, target, place, product_id, items} of the flows of an organisation's own products, and of its own
     * sales. Source and target are parties or {@link FlowAccount}s.
     */
    public static Sql flowsFollowedBy(List<PartyId> ownParties) {
        return Sql.of(
                "SELECT quarter_hour, ref, source, target, place, product_id, items FROM rm_flow WHERE product_id <> '' OR source IN (?)",
                ownParties);
    }

    /** The parties that have released a brand's goods: itself, its contract manufacturers and its suppliers. */
    public List<String> makers() {
        return Sql.of("SELECT DISTINCT target FROM rm_flow WHERE source = ?", FlowAccount.MADE)
                .texts(session);
    }

    /** For each of these parties, the region in which it has received or sold the most items. */
    public Map<PartyId, String> mainPlaces(Collection<PartyId> parties) {
        Map<PartyId, String> places = new HashMap<>();
        Sql.of(
                        "SELECT custodian, place FROM rm_holding WHERE addressee = '' AND custodian IN (?) AND place <> '' GROUP BY 1, 2 ORDER BY SUM(items) DESC, 2",
                        parties)
                .list(session, row -> Map.entry(new PartyId(row.getString("custodian")), row.getString("place")))
                .forEach(one -> places.putIfAbsent(one.getKey(), one.getValue()));
        return places;
    }

    /** The rows {@code product_id, total} of all products, read in one pass. */
    public static Sql totalsOfProducts(Counted counted) {
        return Sql.of(
                "SELECT product_id, SUM(items) AS total FROM rm_holding USE INDEX (PRIMARY) WHERE ? GROUP BY product_id",
                condition(counted));
    }

    public Map<ProductId, Long> itemsByProduct(List<ProductId> productIds, Counted counted) {
        return Sql.of(
                        "SELECT product_id, SUM(items) FROM rm_holding WHERE product_id IN (?) AND ? GROUP BY product_id",
                        productIds,
                        condition(counted))
                .sumsBy(session, ProductId::new);
    }

    private static Sql condition(Counted counted) {
        return Sql.of(counted == Counted.ALL ? "TRUE" : "status = 'released'");
    }

    /** Empty for a batch of another brand. */
    public Map<String, Long> itemsByStatus(BatchRef ref) {
        return Sql.of(
                        "SELECT status, SUM(items) FROM rm_holding WHERE ref = ? AND product_id <> '' GROUP BY status",
                        ref)
                .sums(session);
    }

    /** One for each batch that has such items. */
    public List<UnreleasedItems> unreleased() {
        String lastRun =
                " FROM rm_run r WHERE r.ref = h.ref AND r.status = 'issued' ORDER BY r.first_index DESC LIMIT 1";
        return Sql.of("SELECT h.ref, COALESCE((SELECT r.first_index" + lastRun
                        + "), 0) AS run_first, COALESCE((SELECT r.last_index" + lastRun + "), 0) AS run_last,"
                        + " SUM(h.items) AS total FROM rm_holding h WHERE h.status = 'issued' GROUP BY h.ref")
                .list(session, UnreleasedItems.class);
    }

    public boolean isFollowed(BatchRef ref, List<PartyId> ownParties) {
        return !Sql.of("SELECT ref FROM (?) h WHERE ref = ? LIMIT 1", followedBy(ownParties), ref)
                .texts(session)
                .isEmpty();
    }

    /** The batches of other brands of which an organisation has or expects goods. */
    public List<BatchRef> batchesOfOtherBrands(List<PartyId> ownParties) {
        return Sql.of("SELECT DISTINCT ref FROM (?) h WHERE product_id = ''", followedBy(ownParties))
                .ids(session, BatchRef::new);
    }

    /** The places of all goods. It reads one entry of an index for each. */
    public List<String> places() {
        return Sql.of("SELECT DISTINCT place FROM rm_holding").texts(session);
    }

    /** The parties to which goods are on their way, and perhaps "". It reads one entry of an index for each. */
    public List<PartyId> addressees() {
        return Sql.of("SELECT DISTINCT addressee FROM rm_holding").ids(session, PartyId::new);
    }

    /** Whether the party has shipped goods to another one since then; milliseconds since 1970. */
    public boolean hasShippedSince(PartyId party, long since) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM rm_shipment WHERE custodian = ? AND addressee <> ? AND sent_at >= ?)",
                                party,
                                party,
                                since)
                        .number(session)
                > 0;
    }

    /**
     * How long the way of these goods usually takes; a group is left out if that is not known. Other groups of their batches may be among them,
     * because the database needs longer to plan a condition for each group than to read those.
     */
    public Map<GoodsSumKey, Long> usualTransitMillis(List<GoodsSumKey> groups) {
        return Sql.of(
                        "SELECT ref, custodian, addressee, place, status, usual_millis FROM rm_holding WHERE ref IN (?) AND addressee IN (?) AND usual_millis > 0",
                        groups.stream().map(GoodsSumKey::ref).collect(Collectors.toSet()),
                        groups.stream().map(GoodsSumKey::addressee).collect(Collectors.toSet()))
                .list(
                        session,
                        row -> Map.entry(
                                new GoodsSumKey(
                                        new BatchRef(row.getString("ref")),
                                        new PartyId(row.getString("custodian")),
                                        new PartyId(row.getString("addressee")),
                                        row.getString("place"),
                                        row.getString("status")),
                                row.getLong("usual_millis")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
