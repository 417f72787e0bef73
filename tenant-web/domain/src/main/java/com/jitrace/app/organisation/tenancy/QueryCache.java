package com.jitrace.app.organisation.tenancy;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Caches the results of queries that many requests repeat. A change that this web node commits to one of a query's tables shows at once, a change by
 * another web node within {@link #AGE_MAX}. If {@link TableChangeCounters} lists all its tables, a result is kept until one changes; otherwise for that time.
 */
@ApplicationScoped
public class QueryCache {
    static final Duration AGE_MAX = Duration.ofSeconds(1);

    /** For changes that no web node has made, such as a repair by hand. */
    static final Duration UNCHANGED_AGE_MAX = Duration.ofMinutes(15);

    /** Stands for all tables of a database. */
    static final String ANY_TABLE = "*";

    /** After a table's name: the query's rows exist, and no insert changes them, not even by a duplicate key. */
    public static final String OLD_ROWS = ":old";

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;
    private static final int BYTES_PER_RESULT = 800;
    private static final long UNLISTED = -1;

    /** One kind of query and the tables that it reads; keep it in a constant. Threads share its results, so nobody may change them. */
    public static final class Query<T> {
        private final List<String> tables;
        private final ToIntFunction<T> bytes;

        /** For small results. */
        public Query(String... tables) {
            this(result -> 0, tables);
        }

        /** @param bytes estimates a result's size in memory */
        public Query(ToIntFunction<T> bytes, String... tables) {
            this.tables = Stream.concat(Stream.of(ANY_TABLE), Stream.of(tables)).toList();
            this.bytes = bytes;
        }
    }

    private record Key(Database database, Query<?> query, List<?> arguments) {}

    /**
     * @param commits of this node to the query's tables
     * @param version the sum of their stored versions, or {@link #UNLISTED}
     * @param round in which it was read
     */
    private record Result(Object value, int bytes, long commits, long version, long round) {}

    /** Counts the commits that change one table. The two numbers differ while one is in progress. */
    private record Commits(AtomicLong begun, AtomicLong ended) {}

    /** The time from one reading of a database's versions to the next. */
    private record Round(long number, long begunAt, Map<String, Long> versions) {
        long versionOf(Query<?> query) {
            long sum = 0;
            for (String table : query.tables) {
                Long version = versions.get(table);
                if (version == null) {
                    return UNLISTED;
                }
                sum += version;
            }
            return sum;
        }
    }

    private static final class Database {
        private final Map<String, Commits> commits = new ConcurrentHashMap<>();
        private final AtomicLong rounds = new AtomicLong();
        private final AtomicLong lastOutdatedRound = new AtomicLong();
        private volatile Round round = new Round(0, 0, Map.of());

        Commits commitsOf(String table) {
            Commits known = commits.get(table);
            return known != null
                    ? known
                    : commits.computeIfAbsent(table, first -> new Commits(new AtomicLong(), new AtomicLong()));
        }

        long count(Query<?> query, Function<Commits, AtomicLong> which) {
            long sum = 0;
            for (String table : query.tables) {
                sum += which.apply(commitsOf(table)).get();
            }
            return sum;
        }
    }

    private final Clock clock;
    private final Session session;
    private final Cache<Key, Result> results;
    private final Map<String, Database> databases = new ConcurrentHashMap<>();
    private final TableChangeCounters versions = new TableChangeCounters();

    @Inject
    QueryCache(Clock clock, Session session) {
        this.session = session;
        this.clock = clock;
        this.results = Caffeine.newBuilder()
                .maximumWeight(BYTES_MAX)
                .weigher((Key key, Result result) -> BYTES_PER_RESULT + result.bytes())
                .expireAfter(Expiry.writing(
                        (Key key, Result result) -> result.version() == UNLISTED ? AGE_MAX : UNCHANGED_AGE_MAX))
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .executor(Runnable::run)
                .build();
    }

    /** The cached result, or else a new one. A transaction always reads, because it must see its own snapshot and changes. */
    public <T> T get(Query<T> query, List<?> arguments, Supplier<T> read) {
        if (session.isJoinedToTransaction()) {
            return read.get();
        }
        Database database = database(session);
        Round round = presentRound(database).orElseGet(() -> beginRound(database));
        Key key = new Key(database, query, arguments);
        return this.<T>find(key, round).orElseGet(() -> {
            long ended = database.count(query, Commits::ended);
            T value = Objects.requireNonNull(read.get());
            results.put(
                    key,
                    new Result(value, query.bytes.applyAsInt(value), ended, round.versionOf(query), round.number()));
            return value;
        });
    }

    /** The cached result, also in a transaction, whose own changes it does not show. */
    public <T> Optional<T> ifPresent(Query<T> query, List<?> arguments) {
        Database database = database(session);
        return presentRound(database).flatMap(round -> find(new Key(database, query, arguments), round));
    }

    /** A result is valid only if each commit that has begun by now had ended before it was read. */
    @SuppressWarnings("unchecked") // the query is part of the key, and fixes the type
    private <T> Optional<T> find(Key key, Round round) {
        return Optional.ofNullable(results.getIfPresent(key))
                .filter(result -> result.commits() == key.database().count(key.query(), Commits::begun)
                        && (result.version() == UNLISTED
                                ? result.round() >= round.number()
                                : result.version() == round.versionOf(key.query())))
                .map(result -> (T) result.value());
    }

    private Optional<Round> presentRound(Database database) {
        return Optional.of(database.round)
                .filter(round -> round.number() > database.lastOutdatedRound.get()
                        && Math.abs(clock.millis() - round.begunAt()) < AGE_MAX.toMillis());
    }

    private Round beginRound(Database database) {
        Round round = new Round(database.rounds.incrementAndGet(), clock.millis(), TableChangeCounters.read(session));
        database.round = round;
        return round;
    }

    /** Makes the changes of other web nodes to this database show at once. */
    public void recheck() {
        Database database = database(session);
        database.lastOutdatedRound.accumulateAndGet(database.rounds.get(), Math::max);
    }

    /** Drops the results of this database on each web node, when the open transaction commits. */
    public void invalidate() {
        Transaction.noteChange(session, ANY_TABLE);
    }

    /** The same for the queries that name these rows of a table, like {@code table:rows}. */
    public void invalidate(String rows) {
        Transaction.noteChange(session, rows);
    }

    /** The query for the number of transactions that have changed a table of {@code table_version}, on any web node. */
    public static Sql versionOf(String table) {
        return Sql.of("SELECT version FROM table_version WHERE name = ?", table);
    }

    /** Tells the other web nodes of a transaction's changes. */
    void announce(Session session, Set<String> tables) {
        versions.raise(session, tables);
    }

    /** Results are outdated before the commit is sent, because other threads can see its rows before it returns. */
    void committing(Session session, Set<String> tables, Runnable commit) {
        List<Commits> counters =
                tables.stream().map(database(session)::commitsOf).toList();
        counters.forEach(counter -> counter.begun().incrementAndGet());
        try {
            commit.run();
        } finally {
            counters.forEach(counter -> counter.ended().incrementAndGet());
        }
    }

    private Database database(Session session) {
        return databases.computeIfAbsent(
                (String) Objects.requireNonNull(session.getTenantIdentifierValue()), first -> new Database());
    }
}
