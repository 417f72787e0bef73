package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.route.RouteFailure;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The organisation's certified movements and its stock as tables. They name batches and counts, never codes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class TableFileQueries {
    static final int MOVEMENT_ROWS_MAX = 10_000;
    static final int STOCK_ROWS_MAX = 100_000;
    private static final List<String> ACTS =
            List.of("release", "commission", "ship", "receive", "sell", "return", "cancel", "destroy", "correct");

    private record BatchRow(String cursor, String ref, List<Object> cells) {}

    private final UnitOfWork unitOfWork;
    private final GoodsNameQueries goodsNameQueries;
    private final Organisations organisations;
    private final Session session;

    @Inject
    TableFileQueries(
            UnitOfWork unitOfWork, GoodsNameQueries goodsNameQueries, Organisations organisations, Session session) {
        this.unitOfWork = unitOfWork;
        this.goodsNameQueries = goodsNameQueries;
        this.organisations = organisations;
        this.session = session;
    }

    /** What follows the cursor, which is a step's place in the chain and so outlasts a rebuild of the read model. */
    Optional<OutgoingFile.Next> movements(String cursor, String format) {
        List<Long> after = Stream.of((cursor.isEmpty() ? "-1/0" : cursor).split("/"))
                .map(Long::valueOf)
                .toList();
        Map<String, String> parties = goodsNameQueries.parties();
        Sql query = Sql.of(
                "SELECT * FROM rm_event WHERE (leaf_index > ? OR leaf_index = ? AND part > ?) AND act IN (?)"
                        + " AND (author IN (?) OR to_party IN (?) OR ref IN (SELECT ref FROM code_batch)) ORDER BY leaf_index, part LIMIT ?",
                after.getFirst(),
                after.getFirst(),
                after.getLast(),
                ACTS,
                goodsNameQueries.ownParties(),
                goodsNameQueries.ownParties(),
                MOVEMENT_ROWS_MAX);
        List<BatchRow> rows = unitOfWork.inTransaction(() -> query.list(session, row -> movement(row, parties)));
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutgoingFile.Next(
                        table("movements", "first last items act time by to region id", rows)
                                .as(format),
                        rows.getLast().cursor(),
                        rows.size() == MOVEMENT_ROWS_MAX));
    }

    private static BatchRow movement(ResultSet row, Map<String, String> parties) throws SQLException {
        String id = row.getLong("leaf_index") + "/" + row.getInt("part");
        int first = row.getInt("first_index");
        int last = row.getInt("last_index");
        long time = row.getLong(row.getLong("captured_at") > 0 ? "captured_at" : "block_time");
        return new BatchRow(
                id,
                row.getString("ref"),
                List.of(
                        first,
                        last,
                        last - first + 1,
                        row.getString("act"),
                        Instant.ofEpochMilli(time),
                        party(row, "author", parties),
                        party(row, "to_party", parties),
                        row.getString("region"),
                        id));
    }

    /** The whole stock, unless it is as in the last file, whose hash the cursor is. */
    Optional<OutgoingFile.Next> stock(String cursor, String format) {
        Map<String, String> parties = goodsNameQueries.parties();
        Sql query = Sql.of(
                "SELECT * FROM rm_holding WHERE status = 'released' AND items > 0 AND ? ORDER BY ref, custodian, addressee, place LIMIT ?",
                goodsNameQueries.followed(),
                STOCK_ROWS_MAX + 1);
        List<BatchRow> held = unitOfWork.inTransaction(() -> query.list(
                session,
                row -> new BatchRow(
                        "",
                        row.getString("ref"),
                        List.of(
                                row.getInt("items"),
                                party(row, "custodian", parties),
                                party(row, "addressee", parties),
                                row.getString("place")))));
        if (held.size() > STOCK_ROWS_MAX) {
            throw new RouteFailure("routes.stock-too-large", STOCK_ROWS_MAX);
        }
        OutgoingTable table = table("stock", "items holder to region", held);
        return Optional.of(Secrets.sha256(table.csv()))
                .filter(hash -> !hash.equals(cursor))
                .map(hash -> new OutgoingFile.Next(table.as(format), hash, false));
    }

    private static String party(ResultSet row, String column, Map<String, String> parties) throws SQLException {
        return parties.getOrDefault(row.getString(column), row.getString(column));
    }

    private OutgoingTable table(String name, String columns, List<BatchRow> rows) {
        Sql query = Sql.of(
                "SELECT p.gtin, p.name, b.ref FROM code_batch b JOIN product p ON p.id = b.product_id WHERE b.ref IN (?)",
                rows.stream().map(BatchRow::ref).collect(Collectors.toSet()));
        Map<String, List<String>> batches = new HashMap<>();
        for (Party party : organisations.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED)) {
            unitOfWork
                    .readDatabaseOf(
                            party.tenant(),
                            () -> query.list(
                                    session,
                                    row -> List.of(row.getString("gtin"), row.getString("name"), row.getString("ref"))))
                    .forEach(batch -> batches.put(batch.getLast(), batch));
        }
        return new OutgoingTable(
                name,
                List.of(("gtin product batch " + columns).split(" ")),
                rows.stream()
                        .map(one -> Stream.<Object>concat(
                                        batches.getOrDefault(one.ref(), List.of("", "", one.ref())).stream(),
                                        one.cells().stream())
                                .toList())
                        .toList());
    }
}
