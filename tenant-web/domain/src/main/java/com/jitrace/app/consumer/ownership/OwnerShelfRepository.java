package com.jitrace.app.consumer.ownership;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code owner_shelf} in the open database. */
@Dependent
class OwnerShelfRepository {

    private final Session session;

    @Inject
    OwnerShelfRepository(Session session) {
        this.session = session;
    }

    /** A list that does not grow always has room. */
    boolean hasRoom(String hash, int characters) {
        String sum = "SELECT COALESCE(SUM(LENGTH(content)), 0) FROM owner_shelf WHERE name_hash LIKE ?";
        long growth = characters - Sql.of(sum, hash).number(session);
        return growth <= 0
                || Sql.of(sum, hash.substring(0, OwnerBackups.SHARE_DIGITS) + "%")
                                        .number(session)
                                + growth
                        <= OwnerBackups.SHARE_CHARACTERS_MAX;
    }

    Optional<String> find(String name) {
        return Sql.of("SELECT content FROM owner_shelf WHERE name_hash = ?", OwnerBackups.hash(name))
                .texts(session)
                .stream()
                .findFirst();
    }

    void markUsed(long now, String name, long since) {
        Sql.of(
                        "UPDATE owner_shelf SET used_at = ? WHERE name_hash = ? AND used_at < ?",
                        now,
                        OwnerBackups.hash(name),
                        since)
                .execute(session);
    }

    void storeOrDelete(String content, String name, long now) {
        Sql change = content.isEmpty()
                ? Sql.of("DELETE FROM owner_shelf WHERE name_hash = ?", OwnerBackups.hash(name))
                : Sql.of(
                        "REPLACE INTO owner_shelf (name_hash, content, used_at) VALUES (?, ?, ?)",
                        OwnerBackups.hash(name),
                        content,
                        now);
        change.execute(session);
    }
}
