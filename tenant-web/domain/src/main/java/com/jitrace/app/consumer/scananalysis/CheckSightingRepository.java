package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Reads and changes the sightings of a brand's items, in the caller's transaction on its database. The injected instance selects all sightings,
 * and each method that returns an instance selects fewer.
 */
@Dependent
public class CheckSightingRepository {
    /**
     * Counts the voices among rows of {@code item_sighting}: their items, but at most one for each {@link SourceNetwork}. Second sources count too, so that
     * a network that checks each item first does not silence the others.
     */
    public static final String VOICES = """
            LEAST(COUNT(DISTINCT ref, item_index), GREATEST(COUNT(DISTINCT NULLIF(second_source_hash, 0)),
              COUNT(DISTINCT NULLIF(source_hash, 0)) + COUNT(DISTINCT ref, IF(source_hash = 0, item_index, NULL))))""";

    /** What a row's item travelled as: its case, or else itself. */
    public static final String CASE_OR_ITEM = "IF(case_id = '', CONCAT(ref, item_index), case_id)";

    /**
     * Counts the trips among such rows: one for each case and each loose item, because a case is one present. A unit counts once more for each
     * further dozen of its items, so that a pallet without cases is not taken for one.
     */
    public static final String TRIPS =
            "GREATEST(COUNT(DISTINCT " + CASE_OR_ITEM + "), CEIL(COUNT(DISTINCT ref, item_index) / 12))";

    /** Whether such rows, at least one, all come from one source. */
    public static final String OF_ONE_SOURCE =
            "(MIN(source_hash) > 0 AND MIN(source_hash) = MAX(source_hash) AND MAX(second_source_hash) = 0)";

    /** The finest that is known of a row's place. */
    public static final String AREA = "IF(division = '', place, division)";

    /** The finest that is known of the place where a row's item belongs. */
    public static final String ORIGIN_AREA = "IF(origin_division = '', origin, origin_division)";

    static final String LOT = "product_id, lot, IF(lot = '', ref, '')";

    private static final String SHARES = """
            COUNT(DISTINCT ref, IF(NOT guessed AND concern IN ('NONE', 'OUTSIDE'), item_index, NULL)) AS named,
            COUNT(DISTINCT ref, IF(NOT guessed AND concern = 'OUTSIDE', item_index, NULL)) AS named_outside,
            COUNT(DISTINCT ref, IF(NOT guessed AND concern = 'OUTSIDE' AND abroad, item_index, NULL)) AS named_abroad,
            COUNT(DISTINCT ref, IF(guessed AND concern IN ('NONE', 'OUTSIDE'), item_index, NULL)) AS guessed_count,
            COUNT(DISTINCT ref, IF(guessed AND concern = 'OUTSIDE', item_index, NULL)) AS guessed_outside,
            COUNT(DISTINCT ref, IF(guessed AND concern = 'OUTSIDE' AND abroad, item_index, NULL)) AS guessed_abroad""";
    private static final String ITEMS = "COUNT(DISTINCT ref, item_index)";

    /**
     * @param times pairs of item and place
     * @param holder the party that had all of them, or ""
     * @param productId the product of all of them, or ""
     */
    public record Sum(int items, int times, int lots, String holder, ProductId productId) {}

    /** Goods without a lot are grouped by their batch, so either {@code lot} or {@code ref} is "". */
    public record PartnerLot(PartyId holder, ProductId productId, String lot, BatchRef ref) {
        public static PartnerLot of(SuspiciousCheckEvent sighted) {
            return new PartnerLot(
                    new PartyId(sighted.holder()),
                    new ProductId(sighted.product()),
                    sighted.lot(),
                    sighted.lot().isEmpty() ? new BatchRef(sighted.batch()) : BatchRef.NONE);
        }
    }

    private final ChannelMapTotalsRepository.Factory channelSumRepositoryFactory;
    private final Session session;
    private final Sql condition;

    @Inject
    CheckSightingRepository(ChannelMapTotalsRepository.Factory channelSumRepositoryFactory, Session session) {
        this(channelSumRepositoryFactory, session, Sql.of("TRUE"));
    }

    private CheckSightingRepository(
            ChannelMapTotalsRepository.Factory channelSumRepositoryFactory, Session session, Sql condition) {
        this.channelSumRepositoryFactory = channelSumRepositoryFactory;
        this.session = session;
        this.condition = condition;
    }

    public CheckSightingRepository where(Sql more) {
        return and("?", more);
    }

    CheckSightingRepository and(String more, Object... values) {
        return new CheckSightingRepository(channelSumRepositoryFactory, session, condition.andIf(true, more, values));
    }

    public CheckSightingRepository ofLot(PartnerLot lot) {
        return where(isOf(lot));
    }

    private static Sql isOf(PartnerLot lot) {
        return Sql.of("holder = ? AND product_id = ? AND lot = ?", lot.holder(), lot.productId(), lot.lot())
                .andIf(lot.lot().isEmpty(), "ref = ?", lot.ref());
    }

    CheckSightingRepository ofEvent(SuspiciousCheckEvent sighted) {
        return and(
                "ref = ? AND item_index = ? AND holder = ? AND place = ? AND guessed = ? AND concern = ?",
                sighted.batch(),
                sighted.item(),
                sighted.holder(),
                sighted.place(),
                sighted.guessed(),
                sighted.concern());
    }

    /** Whether a second source has seen one of them. */
    boolean hasSecondSource() {
        return Sql.of("SELECT MAX(second_source_hash) FROM item_sighting WHERE ?", condition)
                        .number(session)
                > 0;
    }

    public CheckSightingRepository with(CheckConcern... concerns) {
        return and("concern IN (?)", Stream.of(concerns).map(CheckConcern::name).toList());
    }

    public CheckSightingRepository abroad() {
        return and("abroad");
    }

    /** Those whose place was guessed from the network. */
    public CheckSightingRepository guessed() {
        return and("guessed");
    }

    /** Those whose place the consumer named. */
    public CheckSightingRepository named() {
        return and("NOT guessed");
    }

    /** Those that stand for a recorded sale. */
    public CheckSightingRepository ofSales() {
        return and("sold_there");
    }

    public CheckSightingRepository namedOrAbroad() {
        return and("NOT guessed OR abroad");
    }

    /** @param areas as {@link #places} gives them */
    public CheckSightingRepository inAreas(List<String> areas) {
        return and(AREA + " IN (?)", areas);
    }

    public CheckSightingRepository withoutLot(PartnerLot lot) {
        return and("NOT (?)", isOf(lot));
    }

    public Sum sum() {
        return Sql.of(
                        "SELECT " + ITEMS
                                + " AS items, COUNT(*) AS times, COUNT(DISTINCT product_id, lot, IF(lot = '', ref, '')) AS lots,"
                                + " IF(MIN(holder) = MAX(holder), MIN(holder), '') AS holder, IF(MIN(product_id) = MAX(product_id), MIN(product_id), '') AS product_id"
                                + " FROM item_sighting WHERE ?",
                        condition)
                .list(session, Sum.class)
                .getFirst();
    }

    public int items() {
        return (int) Sql.of("SELECT " + ITEMS + " FROM item_sighting WHERE ?", condition)
                .number(session);
    }

    public int voices() {
        return (int) Sql.of("SELECT " + VOICES + " FROM item_sighting WHERE ?", condition)
                .number(session);
    }

    /** See {@link #TRIPS}. */
    public int trips() {
        return (int) Sql.of("SELECT " + TRIPS + " FROM item_sighting WHERE ?", condition)
                .number(session);
    }

    public boolean areOfOneSource() {
        return Sql.of("SELECT " + OF_ONE_SOURCE + " FROM item_sighting WHERE ?", condition)
                        .number(session)
                > 0;
    }

    /** Like {@link #shares}, but each source has at most one item outside the territory. */
    public PartnerLotDiversionCounts sharesByVoices() {
        PartnerLotDiversionCounts items = shares();
        CheckSightingRepository named = with(CheckConcern.OUTSIDE).named();
        CheckSightingRepository guessed = with(CheckConcern.OUTSIDE).guessed();
        int namedOutside = named.voices();
        int guessedOutside = guessed.voices();
        return new PartnerLotDiversionCounts(
                items.named() - items.namedOutside() + namedOutside,
                namedOutside,
                named.abroad().voices(),
                items.guessed() - items.guessedOutside() + guessedOutside,
                guessedOutside,
                guessed.abroad().voices());
    }

    /** Like {@link #shareIn}, but each source has at most one item there. */
    public CountryCheckShare shareByVoicesIn(String country) {
        CountryCheckShare items = shareIn(country);
        int voices = and("abroad AND ? IN ('', LEFT(place, 2))", country).voices();
        return new CountryCheckShare(country, voices, items.checked() - items.items() + voices);
    }

    /** Counts the sighted items, except those of the lot with the most. */
    public long itemsOfFurtherLots() {
        return Sql.of(
                        "SELECT SUM(items) - MAX(items) FROM (SELECT " + ITEMS
                                + " AS items FROM item_sighting WHERE ? GROUP BY " + LOT + ") lots",
                        condition)
                .number(session);
    }

    public PartnerLotDiversionCounts shares() {
        return Sql.of("SELECT " + SHARES + " FROM item_sighting WHERE ?", condition)
                .list(
                        session,
                        row -> new PartnerLotDiversionCounts(
                                row.getInt("named"),
                                row.getInt("named_outside"),
                                row.getInt("named_abroad"),
                                row.getInt("guessed_count"),
                                row.getInt("guessed_outside"),
                                row.getInt("guessed_abroad")))
                .getFirst();
    }

    /** @param country ISO 3166-1, or "" for any foreign one */
    public CountryCheckShare shareIn(String country) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT ref, IF(abroad AND ? IN ('', LEFT(place, 2)), item_index, NULL)) AS items, "
                                + ITEMS + " AS checked FROM item_sighting WHERE ?",
                        country,
                        condition)
                .list(session, row -> new CountryCheckShare(country, row.getInt("items"), row.getInt("checked")))
                .getFirst();
    }

    /** The foreign country with the most items, if it has more than so many. */
    public Optional<String> topCountry(int itemsMin) {
        return Sql.of(
                        "SELECT LEFT(place, 2) FROM item_sighting WHERE ? AND abroad GROUP BY 1 HAVING " + ITEMS
                                + " > ? ORDER BY " + ITEMS + " DESC, 1 LIMIT 1",
                        condition,
                        itemsMin)
                .texts(session)
                .stream()
                .findFirst();
    }

    /** Cities where they are known, else regions and countries; the most frequent first. */
    public List<String> places(int placesMax) {
        return mostFrequent(AREA, placesMax);
    }

    /** The region to which most of the goods belong. */
    public Optional<String> origin() {
        return mostFrequent("origin", 1).stream().findFirst();
    }

    public List<PartnerLot> lots() {
        return Sql.of(
                        "SELECT DISTINCT holder, product_id, lot, IF(lot = '', ref, '') AS ref FROM item_sighting WHERE ?",
                        condition)
                .list(session, PartnerLot.class);
    }

    /** Of two rows that would be equal afterwards, one stays. */
    public void changeTo(CheckConcern concern) {
        change(
                Sql.of("UPDATE IGNORE item_sighting SET concern = ? WHERE ?", concern.name(), condition),
                Sql.of("DELETE FROM item_sighting WHERE (?) AND concern <> ?", condition, concern.name()));
    }

    public void delete() {
        change(Sql.of("DELETE FROM item_sighting WHERE ?", condition));
    }

    private void change(Sql... statements) {
        ChannelMapTotalsRepository sums = channelSumRepositoryFactory.create();
        sums.willChange(condition);
        Stream.of(statements).forEach(statement -> statement.execute(session));
        sums.store();
    }

    List<String> mostFrequent(String column, int rowsMax) {
        return Sql.of(
                        "SELECT " + column + " FROM item_sighting WHERE ? AND " + column
                                + " <> '' GROUP BY 1 ORDER BY COUNT(*) DESC, 1 LIMIT ?",
                        condition,
                        rowsMax)
                .texts(session);
    }
}
