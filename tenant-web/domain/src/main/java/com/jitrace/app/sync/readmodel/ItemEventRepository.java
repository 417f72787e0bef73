package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Reads and writes the steps of items without Hibernate, which would cost more than the database does for each sale and verdict. */
@Dependent
public class ItemEventRepository {
    /** These rows are rare, so what is cached about them outlasts the blocks with other steps. */
    static final String BUSINESS_STEPS = "rm_event:business";

    private static final QueryCache.Query<Boolean> HAS_BUSINESS_STEPS = new QueryCache.Query<>(BUSINESS_STEPS);
    private static final String DETAILS = "act, author, to_party, entry, packed_in, via_unit, owner_key, from_party,"
            + " prior_status, prior_custodian, prior_addressee, prior_place, prior_region, prior_unit, prior_lot, captured_at, country, region, opening, height, block_time, doc";
    private static final String COLUMNS = "leaf_index, part, ref, first_index, last_index, " + DETAILS;

    private static final int BITS_PER_LEVEL = 4;

    /** Enough for the largest batch. */
    private static final int LEVEL_MAX = 7;

    /** Steps below this level are short: they have up to {@link #SHORT_ITEMS_MAX} items. */
    private static final int LONG_LEVEL_MIN = 2;

    private static final int SHORT_ITEMS_MAX = 1 << (BITS_PER_LEVEL * (LONG_LEVEL_MIN - 1));

    public record MovedItems(long leafIndex, BatchRef ref, int firstIndex, int lastIndex) {
        public boolean areFew() {
            return lastIndex - firstIndex < SHORT_ITEMS_MAX;
        }
    }

    private final Session session;
    private final BulkInsertRepository bulkInsertRepository;
    private final QueryCache cache;

    @Inject
    ItemEventRepository(Session session, BulkInsertRepository bulkInsertRepository, QueryCache cache) {
        this.cache = cache;
        this.session = session;
        this.bulkInsertRepository = bulkInsertRepository;
    }

    public void insert(List<ItemJourneyStep> events) {
        BulkInsertRows rows = new BulkInsertRows();
        events.forEach(event ->
                rows.add(commonValues(event), List.of(event.part(), event.first(), event.last(), level(event))));
        bulkInsertRepository.insert(
                "INSERT INTO rm_event (leaf_index, ref, " + DETAILS + ", part, first_index, last_index, span_level)",
                rows,
                "");
        if (events.stream().anyMatch(ItemJourneyStep::isBusinessStep)) {
            cache.invalidate(BUSINESS_STEPS);
        }
    }

    /** Whether any item of the batch has a business step; cached. */
    public boolean hasBusinessSteps(BatchRef ref) {
        return cache.get(
                HAS_BUSINESS_STEPS, List.of(ref), () -> !businessSteps(ref, 1).isEmpty());
    }

    /** The items of a batch's first business steps; they may overlap. */
    public List<IndexSpan> businessSteps(BatchRef ref, int rowsMax) {
        return Sql.of(
                        "SELECT first_index, last_index FROM rm_event FORCE INDEX (rm_event_act) WHERE ref = ? AND act = 'observe' AND doc <> '' ORDER BY first_index, last_index LIMIT ?",
                        ref,
                        rowsMax)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }

    /** The steps of one item, oldest first. Each level of length is one range of the index, so the steps of other items are hardly read. */
    List<ItemJourneyStep> of(BatchRef ref, int index) {
        return overlapping(ref, new IndexSpan(index, index), 0, Integer.MAX_VALUE);
    }

    /** The long steps that concern any of these items, oldest first. */
    public List<ItemJourneyStep> longSteps(BatchRef ref, IndexSpan items, int rowsMax) {
        return overlapping(ref, items, LONG_LEVEL_MIN, rowsMax);
    }

    /** The items of the short steps in or just before this span. */
    public List<IndexSpan> shortSteps(BatchRef ref, IndexSpan items, int rowsMax) {
        return Sql.of(
                        "SELECT first_index, last_index FROM rm_event FORCE INDEX (rm_event_span) WHERE ref = ? AND span_level IN (0, 1) AND first_index BETWEEN ? AND ? LIMIT ?",
                        ref,
                        items.first() - SHORT_ITEMS_MAX,
                        items.last(),
                        rowsMax)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }

    /** The items of the steps after a log index, in its order. */
    public List<MovedItems> movedAfter(long leaf, int rowsMax) {
        return Sql.of(
                        "SELECT leaf_index, ref, first_index, last_index FROM rm_event WHERE leaf_index > ? ORDER BY leaf_index LIMIT ?",
                        leaf,
                        rowsMax)
                .list(session, MovedItems.class);
    }

    private List<ItemJourneyStep> overlapping(BatchRef ref, IndexSpan items, int levelMin, int rowsMax) {
        List<Sql> levels = IntStream.rangeClosed(levelMin, LEVEL_MAX)
                .mapToObj(level -> Sql.of(
                        "span_level = ? AND first_index BETWEEN ? AND ?",
                        level,
                        items.first() + 1 - (1 << (BITS_PER_LEVEL * level)),
                        items.last()))
                .toList();
        return Sql.of(
                        "SELECT " + COLUMNS
                                + " FROM rm_event FORCE INDEX (rm_event_span) WHERE ref = ? AND (?) AND last_index >= ? ORDER BY leaf_index, part LIMIT ?",
                        ref,
                        Sql.joined(" OR ", levels),
                        items.first(),
                        rowsMax)
                .list(session, ItemEventRepository::read);
    }

    /** The steps up to a log index that may concern these ascending spans, oldest first. */
    public List<ItemJourneyStep> near(BatchRef ref, List<IndexSpan> spans, long leafMax) {
        List<Sql> ranges = new ArrayList<>();
        for (int level = 0; level <= LEVEL_MAX; level++) {
            int reach = (1 << (BITS_PER_LEVEL * level)) - 1;
            int from = spans.getFirst().first() - reach;
            for (int i = 0; i < spans.size(); i++) {
                int next = i + 1 < spans.size() ? spans.get(i + 1).first() - reach : Integer.MAX_VALUE;
                if (next > spans.get(i).last()) {
                    ranges.add(Sql.of(
                            "span_level = ? AND first_index BETWEEN ? AND ?",
                            level,
                            from,
                            spans.get(i).last()));
                    from = next;
                }
            }
        }
        return Sql.of(
                        "SELECT " + COLUMNS
                                + " FROM rm_event FORCE INDEX (rm_event_span) WHERE ref = ? AND (?) AND last_index >= ? AND leaf_index <= ? ORDER BY leaf_index, part",
                        ref,
                        Sql.joined(" OR ", ranges),
                        spans.getFirst().first(),
                        leafMax)
                .list(session, ItemEventRepository::read);
    }

    /** The next steps of all items, in the order of the log. */
    public List<ItemJourneyStep> after(ItemJourneyStep.Id last, int rowsMax) {
        return Sql.of(
                        "SELECT " + COLUMNS
                                + " FROM rm_event WHERE leaf_index > ? OR leaf_index = ? AND part > ? ORDER BY leaf_index, part LIMIT ?",
                        last.leafIndex(),
                        last.leafIndex(),
                        last.part(),
                        rowsMax)
                .list(session, ItemEventRepository::read);
    }

    /** The newest steps of all items, newest first. */
    public List<ItemJourneyStep> newest(int rowsMax) {
        return Sql.of("SELECT " + COLUMNS + " FROM rm_event ORDER BY leaf_index DESC, part DESC LIMIT ?", rowsMax)
                .list(session, ItemEventRepository::read);
    }

    /** The log index of the newest step; 0 without any. */
    public long lastLeaf() {
        return Sql.of("SELECT COALESCE(MAX(leaf_index), 0) FROM rm_event").number(session);
    }

    /** A position before the first step whose block is not older than this time. The times of blocks rise with the log, so it is found by halving. */
    public ItemJourneyStep.Id before(long blockTime) {
        long low = 0;
        long high = lastLeaf() + 1;
        while (low < high) {
            long middle = (low + high) / 2;
            if (after(new ItemJourneyStep.Id(middle, -1), 1).stream().anyMatch(next -> next.blockTime() < blockTime)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return new ItemJourneyStep.Id(low, -1);
    }

    /** The number of hex digits of the distance from its first item to its last. */
    private static int level(ItemJourneyStep event) {
        return Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(event.last() - event.first()), BITS_PER_LEVEL);
    }

    private static List<Object> commonValues(ItemJourneyStep event) {
        ItemState prior = event.prior();
        return List.of(
                event.leafIndex(),
                event.ref().value(),
                event.act(),
                event.author().value(),
                event.toParty().value(),
                event.entry(),
                event.packedIn(),
                event.viaUnit(),
                event.ownerKey(),
                event.fromParty().value(),
                prior.status(),
                prior.custodian().value(),
                prior.addressee().value(),
                prior.place(),
                prior.region(),
                prior.unit(),
                prior.lot(),
                event.capturedAt(),
                event.country(),
                event.region(),
                event.opening(),
                event.height(),
                event.blockTime(),
                event.doc());
    }

    private static ItemJourneyStep read(ResultSet row) throws SQLException {
        ItemJourneyStep.Id id = new ItemJourneyStep.Id(row.getLong("leaf_index"), row.getInt("part"));
        ItemState.Custody custody = new ItemState.Custody(
                new PartyId(row.getString("prior_custodian")),
                new PartyId(row.getString("prior_addressee")),
                row.getString("prior_place"));
        return new ItemJourneyStep(
                        id,
                        new BatchRef(row.getString("ref")),
                        row.getInt("first_index"),
                        row.getInt("last_index"),
                        row.getString("act"),
                        new PartyId(row.getString("author")),
                        new PartyId(row.getString("to_party")))
                .of(row.getString("entry"), row.getString("packed_in"), row.getString("via_unit"))
                .naming(row.getString("owner_key"))
                .inPlaceOf(new PartyId(row.getString("from_party")))
                .withDoc(row.getString("doc"))
                .found(new ItemState(
                        row.getString("prior_status"),
                        custody,
                        row.getString("prior_region"),
                        row.getString("prior_unit"),
                        row.getString("prior_lot")))
                .at(
                        new ItemJourneyStep.Circumstances(
                                row.getLong("captured_at"),
                                row.getString("country"),
                                row.getString("region"),
                                row.getString("opening")),
                        row.getLong("height"),
                        row.getLong("block_time"));
    }

    /** The refs of the organisation's batches of which some item has such a step, newest first. Unlike EXISTS, the subquery cannot become a scan of all steps. */
    public List<BatchRef> ownBatchesWith(String act) {
        return Sql.of(
                        "SELECT b.ref FROM rm_batch b WHERE (SELECT 1 FROM rm_event e FORCE INDEX (rm_event_act) WHERE e.ref = b.ref AND e.act = ? LIMIT 1) ORDER BY b.leaf_index DESC",
                        act)
                .ids(session, BatchRef::new);
    }
}
