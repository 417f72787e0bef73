package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Reads and writes the table {@code rm_run} in the open database. */
@Dependent
public class ItemQueries {

    private final Session session;

    @Inject
    ItemQueries(Session session) {
        this.session = session;
    }

    /** The condition for its row; for items that are not sold it finds their runs too. */
    public static Sql condition(GoodsGroup group) {
        return Sql.of(
                "ref = ? AND custodian = ? AND addressee = ? AND place = ? AND status = ?",
                group.ref(),
                group.custodian(),
                group.addressee(),
                group.place(),
                group.status());
    }

    public List<Run.Span> itemsInLot(String ref, String productionLotId) {
        return Sql.of("SELECT first_index, last_index FROM rm_run WHERE ref = ? AND lot = ?", ref, productionLotId)
                .list(session, row -> new Run.Span(row.getInt("first_index"), row.getInt("last_index")));
    }

    public List<String> lotOf(String ref, int index) {
        Sql lot = Sql.of(
                "SELECT lot FROM rm_run WHERE ref = ? AND first_index <= ? ORDER BY first_index DESC LIMIT 1",
                ref,
                index);
        return lot.texts(session);
    }

    public List<String> enclosingUnits(String batch, BitSet indices) {
        return Sql.of(
                        "SELECT DISTINCT unit FROM rm_run WHERE ref = ? AND first_index < ? AND last_index >= ? AND unit <> ''",
                        batch,
                        indices.length(),
                        indices.nextSetBit(0))
                .texts(session);
    }

    void insertSimilar(String before, String after, List<?> common, List<List<Number>> some) {
        Sql.of(before + " SELECT ?, n.* FROM ? n" + after, common, table(some)).execute(session);
    }

    void insertOthers(String before, List<List<?>> others, String after) {
        Sql.insert(session, before, others, after);
    }

    private static Sql table(List<List<Number>> rows) {
        String columns = IntStream.range(0, rows.getFirst().size())
                .mapToObj(column -> "n" + column + " BIGINT PATH '$[" + column + "]'")
                .collect(Collectors.joining(", "));
        // Java writes lists of whole numbers as JSON does
        return Sql.of("JSON_TABLE(?, '$[*]' COLUMNS (" + columns + "))", rows.toString());
    }
}
