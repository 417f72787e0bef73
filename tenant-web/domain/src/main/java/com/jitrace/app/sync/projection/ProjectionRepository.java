package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.CertifiedParty;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.CountedPartsMovement;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.UncodedPartStock;
import com.jitrace.app.sync.readmodel.UnitHistoryStep;
import com.jitrace.app.sync.routing.ShippedUnitSnapshot;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** Writes the rows of the read model that the projection makes from a block. */
@Dependent
public class ProjectionRepository {
    private static final List<String> TABLES = List.of(
            "rm_party",
            "rm_licence",
            "rm_product",
            "rm_authorisation",
            "rm_batch",
            "rm_run",
            "rm_event",
            "rm_recall",
            "rm_unit",
            "rm_unit_event",
            "rm_lot",
            "rm_part",
            "rm_stock",
            "rm_stock_event");

    private final Session session;
    private final ItemRunRepository runRepository;

    @Inject
    ProjectionRepository(Session session, ItemRunRepository runRepository) {
        this.session = session;
        this.runRepository = runRepository;
    }

    /** The digest of the read model in the open database, 64 hex digits. */
    public String digest() {
        return session.doReturningWork(connection -> digest(connection, runRepository));
    }

    void insert(CertifiedRecall recallFlag) {
        session.persist(recallFlag);
    }

    List<String> knownUnits(List<String> ids) {
        return Sql.of("SELECT id FROM rm_unit WHERE id IN (?)", ids).texts(session);
    }

    boolean hasUnitRecall() {
        return Sql.of("SELECT COUNT(*) FROM rm_recall WHERE scope = 'unit' AND lifted_at = 0")
                        .number(session)
                > 0;
    }

    void flush() {
        session.flush();
    }

    void clear() {
        session.clear();
    }

    Optional<CertifiedAuthorisation> findAuthorisation(String id) {
        return Optional.ofNullable(session.find(CertifiedAuthorisation.class, id));
    }

    List<CertifiedAuthorisation> authorisationsBelow(String parent) {
        return session.createQuery(
                        "from CertifiedAuthorisation a where a.parent = :parent and a.revokedAt = 0",
                        CertifiedAuthorisation.class)
                .setParameter("parent", parent)
                .list();
    }

    void insert(CertifiedLot certifiedLot) {
        session.persist(certifiedLot);
    }

    void insert(CertifiedParty certifiedParty) {
        session.persist(certifiedParty);
    }

    Optional<CertifiedLicence> findLicence(String id) {
        return Optional.ofNullable(session.find(CertifiedLicence.class, id));
    }

    void insert(CertifiedLicence certifiedLicence) {
        session.persist(certifiedLicence);
    }

    Optional<CertifiedProduct> findProduct(String id) {
        return Optional.ofNullable(session.find(CertifiedProduct.class, id));
    }

    void insert(CertifiedProduct certifiedProduct) {
        session.persist(certifiedProduct);
    }

    void insert(CertifiedAuthorisation certifiedAuthorisation) {
        session.persist(certifiedAuthorisation);
    }

    void insert(CertifiedBatch certifiedBatch) {
        session.persist(certifiedBatch);
    }

    void insert(InstalledPartRange partUse) {
        session.persist(partUse);
    }

    void insert(UnitHistoryStep unitEvent) {
        session.persist(unitEvent);
    }

    void storeUnits(Set<Map.Entry<String, String>> outerByUnit, PartyId sender, Map<String, Long> lastLeaves) {
        Sql.insert(
                session,
                "REPLACE INTO rm_unit (id, inside, custodian, last_leaf)",
                outerByUnit.stream()
                        .map(unit -> List.of(
                                unit.getKey(), unit.getValue(), sender, lastLeaves.getOrDefault(unit.getKey(), 0L)))
                        .toList(),
                "");
    }

    void insertUnitEvents(List<ShippedUnitSnapshot.Step> steps) {
        Sql.insert(
                session,
                "INSERT INTO rm_unit_event (leaf_index, unit, act, author, to_party, entry, block_time, prior_custodian, prior_addressee, prior_place)",
                steps.stream()
                        .map(step -> List.of(
                                step.leaf(),
                                step.unit(),
                                step.act(),
                                step.author(),
                                step.to(),
                                step.entry(),
                                step.blockTime(),
                                "",
                                "",
                                ""))
                        .toList(),
                " ON DUPLICATE KEY UPDATE act = act");
    }

    List<BatchItems> itemsInUnits(Set<String> units) {
        return Sql.of("SELECT ref, first_index, last_index FROM rm_run WHERE unit IN (?)", units)
                .list(
                        session,
                        row -> new BatchItems(
                                row.getString("ref"),
                                IndexRanges.of(row.getInt("first_index"), row.getInt("last_index"))));
    }

    void releaseUnitsInside(Set<String> units) {
        Sql.of("UPDATE rm_unit SET inside = '', custodian = '', addressee = '' WHERE inside IN (?)", units)
                .execute(session);
    }

    void insertUnit(PackedUnit unit) {
        session.persist(unit);
    }

    void insertCursor() {
        Sql.of("INSERT INTO rm_cursor (id, height, block_time) VALUES (?, 0, 0)", ReadModelCursor.ONLY)
                .execute(session);
    }

    void insert(CountedPartsMovement stockEvent) {
        session.persist(stockEvent);
    }

    Optional<CertifiedBatch> findBatch(String id) {
        return Optional.ofNullable(session.find(CertifiedBatch.class, id));
    }

    void insert(UncodedPartStock countedStock) {
        session.persist(countedStock);
    }

    void delete(UncodedPartStock countedStock) {
        session.remove(countedStock);
    }

    void addHoldings(List<List<?>> rows) {
        Sql.insert(
                session,
                "INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, opened, since)",
                rows,
                " ON DUPLICATE KEY UPDATE items = items + VALUES(items), opened = opened + VALUES(opened), since = GREATEST(since, VALUES(since))");
    }

    void deleteEmptyHoldings(List<GoodsSumKey> groups) {
        Sql.delete(
                session,
                "rm_holding",
                groups.stream()
                        .map(group -> Sql.of("? AND items <= 0", ItemQueries.condition(group)))
                        .toList());
    }

    boolean hasOpened() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM rm_opened)").number(session) > 0;
    }

    List<OpenedItem> opened(BatchRef ref, int first, int last) {
        return ItemQueries.opened(ref, first, last).list(session, OpenedItem.class);
    }

    void deleteOpened(List<OpenedItem> items) {
        Sql.delete(
                session,
                "rm_opened",
                items.stream()
                        .map(item -> Sql.of("ref = ? AND item_index = ?", item.ref(), item.itemIndex()))
                        .toList());
    }

    void insertOpened(List<OpenedItem> items) {
        Sql.insert(
                session,
                "INSERT INTO rm_opened (ref, item_index, opened_at, place, party, sold, sale_region)",
                items.stream()
                        .map(item -> List.of(
                                item.ref(),
                                item.itemIndex(),
                                item.openedAt(),
                                item.place(),
                                item.party(),
                                item.sold(),
                                item.saleRegion()))
                        .toList(),
                "");
    }

    void addFlows(List<List<?>> rows) {
        Sql.insert(
                session,
                "INSERT INTO rm_flow (quarter_hour, ref, source, target, place, product_id, items)",
                rows,
                " ON DUPLICATE KEY UPDATE items = items + VALUES(items)");
    }

    private static String digest(Connection connection, ItemRunRepository runs) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            MessageDigest digest = DigestUtils.getSha256Digest();
            for (String table : TABLES) {
                digest.update((table + "\n").getBytes(StandardCharsets.US_ASCII));
                if (table.equals("rm_run")) {
                    runs.forEach(run -> run.columns().values().forEach(value -> update(digest, value)));
                    continue;
                }
                try (ResultSet rows = statement.executeQuery("SELECT * FROM " + table + " ORDER BY 1, 2, 3")) {
                    int columns = rows.getMetaData().getColumnCount();
                    while (rows.next()) {
                        for (int i = 1; i <= columns; i++) {
                            // rows that were projected before this column existed lack its value
                            if (!table.equals("rm_event")
                                    || !rows.getMetaData().getColumnLabel(i).equals("doc")) {
                                update(digest, rows.getString(i));
                            }
                        }
                    }
                }
            }
            // without the table's name, so that a brand without an own key keeps its digest
            try (ResultSet rows = statement.executeQuery("SELECT state FROM rm_own_key")) {
                while (rows.next()) {
                    digest.update(rows.getString("state").getBytes(StandardCharsets.UTF_8));
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }

    private static void update(MessageDigest digest, @Nullable Object value) {
        digest.update((value + "\u0000").getBytes(StandardCharsets.UTF_8));
    }
}
