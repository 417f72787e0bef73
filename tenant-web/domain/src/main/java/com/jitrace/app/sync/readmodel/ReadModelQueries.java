package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.query.Query;

/** Queries on the projected rows. They run in the caller's transaction. */
@ApplicationScoped
public class ReadModelQueries {

    private static final int ROWS_MAX = 500;

    /** For caching {@link #recallsInForce}. */
    public static final QueryCache.Query<List<CertifiedRecall>> RECALLS_IN_FORCE = new QueryCache.Query<>("rm_recall");

    /** For caching {@link #authorisations}, or some of them. */
    public static final QueryCache.Query<List<CertifiedAuthorisation>> AUTHORISATIONS =
            new QueryCache.Query<>(all -> 1_000 * all.size(), "rm_authorisation");

    private final Session session;
    private final OrganisationKeyRepository organisationKeyRepository;
    private final ItemEventRepository itemEventRepository;
    private final ItemRunRepository itemRunRepository;
    private final UnitRepository unitRepository;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    ReadModelQueries(
            Session session,
            OrganisationKeyRepository organisationKeyRepository,
            ItemEventRepository itemEventRepository,
            ItemRunRepository itemRunRepository,
            UnitRepository unitRepository,
            ItemRunTableRepository itemRunTableRepository) {
        this.session = session;
        this.organisationKeyRepository = organisationKeyRepository;
        this.itemEventRepository = itemEventRepository;
        this.itemRunRepository = itemRunRepository;
        this.unitRepository = unitRepository;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    public ReadModelCursor cursor() {
        return session.find(ReadModelCursor.class, ReadModelCursor.ONLY);
    }

    /** The cursor, locked for the caller that moves it: another web node that projects into this database waits until the transaction ends. */
    public ReadModelCursor cursorToMove() {
        return RowLocks.lock(session, ReadModelCursor.class, ReadModelCursor.ONLY)
                .orElseThrow();
    }

    public Optional<CertifiedParty> party(String id) {
        return Optional.ofNullable(session.find(CertifiedParty.class, id));
    }

    public Optional<CertifiedProduct> product(ProductId id) {
        return Optional.ofNullable(session.find(CertifiedProduct.class, Sql.ascii(id)));
    }

    public Optional<CertifiedBatch> batch(BatchRef ref) {
        return Optional.ofNullable(session.find(CertifiedBatch.class, Sql.ascii(ref)));
    }

    /** Unknown batches are left out. */
    public List<CertifiedBatch> batches(List<BatchRef> refs) {
        return session
                .findMultiple(
                        CertifiedBatch.class, refs.stream().map(Sql::ascii).toList())
                .stream()
                .filter(Objects::nonNull)
                .toList();
    }

    /** The batches of a product, ascending. */
    public List<CertifiedBatch> batchesOf(ProductId product) {
        return session.createQuery(
                        "from CertifiedBatch b where b.productId = :product order by b.leafIndex", CertifiedBatch.class)
                .setParameter("product", Sql.ascii(product))
                .list();
    }

    public List<CertifiedLicence> licences() {
        return session.createQuery("from CertifiedLicence l order by l.until, l.id", CertifiedLicence.class)
                .list();
    }

    public List<CertifiedAuthorisation> authorisations() {
        return session.createQuery("from CertifiedAuthorisation a order by a.from, a.id", CertifiedAuthorisation.class)
                .list();
    }

    /** Without those under which the organisation works for other brands, or that it has passed on for them. */
    public List<CertifiedAuthorisation> authorisationsForOwnGoods() {
        List<CertifiedAuthorisation> all = authorisations();
        Set<PartyId> own = organisationKeyRepository.parties();
        Set<PartyId> forOthers = all.stream()
                .map(CertifiedAuthorisation::toParty)
                .filter(own::contains)
                .collect(Collectors.toSet());
        return all.stream()
                .filter(auth -> !forOthers.contains(auth.toParty()) && !forOthers.contains(auth.byParty()))
                .toList();
    }

    /** Those that one party was given. */
    public List<CertifiedAuthorisation> authorisationsOf(PartyId party) {
        return session.createQuery(
                        "from CertifiedAuthorisation a where a.toParty = :party", CertifiedAuthorisation.class)
                .setParameter("party", Sql.ascii(party))
                .list();
    }

    /** Those that some parties were given. */
    public List<CertifiedAuthorisation> authorisationsOfAny(List<String> parties) {
        return session.createQuery(
                        "from CertifiedAuthorisation a where a.toParty in (:parties)", CertifiedAuthorisation.class)
                .setParameterList("parties", parties)
                .list();
    }

    /** A value that changes with each block that changes licences, authorisations or recalls. */
    public static Sql rightsHeight() {
        return Sql.of("(SELECT rights_height FROM rm_cursor)");
    }

    /** A condition: the organisation knows an authorisation for this act, in force or not. */
    public static Sql anyAuthorisationFor(String act) {
        return Sql.of("EXISTS (SELECT 1 FROM rm_authorisation WHERE acts LIKE ?)", Sql.containing(act));
    }

    /** A condition: it knows an authorisation to commission parts without releasing goods, in force or not. */
    public static Sql anySupplierAuthorisation() {
        return Sql.of(
                "EXISTS (SELECT 1 FROM rm_authorisation WHERE acts LIKE '%commission%' AND acts NOT LIKE '%release%')");
    }

    /** The parties whose authorisation is neither revoked nor over, for {@code IN (?)}. */
    public static Sql authorisedParties(long now) {
        return Sql.of("SELECT to_party FROM rm_authorisation WHERE revoked_at = 0 AND until_time >= ?", now);
    }

    /** Expressions, separated by commas, of which one differs after a block with a step, recall or right. Each is cheap to read. */
    public static Sql changeMarks() {
        return Sql.of(
                "(SELECT MAX(leaf_index) FROM rm_event), (SELECT MAX(GREATEST(leaf_index, lifted_leaf)) FROM rm_recall), ?, (SELECT SUM(granted) FROM rm_licence)",
                rightsHeight());
    }

    /** The runs of a batch that overlap first…last, ascending. */
    public List<ItemStateRun> runs(BatchRef ref, int first, int last) {
        return runs(ref, List.of(new IndexSpan(first, last))).stream()
                .filter(run -> run.last() >= first && run.first() <= last)
                .toList();
    }

    /** Receives a run's first and last index, its status, its custodian and its addressee. */
    @FunctionalInterface
    public interface Standing {
        void is(int first, int last, String status, PartyId custodian, PartyId addressee);
    }

    /** Reads the runs that have one of these items, and others near them; with few columns, for sums over many runs. */
    public void standings(BatchRef ref, BitSet items, Standing standing) {
        Sql query = Sql.of(
                """
                SELECT first_index, last_index, status, custodian, addressee, sold_bits FROM rm_run FORCE INDEX (PRIMARY)
                WHERE ref = ? AND first_index BETWEEN ? AND ? AND ?""",
                ref,
                ItemRunTableRepository.startUpTo(ItemRunTable.READ_MODEL, ref, items.nextSetBit(0)),
                items.length() - 1,
                PartQueries.mayOverlap("first_index", "last_index", items));
        query.stream(session, row -> {
            ItemState.Custody custody = new ItemState.Custody(
                    new PartyId(row.getString("custodian")), new PartyId(row.getString("addressee")), "");
            ItemStateRun whole = new ItemStateRun(
                    row.getInt("first_index"),
                    row.getInt("last_index"),
                    new ItemState(row.getString("status"), custody, "", "", ""));
            for (ItemStateRun run : new StoredItemRun(ref, whole, row.getLong("sold_bits"), "").runs()) {
                standing.is(run.first(), run.last(), run.state().status(), custody.custodian(), custody.addressee());
            }
            return true;
        });
    }

    /** The runs that overlap these ascending spans, ascending. Runs beside the spans may be among them. */
    public List<ItemStateRun> runs(BatchRef ref, List<IndexSpan> spans) {
        return itemRunTableRepository.read(ItemRunTable.READ_MODEL, ref, spans);
    }

    /** Every run of a batch, ascending. */
    public List<ItemStateRun> runs(BatchRef ref) {
        return runs(ref, 0, Integer.MAX_VALUE);
    }

    /** How parties have to do with goods. */
    public enum Side {
        IN_STOCK("r.custodian IN (?) AND r.addressee = '' AND r.status = 'released'"),
        INCOMING("r.addressee IN (?)"),
        SENT("r.custodian IN (?) AND r.addressee <> ''");

        private final String condition;

        Side(String condition) {
            this.condition = condition;
        }
    }

    /** Some of the runs on one side of these parties, by batch and index. */
    public List<ItemRun> held(List<PartyId> parties, Side side, int offset, int rowsMax) {
        return itemRunRepository.unmarkedWhere(Sql.of(side.condition, parties), offset, rowsMax);
    }

    /** The first runs of released items that are not sold, built in or destroyed, wherever they are. */
    public List<ItemRun> unsold(int runsMax) {
        return itemRunRepository.unmarkedWhere(Sql.of("r.status = ?", ItemState.RELEASED), 0, runsMax);
    }

    /** The runs of items of a production lot. */
    public List<ItemRun> madeIn(String lot) {
        return itemRunRepository.where(Sql.of("r.lot = ?", lot));
    }

    /** The state of one item; {@link ItemState#UNTOLD} when this organisation has seen no entry about it. */
    public ItemState state(BatchRef ref, int index) {
        return runs(ref, index, index).stream()
                .findFirst()
                .map(ItemStateRun::state)
                .orElse(ItemState.UNTOLD);
    }

    /** An item's state, and the cursor at which it has it. */
    public record StateAtCursor(ItemState state, ReadModelCursor cursor) {}

    /** Reads both by one statement, so that they agree also outside a transaction. */
    public StateAtCursor stateAtCursor(BatchRef ref, int index) {
        return Sql.of(
                        "SELECT height, block_time, rights_height, ?"
                                + " FROM rm_cursor LEFT JOIN rm_run ON ref = ? AND first_index = (SELECT MAX(b.first_index) FROM rm_run b WHERE b.ref = ? AND b.first_index <= ?) WHERE id = ?",
                        ItemRunTableRepository.columns(ItemRunTable.READ_MODEL),
                        ref,
                        ref,
                        index,
                        ReadModelCursor.ONLY)
                .list(
                        session,
                        row -> new StateAtCursor(
                                row.getObject("last_index") == null || row.getInt("last_index") < index
                                        ? ItemState.UNTOLD
                                        : ItemRunTableRepository.storedRun(ItemRunTable.READ_MODEL, row)
                                                .stateOf(index),
                                new ReadModelCursor(
                                        row.getLong("height"),
                                        row.getLong("block_time"),
                                        row.getLong("rights_height"))))
                .getFirst();
    }

    /** The whole journey of one item, oldest step first. It has no limit, because verdicts and rules depend on the newest steps. */
    public List<ItemJourneyStep> journey(BatchRef ref, int index) {
        return itemEventRepository.of(ref, index);
    }

    /** The entries that commissioned or released some of these items, in the order of their first item. */
    public List<ItemJourneyStep> makings(BatchRef ref, IndexSpan items) {
        return session.createQuery(
                        "from ItemJourneyStep e where e.ref = :ref and e.act in ('commission', 'release')"
                                + " and e.firstIndex <= :last and e.lastIndex >= :first"
                                + " order by e.firstIndex, e.id.leafIndex, e.id.part",
                        ItemJourneyStep.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .list();
    }

    /** Log indices of the entries in the journeys of these items. */
    public List<Long> leavesOf(BatchRef ref, IndexSpan items) {
        return session.createQuery(
                        "select distinct e.id.leafIndex from ItemJourneyStep e where e.ref = :ref and e.firstIndex <= :last"
                                + " and e.lastIndex >= :first order by e.id.leafIndex",
                        Long.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .list();
    }

    /** The items that this party has received or taken back from a buyer after this block time; the spans may overlap. */
    public List<IndexSpan> arrivedAfter(BatchRef ref, PartyId party, long blockTime) {
        return session.createQuery(
                        "select distinct e.firstIndex, e.lastIndex from ItemJourneyStep e where e.ref = :ref and e.act in"
                                + " ('receive', 'return') and e.author = :party and e.blockTime > :time",
                        IndexSpan.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("party", Sql.ascii(party))
                .setParameter("time", blockTime)
                .list();
    }

    /** The items that one of these parties commissioned or shipped; the spans may overlap. */
    public List<IndexSpan> handled(BatchRef ref, IndexSpan items, Set<String> parties) {
        return session.createQuery(
                        "select distinct e.firstIndex, e.lastIndex from ItemJourneyStep e where e.ref = :ref and e.act in"
                                + " ('commission', 'ship') and e.author in (:parties) and e.firstIndex <= :last"
                                + " and e.lastIndex >= :first",
                        IndexSpan.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameterList("parties", parties)
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .list();
    }

    /** Whether a party holds, held or is the addressee of one of these items. */
    public boolean concerns(BatchRef ref, IndexSpan items, PartyId party) {
        return runs(ref, items.first(), items.last()).stream()
                        .map(ItemStateRun::state)
                        .anyMatch(state -> state.custodian().equals(party)
                                || state.addressee().equals(party))
                || session.createQuery(
                                        "select count(e) from ItemJourneyStep e where e.ref = :ref and e.firstIndex <= :last"
                                                + " and e.lastIndex >= :first and (e.toParty = :party"
                                                + " or e.author = :party and e.act = 'receive')",
                                        Long.class)
                                .setParameter("ref", Sql.ascii(ref))
                                .setParameter("first", items.first())
                                .setParameter("last", items.last())
                                .setParameter("party", Sql.ascii(party))
                                .getSingleResult()
                        > 0;
    }

    /**
     * The steps that one entry made.
     *
     * @param entry batch id, colon, index in the batch
     */
    public List<ItemJourneyStep> stepsOf(String entry) {
        return stepsOf(entry, Integer.MAX_VALUE);
    }

    public List<ItemJourneyStep> stepsOf(String entry, int rowsMax) {
        return session.createQuery(
                        "from ItemJourneyStep e where e.entry = :entry order by e.id.leafIndex, e.id.part",
                        ItemJourneyStep.class)
                .setParameter("entry", entry)
                .setMaxResults(rowsMax)
                .list();
    }

    public List<OpenedItem> openedItems(BatchRef ref) {
        return ItemQueries.opened(ref, 0, Integer.MAX_VALUE).list(session, OpenedItem.class);
    }

    /** The items of a step's batch that entries have named since, up to an index of the log. A correction of the step does not restore these. */
    public List<IndexSpan> touchedSince(ItemJourneyStep step, long beforeLeaf) {
        Stream<IndexSpan> moved = stepsAfter(step.ref(), step.leafIndex()).stream()
                .filter(other -> other.viaUnit().isEmpty() && other.leafIndex() < beforeLeaf)
                .map(other -> new IndexSpan(other.first(), other.last()));
        Stream<IndexSpan> recalled = itemRecalls(step.ref()).stream()
                .filter(flag -> Math.max(flag.leafIndex(), flag.liftedLeaf()) > step.leafIndex())
                .map(flag -> new IndexSpan(flag.target().first(), flag.target().last()));
        return Stream.concat(moved, recalled).toList();
    }

    /** The steps of a batch's items after an index of the log. */
    public List<ItemJourneyStep> stepsAfter(BatchRef ref, long leaf) {
        return session.createQuery(
                        "from ItemJourneyStep e where e.ref = :ref and e.id.leafIndex > :leaf", ItemJourneyStep.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("leaf", leaf)
                .list();
    }

    /** Every recall of single items of a batch, lifted or not. */
    public List<CertifiedRecall> itemRecalls(BatchRef ref) {
        return session.createQuery(
                        "from CertifiedRecall r where r.scope = 'items' and r.target = :ref", CertifiedRecall.class)
                .setParameter("ref", Sql.ascii(ref))
                .list();
    }

    public List<CertifiedRecall> recallsInForce() {
        return session.createQuery(
                        "from CertifiedRecall r where r.liftedAt = 0 order by r.id.leafIndex, r.id.part",
                        CertifiedRecall.class)
                .list();
    }

    /** Recalls in force that concern an item: of its product, its lot, its batch, a unit that contains it, or the item itself. */
    public List<CertifiedRecall> recalls(ProductId product, BatchRef ref, int index) {
        return recalls(product, ref, index, state(ref, index));
    }

    /** The same for callers that have read the item's state already. */
    public List<CertifiedRecall> recalls(ProductId product, BatchRef ref, int index, ItemState state) {
        List<String> units =
                unitRepository.around(state.unit()).stream().map(PackedUnit::id).toList();
        // Hibernate translates a query with a list parameter again each time, and most items are in no unit
        Query<CertifiedRecall> query = session.createQuery(
                        "from CertifiedRecall r where r.liftedAt = 0 and (r.scope = 'product' and r.target = :product"
                                + " or r.scope = 'lot' and r.target = :lot"
                                + (units.isEmpty() ? "" : " or r.scope = 'unit' and r.target in (:units)")
                                + " or r.scope in ('batch', 'items') and r.target = :ref"
                                + " and r.firstIndex <= :index and r.lastIndex >= :index) order by r.id.leafIndex",
                        CertifiedRecall.class)
                .setParameter("product", Sql.ascii(product))
                .setParameter("lot", state.lot().isEmpty() ? "-" : state.lot())
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("index", index)
                .setMaxResults(ROWS_MAX);
        return (units.isEmpty() ? query : query.setParameterList("units", units)).list();
    }

    @Produces
    static FeatureUsageProbe useOfOwnKey() {
        return new FeatureUsageProbe(OptionalBrandFeature.OWN_KEY, "SELECT 1 FROM rm_own_key");
    }

    @Produces
    static FeatureUsageProbe useOfUnit() {
        return new FeatureUsageProbe(OptionalBrandFeature.UNITS, "SELECT 1 FROM rm_unit");
    }

    @Produces
    static FeatureUsageProbe useOfShipment() {
        return new FeatureUsageProbe(OptionalBrandFeature.SHIPMENTS, "SELECT 1 FROM rm_shipment");
    }

    /** Whether a recall of this lot is in force. */
    public boolean isLotRecalled(String lot) {
        return recallsInForce().stream()
                .map(CertifiedRecall::target)
                .anyMatch(target ->
                        target.scope().equals("lot") && target.target().equals(lot));
    }
}
