package com.jitrace.app.organisation.listing;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A list that the database counts, sorts and divides into pages. A column's name from a request only chooses among the orders given here. */
public final class SqlList {
    private final String key;
    private final Sql source;
    private final String usualOrder;
    private final Map<String, List<Sql>> orders = new HashMap<>();

    /**
     * @param key the columns that identify a row, separated by commas; they decide between equal rows
     * @param source everything between FROM and ORDER BY
     */
    public SqlList(String key, Sql source, String usualOrder) {
        this.key = key;
        this.source = source;
        this.usualOrder = usualOrder;
    }

    public SqlList sortable(String column, String expression) {
        return sortable(column, Sql.of(expression));
    }

    public SqlList sortable(String column, Sql... expressions) {
        orders.put(column, List.of(expressions));
        return this;
    }

    /** The keys of the wanted rows, for a key of one column. */
    public ListRows<String> keys(Session session, ListQuery query) {
        return read(
                session,
                query,
                rest -> Sql.of("SELECT " + key + " FROM ?", rest).texts(session));
    }

    /** For small rows, since an export holds all of them. The reader gets everything after FROM. */
    public <T> ListRows<T> read(Session session, ListQuery query, Function<Sql, List<T>> reader) {
        return read(Sql.of("SELECT COUNT(*) FROM ?", source).number(session), query, reader);
    }

    /** The same for a caller that knows the number of rows. */
    public <T> ListRows<T> read(long total, ListQuery query, Function<Sql, List<T>> reader) {
        int offset = query.offset(total);
        List<T> rows =
                reader.apply(Sql.of("? ORDER BY ? LIMIT ? OFFSET ?", source, order(query), query.rowsMax(), offset));
        return new ListRows<>(total, offset, Set.copyOf(orders.keySet()), ListRows.split(rows));
    }

    private Sql order(ListQuery query) {
        List<Sql> chosen = orders.get(query.sort());
        if (chosen == null) {
            return Sql.of(usualOrder);
        }
        return Sql.joined(
                ", ",
                Stream.concat(chosen.stream(), Stream.of(key.split(",")).map(Sql::of))
                        .map(one -> Sql.of(query.descending() ? "? DESC" : "?", one))
                        .toList());
    }

    /** What follows WHERE to read the rows with these keys in this order. */
    public static Sql inOrder(String column, List<String> keys) {
        return Sql.of(column + " IN (?) ORDER BY FIELD(" + column + ", ?)", keys, keys);
    }

    /** The condition that one of these columns, separated by commas, contains the text. */
    public static Sql containing(String text, String columns) {
        return text.isEmpty()
                ? Sql.of("TRUE")
                : Sql.of(
                        "(?)",
                        Sql.joined(
                                " OR ",
                                Stream.of(columns.split(","))
                                        .map(one -> Sql.of(
                                                "CONVERT(" + one + " USING utf8mb4) COLLATE utf8mb4_unicode_ci LIKE ?",
                                                Sql.containing(text)))
                                        .toList()));
    }

    /** Returns the condition that a row's place is in this country or region, or in any for "". */
    public static Sql inPlace(String place, Sql placeOfRow) {
        return place.isEmpty()
                ? Sql.of("TRUE")
                : Sql.of(place.length() == 2 ? "LEFT(?, 2) = ?" : "? = ?", placeOfRow, Sql.ascii(place));
    }
}
