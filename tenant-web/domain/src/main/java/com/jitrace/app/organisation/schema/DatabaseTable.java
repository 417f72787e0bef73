package com.jitrace.app.organisation.schema;

import com.jitrace.app.organisation.tenancy.QueryCache;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that the platform must know about a table beside its columns. Its {@link TableOwner} declares it once.
 *
 * @param isExported whether its rows go into the organisation's export; a new table does not, so that no secret is given out unseen
 * @param versionName its row in {@code table_version}, by which caches on all web nodes learn of a change
 * @param key the columns by which expired rows are found again
 */
public record DatabaseTable(
        String name,
        boolean isInControlDatabase,
        boolean isExported,
        Optional<String> versionName,
        List<String> key,
        List<RetentionPolicy> retentionPolicies) {

    private static final List<String> USUAL_KEY = List.of("id");

    /** A table that each organisation has in its own database. */
    public static DatabaseTable ofOrganisation(String name) {
        return new DatabaseTable(name, false, false, Optional.empty(), USUAL_KEY, List.of());
    }

    public static DatabaseTable ofControlDatabase(String name) {
        return new DatabaseTable(name, true, false, Optional.empty(), USUAL_KEY, List.of());
    }

    public DatabaseTable exported() {
        return new DatabaseTable(name, isInControlDatabase, true, versionName, key, retentionPolicies);
    }

    /** Cached results stay until the table changes. A migration inserts the row that counts its changes. */
    public DatabaseTable versioned() {
        return new DatabaseTable(name, isInControlDatabase, isExported, Optional.of(name), key, retentionPolicies);
    }

    /** The same for a table of which only existing rows are cached. */
    public DatabaseTable versionedWithoutInserts() {
        return new DatabaseTable(
                name, isInControlDatabase, isExported, Optional.of(name + QueryCache.OLD_ROWS), key, retentionPolicies);
    }

    /** The same for a table of which only some rows are cached. Their writer names them to {@link QueryCache#invalidate(String)}. */
    public DatabaseTable versionedInPart(String rows) {
        return new DatabaseTable(name, isInControlDatabase, isExported, Optional.of(rows), key, retentionPolicies);
    }

    /** Needed only if rows expire, and the primary key is not {@code id}. */
    public DatabaseTable withKey(String... columns) {
        return new DatabaseTable(
                name, isInControlDatabase, isExported, versionName, List.of(columns), retentionPolicies);
    }

    /** @param timeColumn in milliseconds since 1970 */
    public DatabaseTable deletedAfter(Duration kept, String timeColumn) {
        return deletedAfter(kept, timeColumn, "TRUE");
    }

    /** The same for the rows that meet a condition. */
    public DatabaseTable deletedAfter(Duration kept, String timeColumn, String condition) {
        return with(new RetentionPolicy(kept, timeColumn, condition, Optional.empty(), List.of()));
    }

    /** Keeps the rows and erases their personal data. After the assignments, a row must not meet the condition any more. */
    public DatabaseTable erasedAfter(
            Duration kept, String timeColumn, String condition, String assignments, String... values) {
        return with(new RetentionPolicy(kept, timeColumn, condition, Optional.of(assignments), List.of(values)));
    }

    private DatabaseTable with(RetentionPolicy policy) {
        return new DatabaseTable(
                name,
                isInControlDatabase,
                isExported,
                versionName,
                key,
                Stream.concat(retentionPolicies.stream(), Stream.of(policy)).toList());
    }
}
