package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.identifier.Identifier;
import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * A statement for tables of sums and for lists, which need no entities. Values are always bound, never written into the text. It does not see
 * changes of entities that the session has not flushed.
 */
public final class Sql {
    /** Reads the present row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private static final int ROWS_PER_INSERT_MAX = 200;
    private static final int ROWS_PER_DELETE_MAX = 500;

    private final String text;
    private final List<Object> values;

    private Sql(String text, List<Object> values) {
        this.text = text;
        this.values = values;
    }

    /** Each {@code ?} takes a value, a collection for {@code IN (?)}, or another piece of SQL. An empty collection matches nothing. */
    public static Sql of(String text, Object... values) {
        String[] pieces = text.split("\\?", -1);
        if (pieces.length != values.length + 1) {
            throw new IllegalArgumentException(values.length + " values do not fit: " + text);
        }
        StringBuilder all = new StringBuilder(pieces[0]);
        List<Object> bound = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            Sql piece = piece(values[i]);
            all.append(piece.text).append(pieces[i + 1]);
            bound.addAll(piece.values);
        }
        return new Sql(all.toString(), bound);
    }

    /** The pieces with this text between them. */
    public static Sql joined(String separator, List<Sql> pieces) {
        return new Sql(
                pieces.stream().map(piece -> piece.text).collect(Collectors.joining(separator)),
                pieces.stream().flatMap(piece -> piece.values.stream()).toList());
    }

    /**
     * Inserts many rows with few statements.
     *
     * @param before the text before {@code VALUES}
     * @param after the text after the rows, or ""
     */
    public static void insert(Session session, String before, List<? extends List<?>> rows, String after) {
        for (int from = 0; from < rows.size(); from += ROWS_PER_INSERT_MAX) {
            List<? extends List<?>> some = rows.subList(from, Math.min(rows.size(), from + ROWS_PER_INSERT_MAX));
            Sql first = piece(some.getFirst());
            Sql ofFirst = new Sql(before + " VALUES (" + first.text + ")" + after, first.values);
            if (some.size() == 1) {
                ofFirst.execute(session);
            } else {
                ofFirst.executeForEach(session, some);
            }
        }
    }

    /** Deletes many rows with few statements. Each condition must name its row by a key. */
    public static void delete(Session session, String table, List<Sql> conditions) {
        for (int from = 0; from < conditions.size(); from += ROWS_PER_DELETE_MAX) {
            List<Sql> some = conditions.subList(from, Math.min(conditions.size(), from + ROWS_PER_DELETE_MAX));
            of("DELETE FROM " + table + " WHERE ?", joined(" OR ", some)).execute(session);
        }
    }

    /** The driver joins the rows into one statement. It would take much longer to parse a text with all their placeholders. */
    private void executeForEach(Session session, List<? extends List<?>> rows) {
        Transaction.noteChange(session, text);
        session.doWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(text)) {
                executeForEach(statement, rows);
            }
        });
    }

    private static void executeForEach(PreparedStatement statement, List<? extends List<?>> rows) throws SQLException {
        int columns = rows.getFirst().size();
        try {
            for (List<?> row : rows) {
                if (row.size() != columns) {
                    throw new IllegalArgumentException("a row has " + row.size() + " values, and the first " + columns);
                }
                bind(statement, row).addBatch();
            }
            statement.executeBatch();
        } catch (BatchUpdateException e) {
            throw e.getCause() instanceof SQLException cause ? cause : e;
        }
    }

    private static Sql piece(Object value) {
        return switch (value) {
            case Sql inner -> inner;
            case Collection<?> some ->
                new Sql(some.isEmpty() ? "NULL" : "?" + ",?".repeat(some.size() - 1), List.copyOf(some));
            default -> new Sql("?", List.of(value));
        };
    }

    /** The value for {@code LIKE ?} that finds this text anywhere. */
    public static String containing(String typed) {
        return "%" + typed.replaceAll("[\\\\%_]", "\\\\$0") + "%";
    }

    /** A typed text for comparing with an ASCII column, which the database refuses for other characters; those then match nothing. */
    public static String ascii(String typed) {
        return AsciiColumn.searchValue(typed);
    }

    /** The same for an id that Hibernate binds. Statements of this class need no such call. */
    public static String ascii(Identifier id) {
        return AsciiColumn.searchValue(id.value());
    }

    /** Its text and values, as the arguments of a cached query. */
    public List<?> asKey() {
        return List.of(text, values);
    }

    /** This condition, and a further one if it is wanted. */
    public Sql andIf(boolean wanted, String condition, Object... more) {
        return wanted ? of("(?) AND (?)", this, of(condition, more)) : this;
    }

    public <T> List<T> list(Session session, RowReader<T> reader) {
        return session.doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(text);
                    ResultSet rows = bind(statement, values).executeQuery()) {
                List<T> all = new ArrayList<>();
                while (rows.next()) {
                    all.add(reader.read(rows));
                }
                return all;
            }
        });
    }

    /**
     * Each row as a record. A component takes the column of its name, so {@code createdAt} reads {@code created_at}; other columns are ignored.
     * Components are texts, numbers, booleans, bytes, enums or ids, and an {@link Optional} of one where NULL can occur.
     */
    public <R extends Record> List<R> list(Session session, Class<R> type) {
        return list(session, new SqlRowToRecordMapper<>(type));
    }

    /** The first row as a record, like {@link #list(Session, Class)}. */
    public <R extends Record> Optional<R> first(Session session, Class<R> type) {
        return first(session, new SqlRowToRecordMapper<>(type));
    }

    /** The first row of a query that returns few. */
    public <T> Optional<T> first(Session session, RowReader<T> reader) {
        return list(session, reader).stream().findFirst();
    }

    /** Reads rows that may be large one at a time, and returns what the reader made of the last one. The reader must not use the session. */
    public <T> Optional<T> stream(Session session, RowReader<T> reader) {
        return session.doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(text)) {
                // Connector/J's sign for rows that it shall not hold
                statement.setFetchSize(Integer.MIN_VALUE);
                try (ResultSet rows = bind(statement, values).executeQuery()) {
                    Optional<T> last = Optional.empty();
                    while (rows.next()) {
                        last = Optional.of(reader.read(rows));
                    }
                    return last;
                }
            }
        });
    }

    /** The first column of each row. */
    public List<String> texts(Session session) {
        return list(session, row -> row.getString(1));
    }

    /** The first column of each row as an id: {@code ids(session, PartyId::new)}. */
    public <T extends Identifier> List<T> ids(Session session, Function<String, T> type) {
        return list(session, row -> type.apply(row.getString(1)));
    }

    /** The only value of the only row; 0 for NULL. */
    public long number(Session session) {
        return list(session, row -> row.getLong(1)).getFirst();
    }

    /** The second column by the first one. */
    public Map<String, Long> sums(Session session) {
        return sumsBy(session, key -> key);
    }

    /** The second column by the id in the first one: {@code sumsBy(session, PartyId::new)}. */
    public <K> Map<K, Long> sumsBy(Session session, Function<String, K> key) {
        return list(session, row -> Map.entry(key.apply(row.getString(1)), row.getLong(2))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
    }

    public void execute(Session session) {
        update(session);
    }

    /** Executes it, and returns how many rows it matched. */
    public int update(Session session) {
        Transaction.noteChange(session, text);
        return session.doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(text)) {
                return bind(statement, values).executeUpdate();
            }
        });
    }

    /** Executes the insert of one row, and returns the id that the database gave it. */
    public long insertedId(Session session) {
        Transaction.noteChange(session, text);
        return session.doReturningWork(connection -> {
            try (PreparedStatement statement =
                    connection.prepareStatement(text, PreparedStatement.RETURN_GENERATED_KEYS)) {
                bind(statement, values).executeUpdate();
                try (ResultSet keys = statement.getGeneratedKeys()) {
                    keys.next();
                    return keys.getLong(1);
                }
            }
        });
    }

    /**
     * Inserts rows with one statement, and returns the ids that the database gave them, in their order.
     *
     * @param before the text before {@code VALUES}
     */
    public static List<Long> insertedIds(Session session, String before, List<? extends List<?>> rows) {
        if (rows.size() < 2) {
            return rows.stream()
                    .map(row -> of(before + " VALUES (?)", row).insertedId(session))
                    .toList();
        }
        String text = before + " VALUES (" + piece(rows.getFirst()).text + ")";
        Transaction.noteChange(session, text);
        return session.doReturningWork(connection -> {
            try (PreparedStatement statement =
                    connection.prepareStatement(text, PreparedStatement.RETURN_GENERATED_KEYS)) {
                executeForEach(statement, rows);
                List<Long> ids = new ArrayList<>();
                try (ResultSet keys = statement.getGeneratedKeys()) {
                    while (keys.next()) {
                        ids.add(keys.getLong(1));
                    }
                }
                return ids;
            }
        });
    }

    private static PreparedStatement bind(PreparedStatement statement, List<?> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            // setObject looks up the type of each value, which takes longer than the rest of a large insert
            switch (values.get(i)) {
                case String string -> statement.setString(i + 1, string);
                case Identifier id -> statement.setString(i + 1, ascii(id));
                case Integer number -> statement.setInt(i + 1, number);
                case Long number -> statement.setLong(i + 1, number);
                case Boolean flag -> statement.setBoolean(i + 1, flag);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                case Object other -> statement.setObject(i + 1, other);
            }
        }
        return statement;
    }
}
